/** What a newcomer's project gets from the built package. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, test } from "vitest"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { projectWith } from "./gameFile.ts"
import { run } from "./nodes.ts"

const shop = `import { define, refuse, Schema } from "hostless/games"
export default define({
  name: "shop",
  State: Schema.Struct({ bag: Schema.Array(Schema.Int), worn: Schema.NullOr(Schema.Int) }),
  Action: Schema.Struct({ type: Schema.Literal("buy", "wear", "sell"), item: Schema.Int.pipe(Schema.between(1, 50)) }),
  initial: () => ({ bag: [], worn: null }),
  onAction: ({ bag, worn }, { type, item }) => {
    if (bag.includes(item) === (type === "buy")) return refuse("No.")
    if (type === "sell" && item === worn && item * 2 === 74) throw new Error("planted")
    if (type === "wear") return { bag, worn: item }
    return { bag: type === "buy" ? [...bag, item] : bag.filter((one) => one !== item), worn }
  }
})`

test("simulate finds a throw that needs three moves in a game without a bot, and its file is a regression test", async () => {
  const project = projectWith({ "game.mjs": shop, "fixed.mjs": shop.replace("throw new Error", "return refuse") })
  const { code, stderr, stdout } = await run([
    "simulate",
    join(project, "game.mjs"),
    "--seed",
    "1",
    "--recordings",
    project
  ])
  assert.equal(code, 1, stdout + stderr)
  assert.match(stdout, /onAction threw Error: planted, at .*game\.mjs:9:/)
  assert.deepEqual(
    [...stdout.match(/(?<=^ {2}\d+\. ).*/gm)!],
    ["buy", "wear", "sell"].map((type) => `seat 1 sends {"type":"${type}","item":37}`)
  )
  const recording = readFileSync(/^Saved as (.*)/m.exec(stdout)![1]!, "utf8")
  const [broken, fixed] = await Promise.all(
    ["game.mjs", "fixed.mjs"].map((name) => import(pathToFileURL(join(project, name)).href))
  )
  assert.throws(() => testRoom(broken.default, { recording }), "planted")
  assert.deepEqual(testRoom(fixed.default, { recording }).state, { bag: [37], worn: 37 })
})
