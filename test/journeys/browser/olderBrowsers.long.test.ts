/** The page in browsers without WebGL or newer APIs, and with scenes that fail. */
import { writeFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { Gather, Pong, Raftian } from "../../../src/entries/games.ts"
import { temporaryDirectory } from "../process/nodes.ts"
import { browsing, comes, join } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { type FixtureOptions, start } from "./fixture/server.ts"
import { Walk } from "./fixture/walk.ts"
import { newerFeaturesIn } from "./newerFeatures.ts"
import { buildSite } from "./tabs.ts"

/** Runs in the page before its own scripts. */
const degrade = (): void => {
  Reflect.deleteProperty(CanvasRenderingContext2D.prototype, "roundRect")
  const { getContext } = HTMLCanvasElement.prototype
  HTMLCanvasElement.prototype.getContext = function(this: HTMLCanvasElement, kind: string, options: unknown) {
    return kind.includes("webgl") ? null : getContext.call(this, kind, options)
  } as typeof getContext
}

/** How many different colours the field has. */
const colours = (page: Page): Promise<number> =>
  page.locator(".canvas canvas").evaluate((canvas: HTMLCanvasElement) =>
    new Set(new Uint32Array(canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height).data.buffer)).size
  )

it("what build writes calls no method that Safari 15.5 or Chrome 108 lacks", async () => {
  const sites = [await buildSite("gather"), await buildSite("raftian")]
  assert.deepEqual(sites.flatMap(newerFeaturesIn), [])
})

describe.skipIf(findChromium() === null)("a browser without WebGL and roundRect", () => {
  const { atEnd, open } = browsing()

  const play = async (options: FixtureOptions) => {
    const fixture = await start(options)
    atEnd(fixture.stop)
    const { errors, page } = await open("about:blank")
    await page.addInitScript(degrade)
    await page.goto(fixture.page)
    await join(page)
    return { errors, page }
  }

  it.each([Gather, Pong, Raftian])("plays $name", async (game) => {
    const { errors, page } = await play({ game, bots: 1 })
    await comes("a drawn field", async () => await colours(page) > 200)
    await page.setViewportSize({ width: 390, height: 844 })
    await comes("an upright field", async () => (await page.locator(".canvas canvas").boundingBox())!.height > 500)
    await comes("a redrawn field", async () => await colours(page) > 200)
    assert.strictEqual(await page.locator(".board-error").count(), 0)
    assert.deepEqual(errors, [])
  })

  const idle = "{ update() {}, destroy() {} }"
  it.each([
    [
      "needs WebGL",
      `mount: ({ Phaser, parent }) => (new Phaser.Game({ type: Phaser.WEBGL, parent }), ${idle})`,
      /WebGL/
    ],
    ["throws in update", "mount: () => ({ update() { throw new Error('no frame') }, destroy() {} })", /no frame/],
    ["throws in standings", `standings() { throw new Error('no scores') }, mount: () => (${idle})`, /no scores/],
    [
      "throws in a callback of Phaser",
      `mount: ({ Phaser, parent }) => (new Phaser.Game({ parent, scene: { create() { missing() } } }), ${idle})`,
      /missing is not defined/
    ],
    ["has a syntax error", "mount: (", /Could not load the scene/]
  ])("shows the error of a scene that %s", async (_, members, message) => {
    const scene = `${temporaryDirectory()}/broken.js`
    writeFileSync(scene, `export default { game: { name: "${Walk.name}" }, ${members} }`)
    const { page } = await play({ game: Walk, scene })
    assert.match(await page.locator(".board-error").innerText(), message)
  })
})
