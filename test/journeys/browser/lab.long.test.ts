/** The lab in two browsers, offline and at all sizes; and the diagram of real nodes. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { readTrace } from "../../../src/protocol/Trace.ts"
import { soaked } from "../../setup/soak.ts"
import { Lan, Run, run, settled, sleep, untilAll } from "../process/nodes.ts"
import { barriers } from "./axe.ts"
import { browsing, comes, join } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { hasFirefox, launchFirefox } from "./firefox.ts"
import { arrived, saved, startLab } from "./labPage.ts"

const checkLayout = async (page: Page, name: string): Promise<void> => {
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme })
    await sleep(400)
    assert.deepEqual(await barriers(page, name), [])
  }
  assert.isAtMost(await page.evaluate(() => document.documentElement.scrollWidth), page.viewportSize()!.width)
}

/** Runs in the page, in whichever browser: trace and picture of each run. */
const exported = async (): Promise<ReadonlyArray<string>> => {
  const [files, menu] = [[] as Array<Promise<string>>, document.querySelector<HTMLSelectElement>("[aria-label=Save]")!]
  URL.createObjectURL = (blob) => `#${files.push((blob as Blob).text())}`
  HTMLAnchorElement.prototype.click = () => {}
  for (const side of document.querySelectorAll<HTMLElement>(".run-name")) {
    side.click()
    for (const value of ["Trace", "Diagram (SVG)"]) {
      Object.assign(menu, { value }).dispatchEvent(new Event("change", { bubbles: true }))
    }
  }
  return await Promise.all(files)
}

describe.skipIf(findChromium() === null)("the lab", () => {
  const { atEnd, open } = browsing()

  it.skipIf(!hasFirefox)(
    "shows the same in Firefox, byte for byte (skipped without firefox-esr)",
    async () => {
      const scenario =
        "seed 42\nnodes 4\nelection bully raft\n1s start P\n1s jitter 9ms\n1s loss 3%\n1s drift A 5%\n1.5s disk B 1s\n2s lie C 200ms\n2s chaos 3s"
      const link = `${await startLab()}#${new URLSearchParams({ scenario, at: "5432.1" })}`
      const { page } = await open(link)
      await arrived(page)
      const browser = await launchFirefox()
      atEnd(() => browser.close())
      const other = await browser.newPage()
      await other.setViewport({ width: 1280, height: 800 })
      await other.goto(link)
      await other.waitForSelector("[aria-busy=false]", { timeout: 120_000 })
      await page.setViewportSize({ width: 1280, height: 800 })
      const [ours, theirs] = [await page.evaluate(exported), await other.evaluate(exported)]
      assert.deepEqual(ours.map((text, at) => text.length > 10_000 && text === theirs[at]), [true, true, true, true])
    }
  )

  it("opens without its server, tells what an arrow says, and saves a replay that proves itself", async () => {
    const server = new Run(["lab", "--headless", "--http-port", "0"])
    const { page } = await open(`${await server.firstLine()}#chapter=04-log`, {
      viewport: { width: 1280, height: 800 }
    })
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}))
    await server.kill()
    await page.reload()
    await arrived(page)
    let y = 0
    await comes(
      "a message under the pointer",
      () =>
        page.mouse.move(740, 300 + (y += 4) % 200).then(() =>
          page.getByRole("tooltip").getByText("took 2.0 ms").isVisible()
        )
    )
    assert.match((await saved(page, "Sequence (Mermaid)")).text, /^sequenceDiagram[^]*n2->>n0: COORDINATOR/)
    assert.include(await run(["replay", "verify", (await saved(page, "Replay")).path]), { code: 0 })
  })

  it("guides through a chapter, shares a step, and discards the reader's faults on the next one", async () => {
    const { errors, page } = await open(`${await startLab()}#chapter=02-bully`)
    const [states, next] = [page.getByLabel("The nodes' states"), page.getByRole("button", { name: "Next" })]
    await arrived(page)
    assert.notInclude(await states.textContent(), "dead")
    assert.equal(await page.getByRole("button", { name: "Kill", exact: true }).count(), 0)
    await next.click()
    await states.getByText("waits for OK 1 of 100 ms").first().waitFor()
    await arrived(page)
    await page.getByText("Share this moment").click()
    await page.reload()
    await page.getByTitle("Step 2 of").waitFor()
    await arrived(page)
    await page.getByLabel("All controls").check()
    await page.getByRole("button", { name: /^C, / }).dblclick()
    await page.getByRole("button", { name: "C, dead" }).waitFor()
    await next.click()
    await page.getByRole("button", { name: "C, electing" }).waitFor()
    await page.getByRole("button", { name: /OK C → A, B/ }).waitFor()
    assert.isEmpty(errors)
  })

  it.each([[1366, 768], [390, 844], ...soaked([], [[1920, 1080]])])(
    "fits into %i px, and axe finds nothing serious",
    async (width, height) => {
      const address = await startLab()
      for (const [name, hash] of Object.entries({ free: "at=3200", chapter: "chapter=10-older-terms&step=5" })) {
        const { errors, page } = await open(`${address}#${hash}`, { viewport: { width, height } })
        await arrived(page)
        if (name === "chapter") {
          await checkLayout(page, `guided-${width}`).then(() => page.getByLabel("All controls").check())
        }
        await page.locator(".hands details").evaluate((details) => details.toggleAttribute("open"))
        await checkLayout(page, `${name}-${width}`)
        assert.isEmpty(errors)
      }
    }
  )

  it("keeps the reader's seed through the steps and a reload, and leads back to a step that was left", async () => {
    const { errors, page } = await open(`${await startLab()}#chapter=simulation&step=3`, {
      reducedMotion: "reduce",
      viewport: { width: 1366, height: 768 }
    })
    const scenario = page.getByRole("textbox", { name: "Scenario" })
    const isAt = (time: string) => page.getByRole("timer").getByText(time).waitFor()
    await page.getByLabel("All controls").check()
    await scenario.fill((await scenario.inputValue()).replace("seed 1", "seed 7"))
    await page.getByRole("button", { name: "Run", exact: true }).click()
    await page.getByText("This is seed 7").waitFor()
    await isAt("6.000")
    await page.getByRole("button", { name: "Back" }).click()
    await page.reload()
    await page.getByLabel("All controls").check()
    await isAt("3.000")
    assert.include(await scenario.inputValue(), "seed 7")

    const leaveBy = [
      () => page.locator(".story li button").first().click(),
      () => page.locator(".diagram canvas").hover().then(() => page.mouse.wheel(0, -200)),
      () => page.getByRole("button", { name: "Kill" }).click()
    ]
    for (const leave of leaveBy) {
      await leave()
      await page.getByRole("button", { name: "Return to the step" }).click()
      await page.getByText("This is seed 7").waitFor()
      await isAt("3.000")
    }
    await page.getByRole("button", { name: "Use seed 1" }).click()
    assert.include(await scenario.inputValue(), "seed 1")

    await page.getByRole("link", { name: "the exercises" }).click()
    const { y } = (await page.getByRole("heading", { name: "Exercises" }).boundingBox())!
    assert.isBelow(y, 100)
    assert.isEmpty(errors)
  })

  it("draws a real cluster whose host is killed: in a node's page, and from its trace", async () => {
    const nodes = await new Lan().startAll(4, { bots: 1 })
    const ids = (await untilAll("one host", nodes, settled)).map(({ peerId }) => peerId)
    const [lowest, , next, host] = ids.toSorted().map((id) => nodes[ids.indexOf(id)])
    const { page } = await open(lowest.page, { viewport: { width: 1280, height: 1080 }, bypassCSP: true })
    await join(page)
    await page.keyboard.press("Shift+D")
    await page.getByRole("slider", { name: "delay" }).fill("200")
    await comes(
      "a longer round trip",
      async () => Number(await page.getByLabel("Round trip, ms").locator("b").textContent()) >= 395
    )
    await page.getByRole("slider", { name: "delay" }).fill("0")
    await untilAll("one host", nodes, settled)
    for (const held of await page.getByText("Go live").all()) await held.click().then(() => sleep(2_000))
    // Nobody sends ELECTION where the next in line claims within its head start.
    next.signal("SIGSTOP")
    await host.kill()
    await comes("an election", async () => (await lowest.status()).host !== ids.toSorted()[3])
    await sleep(70)
    next.signal("SIGCONT")
    await page.getByText("Go live").waitFor()
    const { stdout } = await run(["trace", "--from", lowest.page])
    assert.match((await page.locator(".story").textContent())!, /COORDINATOR.*its first of epoch/)
    await checkLayout(page, "live")
    const { entries } = readTrace(stdout)!
    assert.match(
      entries.map(({ label }) => label).filter((label, at) => entries[at].kind !== "log" && label !== "beat").join(),
      /last heard.*?ELECTION.*?COORDINATOR.*?this far.*?first tick/
    )
    assert.isAtMost(
      entries.findLast(({ kind, lane }) => kind === "beat" && lane === 3)!.atMs,
      entries.find(({ label }) => label === "last heard")!.atMs
    )

    await page.goto(await startLab())
    await page.locator("[type=file]").setInputFiles({
      name: "crash.hostless-trace",
      mimeType: "text/plain",
      buffer: Buffer.from(stdout)
    })
    await page.getByText("Back to the simulation").waitFor()
    await checkLayout(page, "trace")
  })
})
