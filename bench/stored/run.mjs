// Stored moves per CPU-second, including the database's, beside another built checkout, boardgame.io and a floor. It needs Linux,
// `npm ci --prefix bench/hosted`, and a PostgreSQL on this machine that nothing else uses. The rooms are left behind in it.
//   node bench/stored/run.mjs OTHER_CHECKOUT POSTGRES_URL [--pieces 4,450,4500] [--rate MOVES_PER_SECOND] [--rounds 3]
// The servers take turns, so that a change in the machine's speed affects them alike. Without a rate, all rooms move at full speed.
import { fork, spawn } from "node:child_process"
import { once } from "node:events"
import { readFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { createInterface } from "node:readline"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import pg from "pg"
import { cpuMs, median, projectFor, stopAll, watched } from "../checkouts/processes.mjs"

const text = (fallback) => ({ type: "string", default: fallback })
const { positionals: [other, url], values: given } = parseArgs({
  allowPositionals: true,
  options: {
    pieces: text("4,450,4500"),
    rate: text("0"),
    rounds: text("3"),
    rooms: text("100"),
    seconds: text("3"),
    servers: text("boardgame,other,postgres,embedded,floor")
  }
})
if (url === undefined) throw new Error("Name the built checkout to compare with, and the database's address.")
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const here = at("../..")
const warmUpMs = 8_000

const database = new pg.Client(url)
await database.connect()
const valueOf = async (expression) => Number((await database.query(`SELECT ${expression} AS value`)).rows[0].value)
const statOf = (pid) => readFileSync(`/proc/${pid}/stat`, "latin1").split(") ")[1].split(" ").map(Number)
const postmaster = statOf(await valueOf("pg_backend_pid()"))[1]

/** The time of a process that has ended is added to its parent's, in ticks of 10 ms. */
const databaseMs = () => {
  const running = readFileSync(`/proc/${postmaster}/task/${postmaster}/children`, "latin1").trim().split(" ")
  const ended = statOf(postmaster).slice(13, 15)
  return running.reduce((sum, pid) => sum + cpuMs(pid), 10 * (ended[0] + ended[1]))
}

const serve = (checkout, storage) => (project, name, index) => [
  resolve(checkout, "bin/hostless.js"),
  "serve",
  `--game=${join(project, "game.mjs")}`,
  `--ip=127.0.0.${index + 1}`,
  "--http-port=0",
  `--cluster=${name}`,
  ...storage(project)
]

const servers = {
  boardgame: { checkout: here, command: () => [at("../hosted/boardgameServer.mjs"), url] },
  other: { checkout: other, command: serve(other, () => ["--storage", url]) },
  postgres: { checkout: here, command: serve(here, () => ["--storage", url]) },
  embedded: { checkout: here, command: serve(here, (project) => ["--storage", "embedded", "--data-dir", project]) },
  floor: { checkout: here, command: (_, name) => [at("floor.mjs"), url, name] }
}

/** Resolves, once the server is warm, to a function that measures one round. */
const start = async (kind, index, pieces) => {
  const { checkout, command } = servers[kind]
  const project = projectFor(checkout, [at("game.mjs"), at("players.mjs")])
  const env = { ...process.env, GAME_QUIET: "1", GAME_KEY: "0".repeat(32), PIECES: pieces }
  const args = command(project, `bench_${process.pid}_${pieces}_${index}`, index)
  const server = watched(spawn(process.execPath, args, { env, stdio: ["ignore", "pipe", "inherit"] }))
  const [line] = await once(createInterface(server.stdout), "line")
  const modules = ["ws", "../hosted/boardgamePlayers.mjs"].map((name) => import.meta.resolve(name))
  const players = watched(fork(join(project, "players.mjs"), [line.split(" ")[0], ...modules, given.rooms], { env }))
  await once(players, "message")
  const play = async (ms, rate) => {
    players.send({ ms, rate })
    return (await once(players, "message"))[0]
  }
  const read = async () => ({
    serverMs: cpuMs(server.pid),
    databaseMs: kind === "embedded" ? 0 : databaseMs(),
    logBytes: kind === "embedded" ? 0 : await valueOf("pg_current_wal_lsn() - '0/0'")
  })
  await play(warmUpMs, 0)
  return async () => {
    const before = await read()
    const moves = await play(1_000 * Number(given.seconds), Number(given.rate))
    const after = await read()
    const each = (name) => (after[name] - before[name]) / moves
    return { ms: each("serverMs") + each("databaseMs"), databaseMs: each("databaseMs"), logBytes: each("logBytes") }
  }
}

for (const pieces of given.pieces.split(",")) {
  const kinds = given.servers.split(",")
  const measures = []
  for (const [index, kind] of kinds.entries()) measures.push(await start(kind, index, pieces))
  const rounds = kinds.map(() => [])
  for (let round = 0; round < Number(given.rounds); round++) {
    for (const [index, measure] of measures.entries()) rounds[index].push(await measure())
  }
  stopAll()
  console.log(`${pieces} pieces`)
  console.table(Object.fromEntries(kinds.map((kind, index) => {
    const middle = (pick) => median(rounds[index].map(pick))
    return [kind, {
      "moves per CPU-second": Math.round(middle(({ ms }) => 1_000 / ms)),
      [`times ${kinds[0]}`]: Number(middle(({ ms }, round) => rounds[0][round].ms / ms).toFixed(2)),
      "µs in the database": Math.round(1_000 * middle(({ databaseMs: ms }) => ms)),
      "bytes of log": Math.round(middle(({ logBytes }) => logBytes))
    }]
  })))
}
await database.end()
