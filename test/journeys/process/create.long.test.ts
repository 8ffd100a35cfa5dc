/** `npm create hostless`, from packed packages in an empty directory: each template is installed, tested and played in a browser. */
import { strict as assert } from "node:assert"
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, onTestFinished, test } from "vitest"
import { browsing, comes, join as take, known } from "../browser/browsing.ts"
import { findChromium } from "../browser/chromium.ts"
import { complete, pack, quietly, root, sharedDirectory } from "./commands.ts"
import { Lan } from "./nodes.ts"

describe.skipIf(findChromium() === null)("a new game (skipped without Chromium)", () => {
  const { open } = browsing()
  const directory = sharedDirectory()
  beforeAll(async () => {
    const packed = [await pack(directory, "--workspace=create-hostless"), await pack(directory, "--workspace=program")]
    await complete(directory, "npm", ...quietly, "--prefix=.", ...packed)
  })

  test("can be played and tested", async () => {
    const game = join(directory, "coins")
    await complete(directory, "npm", "create", "--offline", "hostless", "coins", "--", "--template", "tick")
    assert.ok(existsSync(join(game, ".gitignore")))
    await complete(game, "npm", ...quietly)
    const launcher = ["setsid", "npm", "run", "dev", "--silent", "--prefix", game, "--"] as const
    const node = new Lan().launch({ launcher, command: ["--headless", "--bots", "1"] })
    onTestFinished(() => void process.kill(-node.child.pid!, "SIGKILL"))
    const { errors, page } = await open((await node.up()).page)
    const seat = await take(page)
    await comes("its keys to be heard", async () => {
      await page.keyboard.press("ArrowUp", { delay: 300 })
      return known(page, ({ view }, seat) => view!.acks[seat]![0] > 3, seat)
    })
    const isPainted = await page.locator("canvas").first().evaluate((canvas: HTMLCanvasElement) =>
      canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean)
    )
    await page.screenshot({ path: join(root, "test-results", "template-tick.png") })
    assert.deepEqual([isPainted, errors, node.stderr], [true, [], ""])
    await page.close()

    await complete(game, "npm", "test")
    writeFileSync(
      join(game, "game.js"),
      readFileSync(join(game, "game.js"), "utf8").replace("score += 1", "score += 3")
    )
    await assert.rejects(complete(game, "node", "replay.test.js"), /At tick \d+.* Raise the version/)
  })
})
