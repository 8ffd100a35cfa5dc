/** `hostless load` against a real server, with a game that has accounts and no bot. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import { test } from "vitest"
import type { Report } from "../../../src/programs/measure/load/Report.ts"
import { projectWith } from "./gameFile.ts"
import { Lan, run } from "./nodes.ts"

const files = {
  "game.mjs": `import { game, move, Schema } from "hostless/games"
    export default game({
      name: "sums", players: { max: 2 }, State: Schema.Struct({ sum: Schema.Int }), setup: () => ({ sum: 0 }),
      moves: { add: move(Schema.Literal(0, 1, 2), (state, n, ctx) => n === 0 ? ctx.refuse("Add something.") : state.sum += n) }
    })`,
  "server.mjs": `import { refuse } from "hostless/server"
    export default { onAuth: ({ token }) => token ? { id: token } : refuse("Sign in.") }`,
  "tokens.txt": "ada\r\nbo\r\n\r\ncy\r\n"
}

test("generated moves are measured, and mistakes are explained", async () => {
  const project = projectWith(files)
  const [game, server, tokens] = Object.keys(files).map((name) => join(project, name)) as [string, string, string]
  const [node] = await new Lan().startAll(1, { command: ["serve", "--game", game, "--server", server] })
  const url = ["--url", /http\S+/.exec(node!.stdout)![0]]
  const plan = ["--players", "3", "--seconds", "3", "--rate", "20", "--tokens", tokens, "--json"]
  const { code, stderr, stdout } = await run(["load", game, ...url, ...plan])
  assert.equal(code, 0, stderr + stdout)
  const { bytesPerSecond, moves, players, rooms }: Report = JSON.parse(stdout)
  assert.deepEqual([moves.source, players.seated, rooms], ["schemas", 3, 2])
  assert.ok(moves.answered > 0 && bytesPerSecond.received.p50! > 0)

  const mistakes = [
    [[], /--url/],
    [url, /Sign in.*--tokens FILE/],
    [[...url, "--tokens", tokens], /3 different tokens for 8 players/],
    [[...url, "--room-size", "3"], /has 2 seats/]
  ] as const
  for (const [args, expected] of mistakes) {
    const failed = await run(["load", game, ...args])
    assert.match(failed.stdout + failed.stderr, expected)
    assert.equal(failed.code, 1)
  }
})
