/** Measures a server whose players mostly wait: `idle`, `joins`, `scale` or `heap`. See bench/README.md. */
import { fork } from "node:child_process"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { parseArgs } from "node:util"

const { positionals: [study], values: options } = parseArgs({
  allowPositionals: true,
  options: {
    servers: { type: "string", default: "memory,disk,embedded" },
    postgres: { type: "string" },
    against: { type: "string" },
    players: { type: "string" },
    "drop-in": { type: "boolean", default: false },
    seconds: { type: "string", default: "20" },
    at: { type: "string", default: "5000,10000,15000,20000" },
    rate: { type: "string", default: "30" },
    profiles: { type: "string" },
    snapshots: { type: "string" }
  }
})
const seconds = Number(options.seconds)
process.env.WAITING_MATCH = `${!options["drop-in"]}`

const fileAt = (path) => fileURLToPath(new URL(path, import.meta.url))
const cleanUps = []
const cleanUp = () => cleanUps.splice(0).reverse().forEach((task) => task())
process.on("exit", cleanUp)
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(2))

const run = (file, args, more) => {
  const child = fork(file, args, more)
  const fail = () => {
    throw new Error(`${file} has stopped.`)
  }
  cleanUps.push(() => child.off("exit", fail).kill("SIGKILL"))
  return child.on("exit", fail)
}

const ask = async (child, question) => {
  child.send(question)
  return (await once(child, "message"))[0]
}

/** A project that uses the build's own server and client. */
const projectOf = (build) => {
  const project = mkdtempSync(join(tmpdir(), "hostless-waiting-"))
  cleanUps.push(() => rmSync(project, { recursive: true, maxRetries: 5 }))
  cpSync(fileAt("."), project, { recursive: true })
  mkdirSync(join(project, "node_modules"))
  symlinkSync(build, join(project, "node_modules/hostless"))
  for (const name of ["@msgpack", "effect", "ws"]) {
    symlinkSync(join(build, "node_modules", name), join(project, "node_modules", name))
  }
  return project
}

const serveFlags = (kind, project, rooms) => {
  const storage = {
    memory: { election: "bully" },
    disk: { election: "bully", "data-dir": join(project, "data") },
    embedded: { "data-dir": join(project, "data") },
    postgres: options.postgres && { storage: options.postgres }
  }[kind]
  if (storage === undefined) {
    throw new Error("--servers takes colyseus, memory, disk, embedded, and postgres with --postgres URL.")
  }
  return Object.entries({
    ...storage,
    game: join(project, "game.mjs"),
    cluster: `waiting-${Date.now()}`,
    ip: `127.78.0.${1 + process.pid % 250}`,
    "http-port": 0,
    "max-rooms": Math.max(1_024, rooms),
    "max-screens": Math.max(4_096, 2 * rooms),
    "log-level": "warning"
  }).flatMap(([name, value]) => [`--${name}`, `${value}`])
}

const start = async (kind, build, rooms) => {
  const project = projectOf(build)
  const key = randomBytes(16).toString("hex")
  const token = randomBytes(16).toString("hex")
  const isColyseus = kind === "colyseus"
  const server = run(
    isColyseus ? fileAt("../hosted/colyseusWaitingServer.mjs") : join(build, "bin/hostless.js"),
    isColyseus
      ? []
      : ["serve", ...kind === "memory" || kind === "disk" ? ["--private"] : [], ...serveFlags(kind, project, rooms)],
    {
      env: { ...process.env, GAME_KEY: key, GAME_OPERATOR_TOKEN: token, GAME_QUIET: "1", XDG_STATE_HOME: project },
      execArgv: [...process.execArgv, "--expose-gc", "--import", new URL("probe.mjs", import.meta.url).href],
      stdio: ["ignore", "pipe", "pipe", "ipc"]
    }
  )
  createInterface(server.stderr).on("line", (line) => line.includes("has ended") || console.error(line))
  const url = await new Promise((found) =>
    createInterface(server.stdout).on("line", (line) => line.match(/http:\/\/\S+/)?.forEach(found))
  )
  if (!isColyseus) { while (!(await fetch(new URL("/ready", url))).ok) await sleep(300) }
  const players = isColyseus ? [fileAt("../hosted/colyseusWaitingPlayers.mjs")] : []
  const crowd = run(join(project, "crowd.mjs"), [url, ...players], { execArgv: [] })
  await once(crowd, "message")

  const order = async (task, count, perSecond, pendingMax = 400) => {
    const { troubles } = await ask(crowd, { task, count, perSecond, pendingMax })
    if (troubles.length > 0) throw new Error(`${troubles.length} failures, such as: ${troubles[0]}`)
  }
  let measured = 0
  const measure = async (work) => {
    if (options.profiles) await ask(server, { profile: true })
    const before = await ask(server, {})
    await work()
    const after = await ask(server, {})
    if (options.profiles) await ask(server, { profile: resolve(options.profiles, `${kind}-${++measured}.cpuprofile`) })
    const [cpuMs, tookMs] = [after.cpuMs - before.cpuMs, after.atMs - before.atMs]
    return { cpuMs, tookMs, cores: cpuMs / tookMs, megabytes: after.rss / 1e6 }
  }
  const measureIdle = async () => {
    await sleep(seconds * 500)
    return measure(() => sleep(seconds * 1_000))
  }
  const expectPlayers = async (count) => {
    const headers = { authorization: `Bearer ${token}` }
    const { players } = await (await fetch(new URL("/api/status", url), { headers })).json()
    const present = players.filter(({ away }) => !away).length
    if (present !== count) throw new Error(`The server has ${present} of ${count} players.`)
  }
  /** Like a brief outage of the network. */
  const silence = async (ms) => {
    crowd.kill("SIGSTOP")
    await sleep(ms)
    crowd.kill("SIGCONT")
  }
  return { expectPlayers, measure, measureIdle, order, server, silence }
}

const idle = async (kind, build) => {
  const players = Number(options.players ?? 1_000)
  const { measure, measureIdle, order } = await start(kind, build, players / 2 + 1)
  const empty = await measureIdle()
  await order("open", players / 2, 30, 120)
  const waiting = await measureIdle()
  await order("move", 1_000, 200)
  const moving = await measure(() => order("move", 200 * seconds, 200))
  return Object.fromEntries(
    Object.entries({ empty, waiting, moving }).flatMap((
      [name, { cores, megabytes }]
    ) => [[`${name}Cores`, cores], [`${name}Mb`, megabytes]])
  )
}

const joins = async (kind, build) => {
  const rooms = Number(options.players ?? 300) / 2
  const { measure, order } = await start(kind, build, 2 * rooms)
  const joinMs = async () => (await measure(() => order("park", rooms, Number(options.rate)))).cpuMs / (2 * rooms)
  return { firstJoinMs: await joinMs(), laterJoinMs: await joinMs() }
}

const scale = async (kind, build) => {
  const players = Number(options.players ?? 10_000)
  const [batch, rounds, wholeClientsMax] = [60, 5, 1_000]
  const { expectPlayers, measure, measureIdle, order, silence } = await start(kind, build, players / 2 + 2 * batch)
  /**
   * The CPU time of each task, without that of the players who wait meanwhile. A large heap is collected seldom and at length,
   * so the waiting is measured in every round, and for as long as the moves.
   */
  const costs = async () => {
    const { megabytes } = await measureIdle()
    const loads = { wait: [0, 0], move: [10 * batch, 100], open: [batch, 20], close: [batch, 20] }
    const spent = Object.fromEntries(Object.keys(loads).map((task) => [task, { cpuMs: 0, tookMs: 0 }]))
    for (let round = 0; round < rounds; round++) {
      for (const [task, [count, perSecond]] of Object.entries(loads)) {
        const work = () => count === 0 ? sleep(6_000) : order(task, count, perSecond)
        const { cpuMs, tookMs } = await measure(() => work().then(() => sleep(1_500)))
        spent[task].cpuMs += cpuMs
        spent[task].tookMs += tookMs
      }
    }
    const idleCores = spent.wait.cpuMs / spent.wait.tookMs
    const each = (task) => (spent[task].cpuMs - idleCores * spent[task].tookMs) / loads[task][0] / rounds
    return { idleCores, megabytes, moveMs: each("move"), joinMs: each("open") / 2, closeMs: each("close") }
  }
  await order("open", 50, 50)
  // The code is still being compiled during the first matches.
  await order("match", 600, Number(options.rate))
  await order("move", 2_000, 250)
  const few = await costs()
  console.log(kind, "with 100 players:", rounded(few))
  const parked = Math.max(0, players - wholeClientsMax) / 2
  await order("park", parked, Number(options.rate))
  await order("open", players / 2 - 50 - parked, Number(options.rate))
  const many = await costs()
  console.log(kind, `with ${players} players:`, rounded(many))
  await silence(1_500)
  await order("move", 500, 50)
  await expectPlayers(players)
  return ratios(many, few)
}

const heap = async (kind, build) => {
  const { measure, order, server } = await start(kind, build, 1_024)
  const megabytes = {}
  let played = 0
  for (const matches of options.at.split(",").map(Number)) {
    const { cpuMs } = await measure(() => order("match", matches - played, Number(options.rate), 120))
    const matchMs = cpuMs / (matches - played)
    played = matches
    await sleep(seconds * 1_000)
    const snapshot = options.snapshots && resolve(options.snapshots, `${kind}-${matches}.heapsnapshot`)
    const { arrayBuffers, heapUsed } = await ask(server, { collects: true, snapshot })
    megabytes[matches] = heapUsed / 1e6
    console.log(
      kind,
      `after ${matches} matches:`,
      rounded({ heapMb: heapUsed / 1e6, buffersMb: arrayBuffers / 1e6, matchMs })
    )
  }
  return megabytes
}

const mapValues = (record, change) =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value, name)]))
const rounded = (figures) => JSON.stringify(mapValues(figures, (value) => Number(value.toPrecision(3))))
const ratios = (figures, base) => mapValues(figures, (value, name) => value / base[name])

const measureOne = { idle, joins, scale, heap }[study]
if (measureOne === undefined) throw new Error("Name a study: idle, joins, scale or heap.")
for (const kind of options.servers.split(",")) {
  const figures = await measureOne(kind, fileAt("../..")).finally(cleanUp)
  console.log(kind, rounded(figures))
  if (options.against === undefined || kind === "colyseus") continue
  const base = await measureOne(kind, resolve(options.against)).finally(cleanUp)
  console.log(kind, `in ${options.against}`, rounded(base))
  console.log(kind, "as a ratio to that", rounded(ratios(figures, base)))
}
