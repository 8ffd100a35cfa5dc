/** The pygame example against a browser, on three real servers. */
import { join as pathOf } from "node:path"
import { assert, describe, it } from "vitest"
import type { PongView } from "../../../src/showcase/games/pong/Schemas.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, eventually, Lan, untilAll } from "../process/nodes.ts"
import { client, installed, pythonWith } from "../process/python.ts"
import { browsing, join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const python = pythonWith("pygame")

/** Runs the unchanged example, and turns lines of input into key presses, a screenshot and the closing of the window. */
const keyboard = `
import runpy, sys, threading, pygame
def press():
    for line in sys.stdin:
        word, *rest = line.split()
        if word == "shot":
            pygame.image.save(pygame.display.get_surface(), rest[0])
        else:
            pygame.event.post(pygame.event.Event(pygame.QUIT) if word == "quit" else pygame.event.Event(pygame.KEYDOWN, key=getattr(pygame, word)))
threading.Thread(target=press, daemon=True).start()
sys.argv = sys.argv[1:]
runpy.run_path(sys.argv[0], run_name="__main__")
`

describe.skipIf(python === null || findChromium() === null)("Pong in pygame", () => {
  const { open } = browsing({ webgl: false })
  const run = installed(python)

  it("finishes a match against a browser through a killed host", async () => {
    const lan = new Lan()
    const nodes = await lan.startAll(3, { command: ["serve", "pong"], args: ["--no-preempt"], env: relaxed(2_000) })
    const statuses = await untilAll("one host", nodes, agreed)
    const host = nodes[statuses.findIndex(({ role }) => role === "host")]!
    const others = nodes.filter((node) => node !== host)
    const links = [host, ...others].map(({ page }) => page)
    const pong = run("-c", keyboard, pathOf(client, "examples/pong.py"), ...links, "--name", "Py")
    const press = (line: string) => pong.child.stdin!.write(`${line}\n`)
    const { page } = await open(others[0]!.page)
    const seat = await join(page)
    await until(page, ({ view }) => Object.keys(view!.seats).length === 2)
    const names = () =>
      known(page, ({ view }) => Object.entries(view!.seats).map(([at, one]) => [at, one.profile.name]))
    const before = await names()
    const other = before.find(([at]) => at !== `${seat}`)![0]!
    await page.waitForTimeout(1_000)
    press("K_SPACE")
    await page.getByRole("button", { name: /ready/i }).click()
    await until(page, ({ view }) => view!.match!.stage === "playing")
    press("K_UP")
    const isMovingUp = () => until(page, ({ view }, at) => (view!.game as PongView).paddles[at]!.move === -1, other)
    await isMovingUp()

    const epoch = await known(page, (shown) => shown.epoch!)
    await host.kill()
    await until(page, (shown, was) => shown.epoch! > was && shown.view!.match!.stage === "playing", epoch)
    await isMovingUp()
    press("shot test-results/pygame.png")
    await eventually("the end", async () => await known(page, ({ view }) => view!.match!.stage === "over") || null, {
      timeoutMs: 180_000
    })
    assert.deepEqual(await names(), before)
    assert.deepEqual(await known(page, ({ view }) => view!.match!.substituted), [])
    press("quit")
    assert.equal((await pong.end()).code, 0, pong.stderr)
    await until(page, ({ view }) => Object.keys(view!.seats).length === 1)
  })
})
