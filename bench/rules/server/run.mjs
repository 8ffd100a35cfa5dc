// The CPU time of `hostless serve` with 28 rooms of one game file, in two built checkouts. It needs Linux.
//   node bench/rules/server/run.mjs OTHER_CHECKOUT [ROUNDS] [peer | default | POSTGRES_URL] [cpu | failover]
// Both checkouts run at the same time, so that a change in the machine's speed affects them alike. With PostgreSQL, each has two
// servers. The database's CPU time is not counted, and the rooms are left behind in it.
// For `failover`, which needs PostgreSQL, the checkouts take turns, and one of the two servers is killed.
import { fork, spawn } from "node:child_process"
import { once } from "node:events"
import { basename, dirname, join, resolve } from "node:path"
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { cpuMs, median, projectFor, stop, stopAll, watched } from "../../checkouts/processes.mjs"

const [other, rounds = "3", setup = "peer", study = "cpu"] = process.argv.slice(2)
if (other === undefined) throw new Error("Name the built checkout to compare with.")
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const warmUpMs = 15_000
const measureMs = 8_000

const gameFor = (checkout) => join(projectFor(checkout, [at("game.mjs"), at("rules.mjs")]), "game.mjs")

const optionsOf = { peer: ["--private", "--election", "bully"], default: [] }
const hasDatabase = !(setup in optionsOf)
let started = 0

const serve = async (checkout, file, cluster) => {
  const options = ["--ip", `127.0.1.${++started}`, "--http-port", "0", "--cluster", cluster]
  const command = [resolve(checkout, "bin/hostless.js"), "serve", "--game", file, ...options]
  const env = { ...process.env, GAME_QUIET: "1", GAME_KEY: "0".repeat(32), XDG_STATE_HOME: dirname(file) }
  const stdio = ["ignore", "pipe", "inherit"]
  const child = watched(
    spawn(process.execPath, [...command, ...optionsOf[setup] ?? ["--storage", setup]], { env, stdio })
  )
  const [line] = await once(createInterface(child.stdout), "line")
  return { child, page: line.split(" ")[0] }
}

/** Resolves once all players have a seat. */
const start = async (checkout) => {
  const file = gameFor(checkout)
  const cluster = `bench-${process.pid}-${basename(dirname(file)).toLowerCase()}`
  const servers = await Promise.all(Array.from({ length: hasDatabase ? 2 : 1 }, () => serve(checkout, file, cluster)))
  const players = watched(fork(at("players.mjs"), [checkout, ...servers.map(({ page }) => page)]))
  await once(players, "message")
  const ask = async (question) => {
    players.send(question)
    return (await once(players, "message"))[0]
  }
  return {
    read: async () => ({
      messages: await ask("count"),
      atMs: performance.now(),
      cpuMs: servers.reduce((sum, { child }) => sum + cpuMs(child.pid), 0)
    }),
    /** From the kill until the other server's players hear of their room's new host, as the median of those players. */
    failoverMs: async () => {
      await ask("failovers")
      const killedAtMs = Date.now()
      stop(servers[1].child)
      await sleep(3_000)
      const heardAtMs = await ask("failovers")
      if (heardAtMs.length === 0) throw new Error("No room has changed its host.")
      return median(heardAtMs) - killedAtMs
    }
  }
}

const measure = async ({ read }) => {
  await sleep(warmUpMs)
  const before = await read()
  await sleep(measureMs)
  const after = await read()
  const ms = after.atMs - before.atMs
  return { cores: (after.cpuMs - before.cpuMs) / ms, rate: 1_000 * (after.messages - before.messages) / ms }
}

const shown = ({ cores, rate }) => `${cores.toFixed(3)} cores (${rate.toFixed(1)} messages a second per player)`

const checkouts = [other, at("../../..")]

/** Each runs one round, and returns the ratio of this checkout to the other. */
const studies = {
  cpu: async () => {
    const [theirs, ours] = await Promise.all((await Promise.all(checkouts.map(start))).map(measure))
    stopAll()
    const ratio = ours.cores / theirs.cores
    console.log(`other ${shown(theirs)}, this ${shown(ours)}, ratio ${ratio.toFixed(2)}`)
    return ratio
  },
  failover: async () => {
    if (!hasDatabase) throw new Error("A failover needs PostgreSQL.")
    const failoversMs = []
    for (const checkout of checkouts) {
      const { failoverMs } = await start(checkout)
      await sleep(warmUpMs)
      failoversMs.push(await failoverMs())
      stopAll()
    }
    const [theirs, ours] = failoversMs
    console.log(`other ${theirs} ms, this ${ours} ms`)
    return ours / theirs
  }
}
if (!Object.hasOwn(studies, study)) throw new Error("Name a study: cpu or failover.")

const ratios = []
for (let round = 0; round < Number(rounds); round++) ratios.push(await studies[study]())
console.log(`median ratio ${median(ratios).toFixed(2)}`)
