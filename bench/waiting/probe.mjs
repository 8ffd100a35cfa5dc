/** Preloaded into a server. It reports the process's CPU time and memory to `run.mjs`, and records profiles. */
import { writeFileSync } from "node:fs"
import { Session } from "node:inspector/promises"
import { setTimeout as sleep } from "node:timers/promises"
import { writeHeapSnapshot } from "node:v8"

// A server that sees `gc` would call it for its metrics.
const { gc } = globalThis
globalThis.gc = undefined

const collect = async () => {
  // Finalizers run between collections.
  for (let count = 0; count < 3; count++) await sleep(100).then(() => gc())
}

const profiler = new Session()

const startProfile = async () => {
  profiler.connect()
  await profiler.post("Profiler.enable")
  await profiler.post("Profiler.start")
}

const saveProfile = async (file) => {
  writeFileSync(file, JSON.stringify((await profiler.post("Profiler.stop")).profile))
  profiler.disconnect()
}

if (process.send !== undefined) {
  process.on("message", async ({ collects, profile, snapshot }) => {
    if (collects) await collect()
    if (profile !== undefined) await (profile === true ? startProfile() : saveProfile(profile))
    const { system, user } = process.cpuUsage()
    const usage = { ...process.memoryUsage(), cpuMs: (system + user) / 1_000, atMs: performance.now() }
    if (snapshot !== undefined) writeHeapSnapshot(snapshot)
    process.send(usage)
  })
}
