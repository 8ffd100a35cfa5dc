/** `hostless serve game.js` keeps its rooms in the embedded storage. */
import { join } from "node:path"
import { assert, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/connect.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, type RealNode, run, temporaryDirectory } from "./nodes.ts"

const rules = `import { game, move, Schema } from "hostless/games"
export default game({
  name: "ledger", State: Schema.Struct({ moves: Schema.Array(Schema.String) }), setup: () => ({ moves: [] }),
  moves: { add: move(Schema.String, (state, text) => void state.moves.push(text)) }
})`

const setUp = () => {
  const lan = new Lan()
  const file = join(projectWith({ "game.js": rules }), "game.js")
  const env = {
    GAME_BACKEND_TOKEN: "the-backend-s-own-token",
    GAME_QUIET: "0",
    XDG_STATE_HOME: temporaryDirectory()
  }
  const address = lan.nextAddress()
  const launch = (...args: ReadonlyArray<string>) => lan.launch({ command: ["serve", file], address, args, env })
  return {
    env,
    file,
    serve: async (...args: ReadonlyArray<string>): Promise<RealNode> => {
      const server = await launch(...args).up()
      await eventually("readiness", async () => (await fetch(`${server.url}/ready`)).ok || null)
      return server
    },
    /** The message of a server that refuses to start. */
    refusal: async (...args: ReadonlyArray<string>): Promise<string> => {
      const server = launch(...args)
      assert.equal((await server.end(60_000)).code, 1, server.stderr)
      return server.stderr
    },
    /** Makes a move, and returns all of the room's. */
    add: async (url: string, text: string): Promise<ReadonlyArray<string>> => {
      const room = await connect({ game: (await import(file)).default, url, room: "table", name: text, WebSocket })
      await room.moves["add"]!(text)
      await eventually("the move", async () => room.view.moves.includes(text) || null)
      room.close()
      return room.view.moves
    }
  }
}

const stop = async (server: RealNode): Promise<void> => {
  server.signal("SIGINT")
  assert.equal((await server.end()).code, 0, server.stderr)
}

test("a server without options keeps every move through Ctrl-C and a crash", async () => {
  const { add, serve } = setUp()
  const first = await serve()
  await add(first.page, "a")
  await stop(first)
  const second = await serve()
  await add(second.page, "b")
  await second.kill()
  assert.deepEqual(await add((await serve()).page, "c"), ["a", "b", "c"])
})

test("a peer's rooms are never hidden, and can be kept or moved as the refusal says", async () => {
  const { add, env, refusal, serve } = setUp()
  const [old, fresh, backup] = [temporaryDirectory(), temporaryDirectory(), join(temporaryDirectory(), "rooms.backup")]
  const asPeer = ["--data-dir", old, "--election", "bully"]
  const first = await serve(...asPeer)
  await add(first.page, "a")
  await stop(first)
  for (const storage of [[], ["--storage", "raft"]]) {
    assert.match(await refusal("--data-dir", old, ...storage), /peer cluster[^]*--election bully[^]*hostless restore/)
  }

  const second = await serve(...asPeer)
  assert.deepEqual(await add(second.page, "b"), ["a", "b"])
  assert.equal((await run(["backup", backup, "--stop"], env)).code, 0)
  await stop(second)
  const third = await serve("--data-dir", fresh)
  assert.equal((await run(["restore", backup], env)).code, 0)
  assert.deepEqual(await add(third.page, "c"), ["a", "b", "c"])
})
