/** Servers that share their machine with `node --watch`, another SQLite program and a second server. */
import assert from "node:assert/strict"
import { appendFileSync, readdirSync } from "node:fs"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { onTestFinished, test } from "vitest"
import { connect, type GameRoom } from "../../../src/browser/client/index.ts"
import { queryFromOutside } from "../../layers/server/storage/embedded/neighbours.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, Lan, node, Run } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const key = "a".repeat(32)

const files = {
  "game.mjs": `import { game, move, Schema } from "hostless/games"
export default game({
  name: "gems", players: { max: 2 }, replays: { keepMs: 3_600_000 },
  State: Schema.Array(Schema.Int), setup: () => [],
  Saved: Schema.Struct({ gems: Schema.Int }), savedDefaults: { gems: 0 },
  moves: { add: move(Schema.Int, (all, number) => void all.push(number)) }
})`,
  "server.mjs": `export default {
  onAuth: ({ token }) => ({ id: token }),
  routes: {
    "POST /gem": async (_, { players }) => Response.json((await players.update("ada", (saved) => { saved.gems++ })).saved.gems)
  }
}`,
  "app.mjs": `import { attach } from "hostless/attach"
import { createServer } from "node:http"
import game from "./game.mjs"
import hooks from "./server.mjs"
const [ip, dataDir] = process.argv.slice(2)
const server = createServer()
await attach(server, { game, path: "/game", ip, dataDir, hooks, key: "${key}" })
server.listen(8080, ip, () => console.log("listening as " + process.pid))
`
}

/** Returns how many gems Ada then has. */
const buyGem = async (url: string): Promise<string> =>
  (await fetch(new URL("api/game/gem", url), { method: "POST" })).text()

test("an app under node --watch keeps everything beside another SQLite program and a second copy of itself", async () => {
  const project = projectWith(files)
  const dataDir = join(project, "data")
  const ip = new Lan().nextAddress()
  const url = `http://${ip}:8080/game/`
  const args = [join(project, "app.mjs"), ip, dataDir]
  const watcher = new Run(args, {}, [node, "--watch"])
  // Unlike a kill, this ends the app too.
  onTestFinished(async () => {
    watcher.signal("SIGTERM")
    await watcher.end()
  })
  const started = (count: number): Promise<number> =>
    eventually("the app", async () => {
      const pid = [...watcher.stdout.matchAll(/listening as (\d+)/g)][count - 1]?.[1]
      return pid === undefined ? null : Number(pid)
    }, { timeoutMs: 120_000 })
  const { default: game } = await import(pathToFileURL(join(project, "game.mjs")).href)
  const enter = async (): Promise<GameRoom> => {
    const room = await connect({ game, url: `${url}#key=${key}`, room: "table", token: "ada" }) as GameRoom
    onTestFinished(() => room.close())
    return room
  }

  const pid = await started(1)
  const room = await enter()
  const moves = Array.from({ length: 40 }, (_, at) => at)
  for (const number of moves.slice(0, 5)) await room.moves["add"]!(number)
  assert.equal(await buyGem(url), "1")

  const databases = await eventually("the replays' log", async () => {
    const logs = readdirSync(dataDir).filter((name) => name.endsWith("-wal"))
    return logs.length === 2 ? logs.map((name) => join(dataDir, name.replace(/-wal$/, ""))) : null
  })
  const second = new Run(args, {}, [node])
  assert.equal((await second.end(120_000)).code, 1)
  assert.match(second.stderr, /is in use by another process/)
  assert.deepEqual(databases.map((file) => queryFromOutside(file)), ["database is locked", "database is locked"])

  for (const number of moves.slice(5)) await room.moves["add"]!(number)
  assert.equal(await buyGem(url), "2")
  room.close()
  process.kill(pid, "SIGKILL")
  await eventually("the crash", async () => watcher.stdout.includes("Failed running") || null)
  appendFileSync(args[0]!, "// An edit restarts the app.\n")
  await started(2)
  assert.deepEqual((await enter()).view, moves)
  assert.equal(await buyGem(url), "3")
})

test.skipIf(!hasPostgres)("a second server on the same address has the players too", async () => {
  const project = projectWith(files, "pg")
  const ip = new Lan().nextAddress()
  const env = { GAME_STORAGE: (await postgres()).url, GAME_KEY: key }
  const options = ["--game", join(project, "game.mjs"), "--server", join(project, "server.mjs"), "--ip", ip]
  for (const gems of ["1", "2"]) {
    const server = new Run(["serve", ...options, "--http-port", "0"], env)
    assert.equal(await buyGem(await server.ownerLink()), gems)
  }
})
