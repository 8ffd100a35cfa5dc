/** What a newcomer's project gets from the built package. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { assert, test } from "vitest"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { projectWith } from "./gameFile.ts"
import { run } from "./nodes.ts"

const shop = `import { game, move, Schema } from "hostless/games"
const Item = Schema.Int.pipe(Schema.between(1, 50))
export default game({
  name: "shop",
  State: Schema.Struct({ bag: Schema.Array(Schema.Int), worn: Schema.NullOr(Schema.Int) }),
  setup: () => ({ bag: [], worn: null }),
  moves: {
    sell: move(Item, (state, item, ctx) => {
      if (item === state.worn && item * 2 === 74) throw new Error("planted")
      if (!state.bag.includes(item)) return ctx.refuse("No.")
      state.bag = state.bag.filter((one) => one !== item)
    }),
    buy: move(Item, ({ bag }, item, ctx) => bag.includes(item) ? ctx.refuse("No.") : bag.push(item)),
    wear: move(Item, (state, item, ctx) => state.bag.includes(item) ? state.worn = item : ctx.refuse("No."))
  }
})`

test("simulate finds a throw that needs three moves in a game without a bot, and its file is a regression test", async () => {
  const project = projectWith({ "game.mjs": shop, "fixed.mjs": shop.replace("throw new Error", "return ctx.refuse") })
  const { code, stderr, stdout } = await run([
    "simulate",
    join(project, "game.mjs"),
    "--seed",
    "1",
    "--recordings",
    project
  ])
  assert.equal(code, 1, stdout + stderr)
  assert.match(stdout, /moves\.sell threw Error: planted, at .*game\.mjs:9:/)
  assert.deepEqual(
    [...stdout.match(/(?<=^ {2}\d+\. ).*/gm)!],
    ["buy", "wear", "sell"].map((name) => `seat 1 sends {"move":"${name}","arg":37}`)
  )
  const recording = readFileSync(/^Saved as (.*)/m.exec(stdout)![1]!, "utf8")
  const [broken, fixed] = await Promise.all(
    ["game.mjs", "fixed.mjs"].map((name) => import(pathToFileURL(join(project, name)).href))
  )
  assert.throws(() => testRoom(broken.default, { recording }), "planted")
  assert.deepEqual(testRoom(fixed.default, { recording }).state, { bag: [37], worn: 37 })
})
