// The CPU time of `hostless serve` with 28 rooms of one game file, in two built checkouts. It needs Linux.
//   node bench/rules/server/run.mjs OTHER_CHECKOUT [ROUNDS]
// Both servers run at the same time, so that a change in the machine's speed affects them alike.
import { fork, spawn } from "node:child_process"
import { once } from "node:events"
import { join, resolve } from "node:path"
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { cpuMs, median, projectFor, stopAll, watched } from "../../checkouts/processes.mjs"

const [other, rounds = "3"] = process.argv.slice(2)
if (other === undefined) throw new Error("Name the built checkout to compare with.")
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const warmUpMs = 15_000
const measureMs = 8_000

const gameFor = (checkout) => join(projectFor(checkout, [at("game.mjs"), at("rules.mjs")]), "game.mjs")

/** Resolves, once all players have a seat, to a function that reads the counters. */
const start = async (checkout, index) => {
  const options = ["--ip", `127.0.0.${index + 1}`, "--http-port", "0", "--cluster", `bench-${process.pid}-${index}`]
  const command = [
    resolve(checkout, "bin/hostless.js"),
    "serve",
    "--game",
    gameFor(checkout),
    "--election",
    "bully",
    ...options
  ]
  const env = { ...process.env, GAME_QUIET: "1" }
  const server = watched(spawn(process.execPath, command, { env, stdio: ["ignore", "pipe", "inherit"] }))
  const [line] = await once(createInterface(server.stdout), "line")
  const players = watched(fork(at("players.mjs"), [checkout, line.split(" ")[0]]))
  await once(players, "message")
  return async () => {
    players.send("count")
    const [messages] = await once(players, "message")
    return { atMs: performance.now(), cpuMs: cpuMs(server.pid), messages }
  }
}

const measure = async (read) => {
  await sleep(warmUpMs)
  const before = await read()
  await sleep(measureMs)
  const after = await read()
  const ms = after.atMs - before.atMs
  return { cores: (after.cpuMs - before.cpuMs) / ms, rate: 1_000 * (after.messages - before.messages) / ms }
}

const shown = ({ cores, rate }) => `${cores.toFixed(3)} cores (${rate.toFixed(1)} messages a second per player)`

const ratios = []
for (let round = 0; round < Number(rounds); round++) {
  const servers = await Promise.all([other, at("../../..")].map(start))
  const [theirs, ours] = await Promise.all(servers.map(measure))
  stopAll()
  ratios.push(ours.cores / theirs.cores)
  console.log(`other ${shown(theirs)}, this ${shown(ours)}, ratio ${ratios.at(-1).toFixed(2)}`)
}
console.log(`median ratio ${median(ratios).toFixed(2)}`)
