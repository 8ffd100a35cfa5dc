// How long ranking all players again takes on the embedded storage, and what it does to the moves of a room meanwhile.
//   node bench/ranking/run.mjs [--count 1000000]
import assert from "node:assert/strict"
import { spawn } from "node:child_process"
import { once } from "node:events"
import { readdirSync } from "node:fs"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import { WebSocket } from "ws"
import { connect } from "../../dist/browser/client/index.js"
import { projectFor, stop, watched } from "../checkouts/processes.mjs"

const count = Number(parseArgs({ options: { count: { type: "string", default: "1000000" } } }).values.count)
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const project = projectFor(at("../.."), [at("game.mjs"), at("server.mjs")])
const { default: game } = await import(join(project, "game.mjs"))
const key = "0".repeat(32)
const url = "http://127.0.0.78:8080/"
const board = async () => (await fetch(`${url}api/game/board`)).json()

const serve = async (factor) => {
  const args = ["serve", "game.mjs", "--server=server.mjs", "--ip=127.0.0.78", "--http-port=8080", "--data-dir=data"]
  const env = { ...process.env, GAME_QUIET: "1", GAME_KEY: key, FACTOR: factor }
  const server = watched(
    spawn(process.execPath, [at("../../bin/hostless.js"), ...args], { cwd: project, env, stdio: "ignore" })
  )
  while (!await fetch(`${url}ready`).then(({ ok }) => ok, () => false)) await sleep(100)
  const room = await connect({ game, url, key, WebSocket })
  const shutDown = () => {
    room.close()
    stop(server, "SIGINT")
    return once(server, "close")
  }
  return { room, shutDown }
}

const fill = () => {
  const data = join(project, "data")
  using database = new DatabaseSync(join(data, readdirSync(data).find((name) => name.endsWith(".sqlite"))))
  database.exec(`
    PRAGMA cache_size = -500000;
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
    INSERT INTO hostless_players (player, cluster, digest, account, name, saved, format, boards, revision)
    SELECT lower(hex(randomblob(16))), cluster, lower(hex(randomblob(16))), 'player-' || n, 'P', '{"wins":' || n || '}', 0, 'wins', ''
    FROM numbers, (SELECT cluster FROM hostless_players LIMIT 1);
    INSERT INTO hostless_scores SELECT player, cluster, 'wins', saved ->> 'wins', substr(player, 1, 2) = '00'
    FROM hostless_players WHERE saved IS NOT NULL ORDER BY player`)
}

/** Moves ten times a second for as long as the condition holds. */
const measure = async (room, goesOn) => {
  const times = []
  const beganMs = performance.now()
  while (await goesOn(times.length)) {
    const sentMs = performance.now()
    await room.moves.tap()
    times.push(performance.now() - sentMs)
    await sleep(100)
  }
  times.sort((a, b) => a - b)
  const share = (part) => Math.round(times[Math.floor(part * (times.length - 1))])
  const seconds = Math.round((performance.now() - beganMs) / 1_000)
  return { seconds, moves: times.length, "median, ms": share(0.5), "p99, ms": share(0.99), "slowest, ms": share(1) }
}

await (await serve(1)).shutDown()
fill()
const { room, shutDown } = await serve(3)
const ranking = await measure(room, async () => (await board()).isRebuilding)
const afterwards = await measure(room, (moves) => moves < 100)
assert.equal((await board()).entries[0].score, 3 * count)
await shutDown()
console.table({ [`ranking ${count} players`]: ranking, afterwards })
