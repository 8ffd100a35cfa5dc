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
