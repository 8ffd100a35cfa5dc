/** The manual's shooter in Chromium, under the dev server: a shot hits what the page drew, and the page plays the replay. */
import assert from "node:assert/strict"
import { copyFileSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { edit, installTemplate, serveProject } from "./templateProject.ts"

const example = (name: string): URL => new URL(`../../../docs/examples/shooter/${name}`, import.meta.url)

describe.skipIf(findChromium() === null)("the shooter (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  test("a perfect aim hits and a near miss misses, at round trips of up to 150 ms", async () => {
    const project = await installTemplate("blank")
    copyFileSync(example("game.ts"), join(project, "game.ts"))
    edit(
      join(project, "game.ts"),
      "  moves: {",
      "  replays: { keepMs: 60_000 },\n  moves: {\n    stop: (_, ctx) => ctx.end(),"
    )
    edit(join(project, "game.ts"), "health = 3", "health = 1000")
    writeFileSync(join(project, "index.html"), `<body style="margin: 0"><script type="module" src="/main.ts"></script>`)
    writeFileSync(
      join(project, "main.ts"),
      `${readFileSync(example("main.ts"), "utf8")}
      import { simulateNetwork } from "hostless/client"
      Object.assign(window, { room, network: simulateNetwork(room), watch: () => connect({ game, replay: room.result.replay }) })
      room.onFrame(({ points }) => Object.assign(window, { drawn: points }))`
    )
    const address = await serveProject(project)
    const ada = await open(address)
    await ada.page.waitForFunction("window.drawn")
    const bo = await open(address)
    await bo.page.waitForFunction("window.drawn")
    await bo.page.evaluate(
      "room.onView((view) => { const { x } = view[room.seat]; if (x < 150 || x > 450) room.setInput(x < 150 ? 1 : -1) }); room.setInput(1)"
    )

    /** Clicks this far beside the other player, as the page has last drawn them. Returns the hits. */
    const fire = (shots: number, beside: number): Promise<number> =>
      ada.page.evaluate(`(async () => {
        const hits = () => room.view[room.seat].hits
        const pause = (ms) => new Promise((done) => setTimeout(done, ms))
        const before = hits()
        for (let shot = 0; shot < ${shots}; shot++) {
          await pause(230)
          const [x, y] = drawn[room.players.find(({ self }) => !self).seat]
          document.querySelector("canvas").dispatchEvent(new PointerEvent("pointerdown", { clientX: x + ${beside}, clientY: y }))
        }
        await pause(1000)
        return hits() - before
      })()`)
    let total = 0
    for (const roundTripMs of soaked([150], [100, 150])) {
      await ada.page.evaluate(`network.conditions.delay = ${roundTripMs / 2}`)
      await ada.page.waitForTimeout(2_000)
      const [hits, misses] = [await fire(100, 0), await fire(15, 14) + await fire(15, -14)]
      console.log(`${roundTripMs} ms: ${hits} of 100 perfect shots hit, and ${misses} of 30 near misses`)
      assert.ok(hits >= 97 && misses === 0)
      total += hits
    }

    await ada.page.evaluate("room.moves.stop()")
    await ada.page.waitForFunction("room.result?.replay")
    const replayed = await ada.page.evaluate(`watch().then(async (past) => {
      const first = past.view[room.seat]?.hits ?? 0
      await past.seek(past.playback.durationMs)
      return [first, past.view[past.seat].hits]
    })`)
    assert.deepEqual(replayed, [0, total])
    assert.deepEqual([...ada.errors, ...bo.errors].filter((error) => !error.includes("404")), [])
  })
})
