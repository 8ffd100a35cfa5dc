/** Three real nodes with data directories are killed and restarted while a page stays open. */
import { assert, describe, it } from "vitest"
import { agreed, Lan, type RealNode, run, temporaryDirectory, untilAll } from "../process/nodes.ts"
import { browsing, isPainted, join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

describe.skipIf(findChromium() === null)("a page that stays open through a blackout", () => {
  const { open } = browsing()

  it.each(["bully", "raft"])("continues in its seat, with its bot (%s)", async (election) => {
    const lan = new Lan()
    const machines = ["Ada", "Bo", "Cy"].map((name) => ({
      name,
      address: lan.nextAddress(),
      directory: temporaryDirectory()
    }))
    const start = ({ address, directory, name }: typeof machines[number]): Promise<RealNode> =>
      lan.start({ name, address, bots: 0, args: ["--data-dir", directory, "--election", election] })
    const nodes = await Promise.all(machines.map(start))
    await untilAll("one host", nodes, (status, all) => agreed(status, all) && status.clock > 60, { timeoutMs: 90_000 })

    const { page } = await open(nodes[0]!.page)
    const seat = await join(page)
    await page.getByRole("button", { name: "Add a bot" }).click()
    await page.getByRole("button", { name: "Hard" }).click()
    await until(page, ({ view }) => Object.values(view!.seats).filter(({ away }) => !away).length === 2)
    await isPainted(page)
    await page.keyboard.press("ArrowRight")
    await until(page, ({ inputs }) => inputs!.acknowledged[0] > 0 && inputs!.waiting === 0)
    await page.evaluate(() => document.body.dataset["original"] = "yes")

    // All are stopped first, because the page would move to a node that outlives its own.
    for (const node of nodes) node.signal("SIGSTOP")
    await Promise.all(nodes.map((node) => node.kill()))
    await until(page, ({ halt }) => halt)
    assert.include(await page.locator(".halt-seat").innerText(), "Your seat is saved")
    const before = await known(page, ({ inputs, view }) => ({ view: view!, acknowledged: inputs!.acknowledged }))

    // The page's node comes back first, because a page moves to whichever node answers.
    const first = await start(machines[0]!)
    assert.strictEqual(first.page, nodes[0]!.page)
    await until(page, ({ link }) => link === "open")
    const back = [first, ...await Promise.all(machines.slice(1).map(start))]
    await untilAll("one host again", back, agreed, { timeoutMs: 90_000 })

    await until(
      page,
      ({ halt, view }, clock) =>
        halt === null && view!.clock > clock + 60 && Object.values(view!.seats).every(({ away }) => !away),
      before.view.clock
    )
    assert.deepStrictEqual(await known(page, ({ seat, stance, view }) => [seat, stance, view!.seats]), [
      seat,
      "playing",
      before.view.seats
    ])
    const [acknowledged] = await known(page, ({ inputs }) => inputs!.acknowledged)
    assert.isAtLeast(acknowledged, before.acknowledged[0])
    assert.strictEqual(await page.evaluate(() => document.body.dataset["original"]), "yes", "the page was reloaded")
    await page.keyboard.press("ArrowLeft")
    await until(page, ({ inputs }, last) => inputs!.acknowledged[0] > last, acknowledged)
    assert.strictEqual(await known(page, ({ inputs }) => inputs!.disputed), 0)
    assert.strictEqual((await first.status()).counters.lossesTold, 0)

    // A bot that wears the crown may stand still, but only a running bot gives up its seat when the last player leaves.
    await page.getByRole("button", { name: "Leave" }).click()
    await untilAll("the bot to leave with its player", [first], ({ players }) => players.length === 0)

    first.signal("SIGTERM")
    await first.end()
    const file = `${temporaryDirectory()}/match`
    await run(["replay", "export", "--data-dir", machines[0]!.directory, "--out", file])
    const { stdout } = await run(["replay", "show", file])
    assert.include(stdout, "The match resumes after all nodes were down")
    assert.notMatch(stdout, /leaves[^]*resumes|split/)
  }, 600_000)
})
