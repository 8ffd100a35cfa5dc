/** An unbundled scene gets the `View` and `ahead` of its rules, and keeps working when the page cannot load them. */
import { strict as assert } from "node:assert"
import { appendFileSync, mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { isPackedView } from "../../../src/protocol/ViewBits.ts"
import { root } from "../process/commands.ts"
import { relaxed } from "../process/machine.ts"
import { Lan, temporaryDirectory } from "../process/nodes.ts"
import { browsing, comes, join as sitDown, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const files = {
  "drift.js": `export const drift = (rocks) => rocks.map(({ x, y }, at) => ({ x: x + 1 + at, y: y + 2 }))`,
  "game.js": `
    import { Schema } from "effect"
    import { game } from "hostless/games"
    import { drift } from "./drift.js"
    const View = Schema.Struct({ rocks: Schema.Array(Schema.Struct({ x: Schema.Int, y: Schema.Int })) })
    const ahead = ({ rocks }) => ({ rocks: drift(rocks) })
    export default game({
      name: "rocks", State: View, Input: Schema.Boolean, ahead,
      setup: () => ({ rocks: Array.from({ length: 100 }, () => ({ x: 0, y: 0 })) }),
      step: (state) => state.rocks = drift(state.rocks)
    })`,
  "scene.js": `
    export default {
      game: { name: "rocks" },
      mount: ({ parent }) => {
        const output = parent.appendChild(document.createElement("output"))
        output.id = "rock"
        return { update: ({ view }) => output.textContent = JSON.stringify(view.rocks[99]), destroy: () => output.remove() }
      }
    }`,
  "package.json": `{ "type": "module" }`
}

describe.skipIf(findChromium() === null)("a plain scene (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  const start = async (changed: Partial<typeof files> = {}) => {
    const project = temporaryDirectory()
    for (const [name, text] of Object.entries({ ...files, ...changed })) writeFileSync(join(project, name), text)
    mkdirSync(join(project, "node_modules"))
    symlinkSync(root, join(project, "node_modules", "hostless"))
    symlinkSync(join(root, "node_modules", "effect"), join(project, "node_modules", "effect"))
    const command = ["play", join(project, "game.js"), "--scene", join(project, "scene.js"), "--headless"]
    const [node] = await new Lan().startAll(1, { command, env: relaxed() })

    const { errors, page } = await open("about:blank")
    const frames: Array<Buffer> = []
    const warnings: Array<string> = []
    page.on("websocket", (socket) => socket.on("framereceived", ({ payload }) => frames.push(Buffer.from(payload))))
    page.on("console", (message) => message.text().startsWith("hostless:") && warnings.push(message.text()))
    await page.goto(node!.page)
    await sitDown(page)

    /** Checks what the scene draws for 100 ticks, and returns the median size of a message and how many were binary. */
    const observe = async (): Promise<{ bytes: number; binary: number }> => {
      const tick = async (): Promise<number> => {
        const { x, y } = JSON.parse(await page.locator("#rock", { hasText: "x" }).innerText())
        assert.equal(x, 50 * y)
        return y / 2
      }
      const first = await tick()
      frames.length = 0
      await comes("100 ticks to be drawn", async () => await tick() > first + 100)
      const sizes = frames.map(({ length }) => length).sort((a, b) => a - b)
      return { bytes: sizes[sizes.length >> 1]!, binary: frames.filter(isPackedView).length }
    }
    return { errors, frames, observe, page, project, warnings }
  }

  test("draws the private view, and predicts it by the node's rules", async () => {
    const { errors, page, warnings } = await start({
      "game.js": `
        import { game, Schema } from "hostless/games"
        export default game({
          name: "rocks", State: Schema.Struct({ x: Schema.Int }), setup: () => ({ x: 0 }), step: (state) => state.x++,
          View: Schema.Int, view: ({ x }) => x,
          PrivateView: Schema.Struct({ x: Schema.Int }), privateView: ({ x }) => ({ x }),
          predictPrivate: ({ x }) => ({ x: x + 1 })
        })`,
      "scene.js": `
        export default {
          game: { name: "rocks" },
          trackPrivate: ({ x }, seat) => ({ [seat]: [x], rock: [x] }),
          mount: ({ parent }) => ({
            update: ({ points, privateView, seat, view }) => {
              const isPredicted = privateView?.x > view && points[seat][0] >= privateView.x
              if (isPredicted && points.rock[0] % 1 > 0) parent.textContent = "predicted and interpolated"
            },
            destroy: () => {}
          })
        }`
    })
    await page.getByText("predicted and interpolated").waitFor()
    assert.deepEqual([errors, warnings], [[], []])
  })

  test("receives binary views until the rules change, and MessagePack afterwards", async () => {
    const { errors, frames, observe, page, project, warnings } = await start()
    await comes("a binary view", () => frames.some(isPackedView))
    const withRules = await observe()
    // Without `ahead`, each of the 200 changing numbers would take at least a bit.
    assert.ok(withRules.binary > 0 && withRules.bytes < 200 / 8, JSON.stringify(withRules))
    assert.deepEqual([...warnings], [])

    appendFileSync(join(project, "drift.js"), "\n// changed")
    await comes("the page to fall back", () => warnings.length > 0)
    const without = await observe()
    assert.ok(without.binary === 0 && without.bytes > 10 * withRules.bytes, JSON.stringify(without))
    assert.match(warnings.join("\n"), /^.*MessagePack\. drift\.js has changed.*$/)
    await until(page, ({ seat }) => seat !== null)
    assert.deepEqual(errors, [])
  })

  test("receives MessagePack if the rules fail in the browser", async () => {
    const { errors, observe, warnings } = await start({ "drift.js": `process.cwd()\n${files["drift.js"]}` })
    await comes("the page to fall back", () => warnings.length > 0)
    assert.equal((await observe()).binary, 0)
    assert.match(warnings.join("\n"), /^.*MessagePack\. process is not defined$/)
    assert.deepEqual(errors, [])
  })
})
