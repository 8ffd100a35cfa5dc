// What a backup costs a server on the embedded storage, beside another built checkout. It needs Linux.
//   node bench/backup/run.mjs OTHER_CHECKOUT [--count 100000] [--rounds 3] [--servers other,here]
// One room and one player are made by playing, and are then copied in the file. A player moves throughout each backup.
import { spawn } from "node:child_process"
import { once } from "node:events"
import { readdirSync, readFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath, pathToFileURL } from "node:url"
import { parseArgs } from "node:util"
import { crc32 } from "node:zlib"
import { WebSocket } from "ws"
import { cpuMs, median, projectFor, stop, watched } from "../checkouts/processes.mjs"

const text = (fallback) => ({ type: "string", default: fallback })
const { positionals: [other], values: given } = parseArgs({
  allowPositionals: true,
  options: { count: text("100000"), rounds: text("3"), servers: text("other,here") }
})
if (other === undefined) throw new Error("Name the built checkout to compare with.")
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const checkouts = { other: resolve(other), here: at("../..") }
const key = "0".repeat(32)
const env = { ...process.env, GAME_QUIET: "1", GAME_KEY: key, GAME_BACKEND_TOKEN: "the-token-of-this-benchmark" }
const url = "http://127.0.0.77:8080/"
const nameOf = (number) => `r${String(number).padStart(8, "0")}`

const hostless = (checkout, cwd, ...args) =>
  spawn(process.execPath, [join(checkout, "bin/hostless.js"), ...args], { cwd, env, stdio: "ignore" })
const post = async (path) => (await fetch(`${url}api/game/${path}`, { method: "POST" })).json()

const serve = async (checkout, project) => {
  const place = ["--ip=127.0.0.77", "--http-port=8080", "--data-dir=data"]
  const server = watched(hostless(checkout, project, "serve", "game.mjs", "--server=server.mjs", ...place))
  while (!await fetch(`${url}ready`).then(({ ok }) => ok, () => false)) await sleep(100)
  const { connect } = await import(pathToFileURL(join(checkout, "dist/browser/client/index.js")).href)
  const { default: game } = await import(pathToFileURL(join(project, "game.mjs")).href)
  const enter = (room, token) => connect({ game, url, key, room, token, WebSocket })
  const shutDown = () => {
    stop(server, "SIGINT")
    return once(server, "close")
  }
  return { enter, pid: server.pid, stop: shutDown }
}

const copyRows = (file, count) => {
  using database = new DatabaseSync(file)
  const first = database.prepare(
    "select shard_group, shard, epoch, seq, bytes from rooms join journal on journal.id = rooms.id << 32 where room = ?"
  ).get(nameOf(0))
  const addRoom = database.prepare("insert into rooms (shard_group, room) values (?, ?)")
  const addRow = database.prepare("insert into journal values (? << 32, ?, ?, ?, 1, ?, ?)")
  database.exec("begin")
  for (let number = 1; number < count; number++) {
    const bytes = Buffer.from(
      Buffer.from(first.bytes).toString("latin1").replaceAll(nameOf(0), nameOf(number)),
      "latin1"
    )
    const id = addRoom.run(first.shard_group, nameOf(number)).lastInsertRowid
    addRow.run(id, first.shard, first.epoch, first.seq, crc32(bytes) ^ first.epoch ^ first.seq, bytes)
  }
  database.exec(`
    with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n + 1 < ${count})
    insert into hostless_players
    select lower(hex(randomblob(16))), cluster, lower(hex(randomblob(16))), 'player-' || n, name, saved, format, mu, sigma,
      boards, successor, guest, unused_since, revision
    from numbers, (select * from hostless_players where account = 'ada');
    insert or ignore into hostless_settled select player, (select key from hostless_settled) from hostless_players;
    commit`)
}

const fill = async (checkout) => {
  const project = projectFor(checkout, [at("game.mjs"), at("server.mjs")])
  const server = await serve(checkout, project)
  const rooms = await Promise.all(["ada", "bo"].map((token) => server.enter(nameOf(0), token)))
  for (const [cell, room] of rooms.entries()) await room.moves.mark(cell)
  await post("gold/ada")
  for (const room of rooms) room.close()
  await server.stop()
  const data = join(project, "data")
  copyRows(join(data, readdirSync(data).find((name) => name.endsWith(".sqlite"))), Number(given.count))
  return project
}

const peakMegabytes = (pid) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "latin1"))[1]) / 1024

const measure = async (checkout, project) => {
  const server = await serve(checkout, project)
  const room = await server.enter("table", "ada")
  await room.moves.mark(0)
  // A server compacts its heap once, soon after its start.
  await sleep(6_000)
  await post("stall")
  const before = { atMs: performance.now(), cpuMs: cpuMs(server.pid), megabytes: peakMegabytes(server.pid) }
  const backup = hostless(checkout, project, "backup", "all.backup", "--url", url)
  let moveMs = 0
  while (backup.exitCode === null) {
    const sentMs = performance.now()
    await room.moves.mark(1)
    moveMs = Math.max(moveMs, performance.now() - sentMs)
    await sleep(200)
  }
  if (backup.exitCode !== 0) throw new Error(`The backup has failed in ${project}.`)
  const result = {
    "seconds": (performance.now() - before.atMs) / 1_000,
    "CPU seconds": (cpuMs(server.pid) - before.cpuMs) / 1_000,
    "MB before": before.megabytes,
    "MB at the peak": peakMegabytes(server.pid),
    "longest stall, ms": await post("stall"),
    "slowest move, ms": moveMs
  }
  room.close()
  await server.stop()
  return result
}

const servers = []
for (const name of given.servers.split(",")) servers.push({ name, project: await fill(checkouts[name]), rounds: [] })
for (let round = 0; round < Number(given.rounds); round++) {
  for (const { name, project, rounds } of servers) rounds.push(await measure(checkouts[name], project))
}
const summaryOf = (rounds) => {
  const medians = Object.keys(rounds[0]).map((what) => [what, median(rounds.map((one) => one[what]))])
  const worst = ["longest stall of any round, ms", Math.max(...rounds.map((one) => one["longest stall, ms"]))]
  return Object.fromEntries([...medians, worst].map(([what, value]) => [what, +value.toFixed(1)]))
}
console.table(Object.fromEntries(servers.map(({ name, rounds }) => [name, summaryOf(rounds)])))
