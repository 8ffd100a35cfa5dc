/** A server refuses rules that would hide its stored rooms, and its message leads to a running server with those rooms. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { build } from "vite"
import { assert, expect, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/connect.ts"
import { slow } from "../../setup/slow.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, type RealNode, run, temporaryDirectory } from "./nodes.ts"
import { postgres } from "./postgres.ts"

const env = { GAME_BACKEND_TOKEN: "the-backend-s-own-token", GAME_KEY: "a".repeat(32) }

const places = {
  "the embedded storage": async () => ["--data-dir", temporaryDirectory()],
  "PostgreSQL": async () => ["--storage", (await postgres()).url],
  "a peer": async () => ["--data-dir", temporaryDirectory(), "--election", "bully", "--private"],
  "a peer of a committed game": async (own: string) => ["--data-dir", temporaryDirectory(), "--private", "--peer", own]
}
type Place = keyof typeof places

const setUp = async (place: Place) => {
  const lan = new Lan()
  const project = projectWith({ "package.json": `{ "type": "module" }` }, "pg")
  const address = lan.nextAddress()
  const own = await places[place](address)
  let editions = 0
  const fileWith = (members: string): string => {
    const file = join(project, `game-${++editions}.js`)
    writeFileSync(
      file,
      `import { game, move, Schema } from "hostless/games"
      export default game({
        ordering: "${place.includes("committed") ? "committed" : "tick"}",
        State: Schema.Struct({ moves: Schema.Array(Schema.String) }), setup: () => ({ moves: [] }),
        moves: { add: move(Schema.String, (state, text) => void state.moves.push(text)) }, ${members}
      })`
    )
    return file
  }
  const launch = (file: string, args: ReadonlyArray<string>) =>
    lan.launch({ command: ["serve", file], address, args, env })
  return {
    refusal: async (members: string, ...args: ReadonlyArray<string>): Promise<string> => {
      const server = launch(fileWith(members), [...own, ...args])
      assert.equal((await server.end(60_000)).code, 1, server.stderr)
      return server.stderr.replace(/\s+/g, " ")
    },
    /** Starts a server, makes a move in the room if one is given, and returns the room's moves. */
    visit: async (
      members: string,
      text: string | null,
      { args = own, before }: { args?: ReadonlyArray<string>; before?: (server: RealNode) => Promise<unknown> } = {}
    ): Promise<ReadonlyArray<string>> => {
      const file = fileWith(members)
      const server = await launch(file, args).up()
      await eventually("readiness", async () => (await fetch(`${server.url}/ready`)).ok || null)
      await before?.(server)
      const game = (await import(file)).default
      const room = text === null ? null : await connect({ game, url: server.page, room: "table", WebSocket })
      await room?.moves["add"]!(text)
      room?.close()
      server.signal("SIGINT")
      assert.equal((await server.end()).code, 0, server.stderr)
      return room?.view.moves ?? []
    },
    own
  }
}

const renamed = async (place: Place): Promise<void> => {
  const { own, refusal, visit } = await setUp(place)
  await visit("", "a")
  const message = await refusal(`name: "my-letters"`, "--new-game", "another")
  const [, name] = /unfinished rooms of the game "game".* set (name: "[^"]+")/.exec(message) ?? assert.fail(message)
  assert.deepEqual(await visit(name!, "b"), ["a", "b"])

  const [confirmation] = /--new-game [\w-]+/.exec(message)!
  await visit(`name: "my-letters"`, null, { args: [...own, ...confirmation.split(" ")] })
  assert.deepEqual(await visit(`name: "my-letters"`, "other"), ["other"])
  assert.deepEqual(await visit("", "c"), ["a", "b", "c"])
}

const forgotten = async (place: Place): Promise<void> => {
  const { refusal, visit } = await setUp(place)
  await visit("", null)
  await visit(`name: "my-letters"`, "a")
  assert.include(await refusal(""), `set name: "my-letters"`)
}

const raised = async (place: Place): Promise<void> => {
  const { refusal, visit } = await setUp(place)
  const backup = join(temporaryDirectory(), "rooms.backup")
  const command = (name: string, expected: RegExp) => async ({ url }: RealNode) => {
    const { code, stderr, stdout } = await run([name, backup, "--url", url], env)
    assert.equal(code, 0, stderr)
    assert.match(stdout, expected)
  }
  await visit("", "a")
  assert.match(await refusal("version: 2"), /add migrations: \{ 1: .* add startsAfreshAt: 2/)
  await visit("version: 2, startsAfreshAt: 2", null, { before: command("backup", /includes 1 room that .* set aside/) })
  const migrating = "version: 2, migrations: { 1: (old) => old }"
  const elsewhere = {
    args: ["--storage", "embedded", "--data-dir", temporaryDirectory()],
    before: command("restore", /Restored/)
  }
  assert.deepEqual(await visit(migrating, "b", elsewhere), ["a", "b"])
  // A committed game's peer has begun another log by now, and cannot join two.
  if (!place.includes("committed")) assert.deepEqual(await visit(migrating, "c"), ["a", "c"])
}

for (const place of Object.keys(places) as ReadonlyArray<Place>) {
  const isQuick = place === "the embedded storage" || place === "PostgreSQL"
  ;(isQuick ? test : slow(test))(
    `${place}: a renamed game is refused, until the operator confirms it`,
    () => renamed(place)
  )
  slow(test)(
    `${place}: a game that has lost its name is refused, although it has run here before`,
    () => forgotten(place)
  )
  slow(test)(`${place}: a new version needs a decision, and its backup holds the old matches`, () => raised(place))
}

test("both builds refuse rules that a server would refuse", async () => {
  const project = projectWith({
    "package.json": `{ "type": "module" }`,
    "index.html": "<!doctype html>",
    "vite.config.js": `import { hostless } from "hostless/vite"
      export default { plugins: [hostless({ game: "./game.ts" })] }`,
    "game.ts": `import { game, Schema } from "hostless/games"
      export default game({ State: Schema.Struct({}), setup: () => ({}), prediction: true, view: () => null })`
  }, "vite")
  await expect(build({ root: project, logLevel: "silent" })).rejects.toThrow(/including what view leaves out/)
  const { code, stderr } = await run(["build", join(project, "game.ts"), "--out", join(project, "site")])
  assert.match(stderr, /prediction sends the whole state/)
  assert.equal(code, 1)
})
