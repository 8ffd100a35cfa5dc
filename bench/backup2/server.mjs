import { defineServer } from "hostless/server"
import { monitorEventLoopDelay } from "node:perf_hooks"

const delays = monitorEventLoopDelay({ resolution: 5 })
delays.enable()

export default defineServer({
  onAuth: ({ token }) => ({ id: token }),
  routes: {
    "POST /gold/:account": async (_request, { params, players }) =>
      Response.json(await players.update(params.account, (saved) => void saved.gold++, { key: "first" })),
    /** The longest time for which the rooms' thread was blocked since the last call. */
    "POST /stall": () => {
      const ms = delays.max / 1e6 - 5
      delays.reset()
      return Response.json(ms)
    }
  }
})
import { appendFileSync } from "node:fs"
import { PerformanceObserver } from "node:perf_hooks"
const log = (t) => appendFileSync("/tmp/w/gc.log", `${performance.now().toFixed(0)} ${t}\n`)
new PerformanceObserver((l) => {
  for (const e of l.getEntries()) {
    if (e.duration > 15) log(`gc kind ${e.detail.kind} ${e.duration.toFixed(0)} at ${e.startTime.toFixed(0)}`)
  }
}).observe({ entryTypes: ["gc"] })
let w = performance.now(), c = process.threadCpuUsage()
setInterval(() => {
  const n = performance.now(), u = process.threadCpuUsage()
  const cpu = (u.user + u.system - c.user - c.system) / 1000
  if (n - w > 30) {
    log(`gap ${(n - w).toFixed(0)} cpu ${cpu.toFixed(0)} heap ${(process.memoryUsage().heapUsed / 1e6).toFixed(0)}`)
  }
  w = n
  c = u
}, 2).unref()
