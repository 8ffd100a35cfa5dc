/** Admits every token as an account, and reports results and the heap to `run.mjs`. */
import { defineServer } from "hostless/server"
import { setTimeout as sleep } from "node:timers/promises"
import { writeHeapSnapshot } from "node:v8"

process.on("message", async ({ snapshot }) => {
  // Finalizers run between collections.
  for (let count = 0; count < 3; count++) {
    await sleep(100)
    globalThis.gc()
  }
  const usage = { ...process.memoryUsage(), ...process.cpuUsage() }
  if (snapshot !== undefined) writeHeapSnapshot(snapshot)
  process.send({ usage })
})

export default defineServer({
  onAuth: ({ token }) => ({ id: token, expiresAt: new Date(Date.now() + 3_600_000) }),
  onMatchEnd: (_, { room }) => void process.send({ room })
})
