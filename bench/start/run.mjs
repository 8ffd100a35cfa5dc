/**
 * Measures an empty stored server beside that of another built checkout: the time from its start to its first seated player, and
 * its resident memory a while later. Each checkout serves its own `blank` template. See bench/README.md.
 */
import { execFileSync, spawn } from "node:child_process"
import { randomBytes } from "node:crypto"
import { cpSync, existsSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { pathToFileURL } from "node:url"
import { parseArgs } from "node:util"
import { WebSocket } from "ws"
import { cpuMs, median, projectFor, stop, watched } from "../checkouts/processes.mjs"

const { positionals: [other], values: options } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "3" }, seconds: { type: "string", default: "15" } }
})
if (other === undefined) throw new Error("Usage: node bench/start/run.mjs OTHER_CHECKOUT [--rounds 3] [--seconds 15]")

const root = resolve(import.meta.dirname, "../..")
const colyseusPackages = join(root, "bench/hosted/node_modules/@colyseus")
const ip = `127.78.0.${1 + process.pid % 250}`
const key = randomBytes(16).toString("hex")
const pollMs = 10

const link = (project, path, name) => symlinkSync(path, join(project, "node_modules", name))

/** Imports a package as the project sees it. */
const importIn = (project, name) => {
  const file = join(project, `${name.replace(/\W/g, "-")}.mjs`)
  writeFileSync(file, `export * from ${JSON.stringify(name)}`)
  return import(pathToFileURL(file))
}

/** Builds the template. Returns a function that describes the server for one of its files. */
const templateOf = async (checkout) => {
  const project = projectFor(checkout, [])
  cpSync(join(checkout, "program/templates/blank"), project, { recursive: true })
  for (const name of ["effect", "vite"]) link(project, resolve(checkout, "node_modules", name), name)
  execFileSync(process.execPath, ["node_modules/vite/bin/vite.js", "build", "--logLevel", "error"], { cwd: project })
  const { connect } = await importIn(project, "hostless/client")
  const { default: game } = await import(pathToFileURL(join(project, "game.ts")))
  return (file, ...flags) => ({
    project,
    args: (port) => {
      const place = ["--data-dir", mkdtempSync(join(project, "data-")), "--ip", ip, "--http-port", `${port}`]
      return ["node_modules/hostless/bin/hostless.js", "serve", file, "--app", "dist", ...flags, ...place]
    },
    isReady: ({ ok }) => ok,
    seat: async (url) => {
      const room = await connect({ game, url, key, WebSocket, room: "first" })
      return () => room.close()
    }
  })
}

const colyseus = async () => {
  const project = projectFor(root, [join(import.meta.dirname, "colyseus.mjs")])
  link(project, colyseusPackages, "@colyseus")
  const { Client } = await importIn(project, "@colyseus/sdk")
  return {
    project,
    args: (port) => ["colyseus.mjs", ip, `${port}`],
    isReady: () => true,
    seat: async (url) => {
      const room = await new Client(url).create("counter")
      return () => room.leave()
    }
  }
}

const theirs = await templateOf(other)
const ours = await templateOf(root)
const servers = {
  other: theirs("game.ts"),
  built: ours("dist-node/main.js"),
  source: ours("game.ts"),
  ...existsSync(colyseusPackages) && { colyseus: await colyseus() }
}

// Exiting stops the servers.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(2))

let port = 9_000

const start = async ({ args, isReady, project, seat }) => {
  port++
  const url = `http://${ip}:${port}`
  const env = { PATH: process.env.PATH, HOME: project, NODE_ENV: "production", GAME_KEY: key }
  const beganMs = performance.now()
  const child = watched(spawn(process.execPath, args(port), { cwd: project, env, stdio: "ignore" }))
  while (!await fetch(`${url}/ready`).then(isReady, () => false)) await sleep(pollMs)
  const leave = await seat(url)
  return { child, leave, seatedMs: performance.now() - beganMs, cpuMs: cpuMs(child.pid) }
}

const megabytesOf = (pid) => /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "latin1"))[1] * 1.024e-3

/** The servers start one after the other, and then wait together. */
const round = async (seconds) => {
  const started = []
  for (const [name, server] of Object.entries(servers)) {
    started.push({ name, ...await start(server) })
    await sleep(1_000)
  }
  await sleep(seconds * 1_000)
  const figures = {}
  for (const { child, leave, name, ...times } of started) {
    figures[name] = { ...times, megabytes: megabytesOf(child.pid) }
    await leave()
    stop(child)
  }
  return figures
}

// The first round fills the caches.
await round(1)
const rounds = []
while (rounds.length < Number(options.rounds)) rounds.push(await round(Number(options.seconds)))

const medianOf = (figure, digits) => Number(median(rounds.map(figure)).toFixed(digits))
const rowOf = (name) => ({
  "seated, ms": medianOf((all) => all[name].seatedMs, 0),
  "CPU, ms": medianOf((all) => all[name].cpuMs, 0),
  MB: medianOf((all) => all[name].megabytes, 0),
  "time / other": medianOf((all) => all[name].seatedMs / all.other.seatedMs, 2),
  "memory / other": medianOf((all) => all[name].megabytes / all.other.megabytes, 2),
  ...servers.colyseus && { "memory / Colyseus": medianOf((all) => all[name].megabytes / all.colyseus.megabytes, 2) }
})
console.table(Object.fromEntries(Object.keys(servers).map((name) => [name, rowOf(name)])))
process.exit(0)
