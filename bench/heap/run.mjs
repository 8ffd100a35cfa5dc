/** Measures how much the heap of `serve --storage` grows with each finished match. See bench/README.md. */
import { connect } from "hostless/client"
import { fork } from "node:child_process"
import { EventEmitter, once } from "node:events"
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"
import { WebSocket } from "ws"

const { values: options } = parseArgs({
  options: {
    storage: { type: "string" },
    at: { type: "string", default: "2000,10000" },
    parallel: { type: "string", default: "100" },
    lifetime: { type: "boolean", default: false },
    snapshots: { type: "string" }
  }
})
if (options.storage === undefined) throw new Error("Give --storage the address of a scratch database.")
process.env.HEAP_LIFETIME = `${options.lifetime}`
const { default: game } = await import("./game.mjs")

const bytesPerMatchMax = 1_000
/** An empty room stays in memory for a minute, and a runner holds at most 1,024. */
const startEveryMs = 80
const matchWithinMs = 180_000

const fileAt = (path) => fileURLToPath(new URL(path, import.meta.url))
const project = mkdtempSync(join(tmpdir(), "hostless-heap-"))
process.on("exit", () => rmSync(project, { recursive: true }))
cpSync(fileAt("."), project, { recursive: true })
mkdirSync(join(project, "node_modules"))
symlinkSync(fileAt("../.."), join(project, "node_modules/hostless"))
symlinkSync(fileAt("../../node_modules/effect"), join(project, "node_modules/effect"))

const flags = {
  game: join(project, "game.mjs"),
  server: join(project, "server.mjs"),
  storage: options.storage,
  cluster: `heap-${Date.now()}`,
  ip: `127.77.0.${1 + process.pid % 250}`,
  "http-port": 0,
  "max-rooms": 1_024,
  "log-level": "warning"
}
/** A busy machine must not make players count as absent. */
const patient = {
  HOSTLESS_FREEZE_AFTER_MS: "10000",
  HOSTLESS_SUSPECT_AFTER_MS: "3000",
  HOSTLESS_STALL_MS: "3000",
  HOSTLESS_STALLED_AFTER_MS: "12000",
  GAME_WARM_UP: "0"
}
const operatorToken = crypto.randomUUID()
const server = fork(
  fileAt("../../bin/hostless.js"),
  ["serve", ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, `${value}`])],
  {
    env: { ...patient, ...process.env, GAME_OPERATOR_TOKEN: operatorToken },
    execArgv: ["--expose-gc"],
    stdio: ["ignore", "pipe", "inherit", "ipc"]
  }
)
process.on("exit", () => server.kill("SIGKILL"))
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(2))
server.on("exit", () => process.exit(2))

const reports = new EventEmitter().setMaxListeners(0)
server.on("message", ({ room, usage }) => reports.emit(room ?? "usage", usage))
server.stdout.on("data", (text) => `${text}`.match(/http:\/\/\S+/)?.forEach((page) => reports.emit("page", page)))
const [url] = await once(reports, "page")
const headers = { authorization: `Bearer ${operatorToken}` }
const get = (path) => fetch(new URL(path, url), { headers })
while (!(await get("/ready")).ok) await sleep(500)

const untilPlaying = (room) => new Promise((done) => room.subscribe(() => room.match?.stage === "playing" && done()))

/** Most rooms are unlisted, because sending a long room list to every player would take most of the time. */
const placeOf = (number) =>
  [{ quickMatch: true, options: { number } }, { room: `match-${number}` }][number % 20] ?? { unlisted: true }

/** Every match has a new room, new accounts and new connections. */
const play = async (number) => {
  const enter = (name, where) =>
    connect({ game, url, name, token: `${name}-${number}`, WebSocket, timeoutMs: matchWithinMs, ...where })
  const where = placeOf(number)
  const first = await enter("Ada", where)
  const players = [first, await enter("Bo", where.unlisted ? { room: first.id } : where)]
  const result = once(reports, first.id, { signal: AbortSignal.timeout(matchWithinMs) })
  await Promise.all([
    result,
    ...players.map(async (room) => {
      room.setReady()
      await untilPlaying(room)
      await room.moves.finish()
    })
  ])
  // One player leaves, and the other just closes the page.
  first.leave()
  for (const room of players) room.close()
}

let [started, nextStartMs] = [0, 0]
const playUpTo = async (count) => {
  while (started < count) {
    const number = ++started
    nextStartMs = Math.max(nextStartMs + startEveryMs, performance.now())
    await sleep(Math.max(0, nextStartMs - performance.now()))
    await play(number)
  }
}

/** Waits until the rooms have left memory, so that each measurement finds the server in the same state. */
const measure = async (matches) => {
  while (!/^hostless_runner_rooms\{.*\} [01]$/m.test(await (await get("/metrics")).text())) await sleep(5_000)
  await sleep(20_000)
  server.send({ snapshot: options.snapshots && resolve(options.snapshots, `${matches}.heapsnapshot`) })
  const [{ external, heapUsed, system, user }] = await once(reports, "usage")
  console.log(JSON.stringify({ matches, heapUsed, external, serverCpuSeconds: Math.round((system + user) / 1e6) }))
  return { matches, heapUsed }
}

const samples = []
for (const count of options.at.split(",").map(Number)) {
  await Promise.all(Array.from({ length: Number(options.parallel) }, () => playUpTo(count)))
  samples.push(await measure(count))
}
const [from, to] = [samples[0], samples.at(-1)]
const growth = Math.round((to.heapUsed - from.heapUsed) / (to.matches - from.matches))
console.log(`The heap grew by ${growth} bytes a match between match ${from.matches} and match ${to.matches}.`)
process.exit(growth < bytesPerMatchMax ? 0 : 1)
