// @duration 200 s
/**
 * The templates that bring their own app, as a user gets them: created outside the checkout, installed, built and played
 * in two browsers while nodes are killed. `npm run illustrations` also takes their pictures from here.
 */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { BrowserContextOptions, Page } from "playwright-core"
import { beforeAll, describe, onTestFinished, test } from "vitest"
import { complete, quietly, root, sharedDirectory } from "../process/commands.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, eventually, Lan, node, program, Run, split, untilAll } from "../process/nodes.ts"
import { browsing, type Opened } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const pictures = join(root, process.env["npm_lifecycle_event"] === "illustrations" ? "" : "test-results")
const desktop: BrowserContextOptions = { viewport: { width: 1280, height: 800 }, colorScheme: "dark" }
const phone: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

const until = (what: string, holds: () => Promise<boolean>): Promise<true> =>
  eventually(what, async () => await holds() || null, { timeoutMs: 120_000 })
const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click()
const sitDown = async (page: Page, name: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Your name" }).fill(name)
  await press(page, "Play")
}

/** Kills npm and everything that it started. */
const crash = async (victim: Run): Promise<void> => {
  if (victim.running) process.kill(-victim.child.pid!, "SIGKILL")
  await victim.ended
}

describe.skipIf(findChromium() === null)("the app templates (skipped without Chromium)", () => {
  const [first, second] = [browsing(), browsing()]
  const directory = sharedDirectory()

  beforeAll(async () => {
    for (const template of ["cards", "arena"]) {
      await complete(directory, node, program, "new", template, "--template", template)
      for (const args of [quietly, ["run", "build"]]) await complete(join(directory, template), "npm", ...args)
    }
  }, 600_000)

  test.each(["cards", "arena"])("%s passes its tests and a simulation", async (template) => {
    assert.match(await complete(join(directory, template), "npm", "test"), /pass [1-9]/)
    await complete(join(directory, template), "npm", "run", "simulate", "--", "--seed", "1", "--duration", "15s")
  })

  /** Starts `npm run dev`, and takes a seat on its page. */
  const develop = async (template: string): Promise<Opened> => {
    const launcher = ["setsid", "npm", "run", "dev", "--prefix", join(directory, template), "--"] as const
    const vite = new Run(["--host", "127.0.0.1", "--port", "0"], {}, launcher)
    onTestFinished(() => crash(vite))
    const url = await eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null)
    const opened = await first.open(url, desktop)
    await sitDown(opened.page, "Ada")
    return opened
  }

  test("cards: npm run dev plays against bots", async () => {
    const { errors, page } = await develop("cards")
    for (const count of [1, 2, 3]) {
      await press(page, "Add a bot")
      await page.locator(".roster li").nth(count).waitFor()
    }
    await press(page, "Ready")
    await page.locator(".hand").waitFor()
    await page.getByRole("textbox", { name: "Message" }).fill("Good luck!")
    await press(page, "Send")
    await press(page, "Draw a card")
    await page.locator(".moves", { hasText: /plays|claims/ }).waitFor()
    await page.locator(".hand .card:enabled").first().waitFor()
    await page.screenshot({ path: join(pictures, "docs/images/cards.png"), animations: "disabled" })
    assert.deepEqual(errors, [])
  })

  test("arena: npm run dev plays against bots", async () => {
    const { errors, page } = await develop("arena")
    await page.locator("#scores .self").waitFor()
    await page.mouse.move(900, 300)
    await page.mouse.down()
    await page.locator("#scores li:not(.self) b", { hasText: /[3-9]\d/ }).first().waitFor()
    await page.screenshot({ path: join(pictures, "docs/images/arena.png") })
    assert.deepEqual(errors, [])
  })

  /** Runs `npm start` three times, and opens one browser on a follower and one on the host. */
  const start = async (template: string) => {
    const project = join(directory, template)
    const lan = new Lan()
    const launcher = ["setsid", "npm", "start", "--silent", "--prefix", project, "--"] as const
    const started = lan.startAll(3, { launcher, command: ["--headless", "--no-preempt"], env: relaxed() })
    onTestFinished(async () => void await Promise.all(lan.nodes.map(crash)))
    const nodes = await started
    const { host, others: [follower, last] } = split(nodes, await untilAll("one host", nodes, agreed))
    const [ada, bo] = await Promise.all([first.open(follower!.page, desktop), second.open(host.page, phone)])
    await sitDown(ada.page, "Ada")
    await sitDown(bo.page, "Bo")

    /** Kills Ada's node and then the host. After each, `check` runs once both browsers are connected again. */
    const failOver = async (check: () => Promise<void>): Promise<void> => {
      for (const victim of [follower!, host]) {
        await crash(victim)
        const alive = nodes.filter(({ running }) => running)
        await untilAll("both players to be back on a live node", alive, (status, all) =>
          agreed(status, all) &&
          ["Ada", "Bo"].every((name) => status.players.some((player) => player.name === name && !player.away)))
        for (const { page } of [ada, bo]) {
          await page.locator("#status[data-state=connected]", { hasText: (victim === host ? last! : host).name })
            .waitFor()
        }
        await check()
      }
      assert.deepEqual([...ada.errors, ...bo.errors].filter((error) => !error.includes("net::ERR_")), [])
    }
    return { ada: ada.page, bo: bo.page, failOver, last: last! }
  }

  test("cards: both players keep their seat, hand and score, and a spectator can chat", async () => {
    const { ada, bo, failOver, last } = await start("cards")
    const pages = [ada, bo]
    await Promise.all(pages.map((page) => page.locator(".roster li").nth(1).waitFor()))
    for (const page of pages) await press(page, "Ready")
    await ada.locator(".hand").waitFor()

    const { page: cleo } = await first.open(last.page)
    await sitDown(cleo, "Cleo")
    await cleo.locator(".watching").waitFor()
    await cleo.getByRole("textbox", { name: "Message" }).fill("No bluffing, you two")
    await press(cleo, "Send")
    await bo.getByText("Cleo No bluffing, you two").waitFor()
    assert.equal(await cleo.locator(".hand").count(), 0)
    await cleo.close()

    /** Plays the first card, face down if it does not fit. Draws instead of bluffing with the last one. */
    const move = async (page: Page): Promise<void> => {
      const cards = page.locator(".hand .card:enabled")
      const [count, fitting] = [await cards.count(), page.locator(".hand .fits")]
      if (count === 0) return
      const fits = await fitting.count() > 0
      if (count === 1 && !fits) return press(page, "Draw a card")
      await (fits ? fitting : cards).first().click({ position: { x: 10, y: 20 } })
      if (await page.locator(".suit").count() > 0) await press(page, "♥")
    }
    const shownOn = async (page: Page) => ({
      seat: await page.locator(".player.self").getAttribute("data-seat"),
      hand: await page.locator(".hand .card").evaluateAll((cards) => cards.map(({ ariaLabel }) => ariaLabel)),
      points: (await page.locator(".points").allTextContents()).map(Number)
    })
    await until("a hand to be won", async () => {
      for (const page of pages) await move(page)
      return (await shownOn(ada)).points.some((points) => points > 0)
    })
    for (const page of pages) await page.locator(".player.turn").waitFor()

    await bo.screenshot({ path: join(root, "test-results", "template-cards-phone.png"), animations: "disabled" })
    const before = await Promise.all(pages.map(shownOn))
    assert.deepEqual(before[0]!.hand.filter((card) => before[1]!.hand.includes(card)), [])
    await failOver(async () => {
      for (const [index, { hand, points, seat }] of before.entries()) {
        const now = await shownOn(pages[index]!)
        // The turn timer may have added a card meanwhile.
        const kept = now.hand.filter((card) => hand.includes(card))
        assert.deepEqual({ ...now, hand: kept }, { hand, points, seat })
        await pages[index]!.getByRole("textbox", { name: "Message" }).fill(`Still here at ${Date.now()}`)
        const text = await pages[index]!.getByRole("textbox", { name: "Message" }).inputValue()
        await press(pages[index]!, "Send")
        await pages[1 - index]!.getByText(text).waitFor()
      }
    })
  })

  test("arena: both players keep their seat and score", async () => {
    const { ada, bo, failOver, last } = await start("arena")
    const pages = [ada, bo]
    const shownOn = async (page: Page) => ({
      seat: Number(await page.locator("#scores .self").getAttribute("data-seat")),
      gems: Number(await page.locator("#scores .self b").textContent())
    })
    const touch = await bo.context().newCDPSession(bo)
    const directions = [["ArrowLeft", -1, 0], ["ArrowUp", 0, -1], ["ArrowRight", 1, 0], ["ArrowDown", 0, 1]] as const
    let turns = 0
    /** Both fly a part of a square: Ada with the keyboard, and Bo with a finger. */
    const fly = async (): Promise<void> => {
      const [key, dx, dy] = directions[Math.floor(turns++ / 3) % 4]!
      await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: 100, y: 600 }] })
      await touch.send("Input.dispatchTouchEvent", {
        type: "touchMove",
        touchPoints: [{ x: 100 + 40 * dx, y: 600 + 40 * dy }]
      })
      await ada.keyboard.press(key, { delay: 500 })
      await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] })
    }
    await until("both to collect a gem", async () => {
      await fly()
      return (await Promise.all(pages.map(shownOn))).every(({ gems }) => gems > 2)
    })

    const before = await Promise.all(pages.map(shownOn))
    await failOver(async () => {
      const inputsOf = async () => (await last.status()).players.map(({ lastInput }) => lastInput)
      const inputs = await inputsOf()
      await until("both players' inputs to be applied", async () => {
        await fly()
        return (await inputsOf()).every((number, index) => number > inputs[index]!)
      })
      for (const [index, { gems, seat }] of before.entries()) {
        const now = await shownOn(pages[index]!)
        assert.equal(now.seat, seat)
        // Nobody fires, so a score can only grow.
        assert.ok(now.gems >= gems, `${gems} gems became ${now.gems}`)
      }
    })
    await bo.screenshot({ path: join(root, "test-results", "template-arena-phone.png") })
  })
})
