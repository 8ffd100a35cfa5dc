/** Tests the output of `hostless new`, using this clone's library and Effect instead of installed ones. */
import { strict as assert } from "node:assert"
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { test } from "vitest"
import { Lan, node, Run, run, temporaryDirectory, untilAll } from "./nodes.ts"

const root = fileURLToPath(new URL("../../../", import.meta.url))

test("a new game passes its tests, and can be played from its file alone", async () => {
  const game = join(temporaryDirectory(), "coins")
  const begun = await run(["new", game, "--template", "tick"])
  assert.deepEqual([begun.code, begun.stderr], [0, ""])
  assert.match(begun.stdout, /^Created coins\. Next steps:\n\n {2}cd .*coins\n {2}npm install\n {2}npm run dev\n$/)
  mkdirSync(join(game, "node_modules", "@effect"), { recursive: true })
  for (const name of ["effect", "@effect/platform-node"]) {
    symlinkSync(join(root, "node_modules", name), join(game, "node_modules", name))
  }
  symlinkSync(root, join(game, "node_modules", "hostless"))
  const tested = new Run(["--test", game], {}, [node])
  assert.deepEqual(await tested.end(60_000), { code: 0, signal: null }, tested.stdout)

  const lan = new Lan()
  const command = ["play", join(game, "game.js"), "--headless", "--bots", "2"]
  const nodes = await lan.startAll(1, { command })
  assert.doesNotMatch(nodes[0]!.stderr, /Rooms are saved/)
  const [before] = await untilAll(
    "a coin to be found",
    nodes,
    ({ game, players }) => game === "coins" && players.some(({ score }) => score > 0)
  )
  const rules = readFileSync(join(game, "game.js"), "utf8")
  writeFileSync(join(game, "game.js"), rules.replace("score += 1", "score += 100"))
  const [{ clock }] = await untilAll(
    "a coin to be worth more, by rules that were changed while they were played",
    nodes,
    ({ players }) => players.some(({ score }) => score > 100)
  )
  assert.ok(clock > before.clock, "the room goes on")
  writeFileSync(join(game, "game.js"), "export default {")
  await untilAll("play to go on where the file is broken", nodes, (status) => status.clock > clock + 20)
  assert.match((await run(["new", game])).stderr, /coins already exists and is not empty\. Choose another name\./)
  const bad = await run(["new", "Not This"])
  assert.equal(bad.code, 1)
  assert.match(bad.stderr, /"Not This" is not a valid game name/)
  assert.ok(!existsSync("Not This"))
})

test("the default template is blank", async () => {
  const game = join(temporaryDirectory(), "my-game")
  assert.match((await run(["new", game])).stdout, /npm install\n {2}npm run dev\n$/)
  const [created, blank] = [game, join(root, "program/templates/blank")].map((folder) =>
    readFileSync(join(folder, "game.ts"), "utf8")
  )
  assert.equal(created, blank)
})
