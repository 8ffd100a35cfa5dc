// A server's CPU time for each feature, through the client, the JSON session and the backend's API. It needs Linux and a build.
//   node bench/features/run.mjs [--objects 10] [--players 0] [--storage URL] [--rounds 3] [--only TEXT]
// `--objects` is the size of the state, and `--players` that of the leaderboard. A database's own CPU time is not counted.
import { spawn } from "node:child_process"
import { on, once } from "node:events"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { fileURLToPath, pathToFileURL } from "node:url"
import { parseArgs } from "node:util"
import { WebSocket } from "ws"
import { cpuMs, median, projectFor, watched } from "../checkouts/processes.mjs"

const text = (fallback) => ({ type: "string", default: fallback })
const { values: given } = parseArgs({
  options: { objects: text("10"), players: text("0"), storage: text(""), rounds: text("3"), only: text("") }
})
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const matches = 20
const [key, token] = ["0", "1"].map((digit) => digit.repeat(32))
Object.assign(process.env, { GAME_QUIET: "1", GAME_KEY: key, GAME_BACKEND_TOKEN: token, OBJECTS: given.objects })

const project = projectFor(at("../.."), ["game.mjs", "server.mjs", "interfaces.mjs"].map(at))
const server = watched(spawn(process.execPath, [
  at("../../bin/hostless.js"),
  "serve",
  `--game=${join(project, "game.mjs")}`,
  `--server=${join(project, "server.mjs")}`,
  "--ip=127.0.0.1",
  "--http-port=0",
  "--log-level=error",
  `--cluster=bench_${process.pid}`,
  given.storage === "" ? `--data-dir=${join(project, "data")}` : `--storage=${given.storage}`
], { stdio: ["ignore", "pipe", "inherit", "ipc"] }))
server.setMaxListeners(matches)
const [line] = await once(createInterface(server.stdout), "line")
const url = new URL("/", line.split(" ")[0]).href

const settled = async (room) => {
  for await (const [one] of on(server, "message")) if (one === room) return
}

for (let count = 0; count < Number(given.players); count += 100) {
  const { ok, status } = await fetch(`${url}api/game/hundred-players`, { method: "POST" })
  if (!ok) throw new Error(`The server answered ${status} when it was given its players.`)
}

const { interfaces } = await import(pathToFileURL(join(project, "interfaces.mjs")).href)
for (const [name, stepsOf] of Object.entries(interfaces).filter(([name]) => name.includes(given.only))) {
  const costs = {}
  // The first round warms the server up.
  for (let round = 0; round <= Number(given.rounds); round++) {
    for (const [label, times, step] of stepsOf({ key, settled, token, url, WebSocket })) {
      const beforeMs = cpuMs(server.pid)
      await Promise.all(Array.from({ length: matches }, async (_, match) => {
        for (let count = 0; count < times; count++) await step(match, count)
      }))
      if (round > 0) (costs[label] ??= []).push((cpuMs(server.pid) - beforeMs) / matches / times)
    }
  }
  console.log(`${name}, in milliseconds:`)
  for (const [label, all] of Object.entries(costs)) console.log(`${median(all).toFixed(2).padStart(8)}  ${label}`)
}
process.exit()
