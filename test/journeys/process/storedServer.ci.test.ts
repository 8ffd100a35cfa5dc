/** `hostless serve game.js` keeps its rooms in the embedded storage. */
import { execFileSync } from "node:child_process"
import { cpSync, existsSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/connect.ts"
import { has } from "./commands.ts"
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

test("a server without options keeps every move and its links through Ctrl-C and a crash", async () => {
  const { add, env, serve } = setUp()
  const first = await serve()
  const [, file] = await eventually("the introduction", async () => /Rooms are saved in (.+)/.exec(first.stderr))
  assert.isTrue(file!.startsWith(env.XDG_STATE_HOME) && existsSync(file!))
  assert.notMatch(first.stderr, /level=WARN/)
  await add(first.page, "a")
  await stop(first)
  const second = await serve()
  await add(first.page, "b")
  await second.kill()
  const third = await serve()
  assert.deepEqual(await add(first.page, "c"), ["a", "b", "c"])
  for (const { stderr } of [first, second, third]) assert.notMatch(stderr, /level=WARN|standby|Runner .* joined/)
})

test.skipIf(!has("ss"))("a server listens only at its address, and with an app not for broadcasts", async () => {
  const { serve } = setUp()
  const app = temporaryDirectory()
  writeFileSync(join(app, "index.html"), "<!doctype html>")
  /** Its sockets that are not at its own address. */
  const othersOf = async (...args: ReadonlyArray<string>): Promise<ReadonlyArray<string>> => {
    const server = await serve(...args)
    const lines = execFileSync("ss", ["-Hlnp", "--udp", "--tcp"], { encoding: "utf8" }).split("\n")
    await stop(server)
    return lines.filter((line) => line.includes(`pid=${server.child.pid},`))
      .map((line) => line.split(/ +/)[4]!.replace(/:\d+$/, ""))
      .filter((address) => address !== server.address)
  }
  assert.deepEqual(await othersOf(), ["127.255.255.255"])
  assert.deepEqual(await othersOf("--app", app), [])
  assert.deepEqual(await othersOf("--app", app, "--client-port", "0"), ["127.255.255.255"])
})

test("rehearsals and backups work while the server runs, and when it is stopped", async () => {
  const { add, env, file, serve } = setUp()
  const [data, copy, backup] = [temporaryDirectory(), temporaryDirectory(), join(temporaryDirectory(), "rooms.backup")]
  const stricter = join(file, "../stricter.js")
  writeFileSync(stricter, rules.replace("Schema.Array(Schema.String)", "Schema.Array(Schema.Int)"))
  const server = await serve("--data-dir", data)
  await add(server.page, "a")
  const { cluster } = await server.status()
  const rehearses = async (...source: ReadonlyArray<string>): Promise<void> => {
    const { code, stderr, stdout } = await run(["rehearse", stricter, "--cluster", cluster, ...source], env)
    assert.deepEqual([code, stdout.split(":")[0]], [1, "table"], stderr)
  }
  await rehearses("--data-dir", data)
  await rehearses("--url", server.url)
  assert.match((await run(["backup", backup], env)).stdout, /Saved 1 room/)
  await add(server.page, "b")
  await server.kill()
  await rehearses("--data-dir", data)

  // Node cannot copy the socket of a lock.
  cpSync(data, copy, { recursive: true, filter: (path) => !statSync(path).isSocket() })
  assert.deepEqual(await add((await serve("--data-dir", copy)).page, "c"), ["a", "b", "c"])
})

test("a server with a storage uses the timeouts about players, and names the others", async () => {
  const { env, file, serve } = setUp()
  Object.assign(env, { HOSTLESS_SEAT_KEPT_MS: "1", HOSTLESS_SEAT_KEPT_AFTER_RESTART_MS: "1", HOSTLESS_LISTEN_MS: "5" })
  const server = await serve()
  assert.match(server.stderr, /only to a peer cluster.* variables=HOSTLESS_LISTEN_MS\n/)
  const game = (await import(file)).default
  const enter = (name: string) => connect({ game, url: server.page, room: "table", name, WebSocket })
  const [ada, bo] = [await enter("Ada"), await enter("Bo")]
  onTestFinished(ada.close)
  await eventually("two players", async () => ada.players.length === 2 || null)
  bo.close()
  await eventually("the seat to be free", async () => ada.players.length === 1 || null, { timeoutMs: 8_000 })
})

test("runners and gateways without PostgreSQL point to serve", async () => {
  const results = [await run(["runner"]), await run(["gateway"], { GAME_STORAGE: "embedded" })]
  for (const { code, stderr } of results) assert.deepEqual([code, /"hostless serve/.test(stderr)], [1, true], stderr)
})

test("a gateway needs the runners' database or invitation", async () => {
  const { code, stderr } = await run(["gateway"])
  assert.deepEqual([code, /gateway … --storage postgres:[^]*gateway … --join/.test(stderr)], [1, true], stderr)
})

test("a peer's rooms are never hidden, and can be kept or moved as the refusal says", async () => {
  const { add, env, refusal, serve } = setUp()
  const [old, fresh, backup] = [temporaryDirectory(), temporaryDirectory(), join(temporaryDirectory(), "rooms.backup")]
  const asPeer = ["--data-dir", old, "--election", "bully", "--private"]
  const first = await serve(...asPeer)
  await add(first.page, "a")
  await stop(first)
  for (const storage of [[], ["--storage", "embedded"]]) {
    assert.match(
      await refusal("--data-dir", old, ...storage),
      /peer cluster[^]*--election bully[^]*--private[^]*hostless restore/
    )
  }

  const second = await serve(...asPeer)
  assert.deepEqual(await add(second.page, "b"), ["a", "b"])
  assert.equal((await run(["backup", backup, "--stop"], env)).code, 0)
  await stop(second)
  const third = await serve("--data-dir", fresh)
  assert.equal((await run(["restore", backup], env)).code, 0)
  assert.deepEqual(await add(third.page, "c"), ["a", "b", "c"])
  await stop(third)
  assert.match(await refusal("--data-dir", fresh, "--quorum"), /holds the embedded storage.* --quorum selects a peer/)
})
