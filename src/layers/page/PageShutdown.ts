/**
 * A load balancer keeps sending requests until it notices that a server is stopping. So the server first fails its
 * check while it still serves, and then finishes the responses that it has begun.
 */
import { Effect, type Scope } from "effect"
import type { IncomingMessage, ServerResponse } from "node:http"
import { setTimeout } from "node:timers/promises"
import * as LimitedServer from "../http/LimitedServer.ts"
import { healthCheckOf } from "../http/RequestChecks.ts"

const usualDelayMs = 2_000
/** A server that has not been checked for this long is not behind a load balancer. */
const checkedWithinMs = 60_000
const finishWithinMs = 2_000
const lookEveryMs = 20

export interface PageShutdown {
  /** Sees every request. Returns true if it has dealt with this one. */
  readonly intercepts: (request: IncomingMessage, response: ServerResponse) => boolean
  /** Runs the shutdown when the scope closes. */
  readonly onClose: Effect.Effect<void, never, Scope.Scope>
}

export const make = (isProxied: boolean, stopDelayMs: number | undefined): PageShutdown => {
  let phase: "running" | "leaving" | "closed" = "running"
  let [checkedAtMs, unfinished] = [-Infinity, 0]

  // These waits concern real sockets, so they do not use `Clock`.
  const shutDown = async (): Promise<void> => {
    const delayMs = stopDelayMs ?? (performance.now() - checkedAtMs < checkedWithinMs ? usualDelayMs : 0)
    if (delayMs === 0 && !isProxied) return
    phase = "leaving"
    await setTimeout(delayMs)
    phase = "closed"
    for (let waitedMs = 0; waitedMs < finishWithinMs; waitedMs += lookEveryMs) {
      if (unfinished === 0) return
      await setTimeout(lookEveryMs)
    }
  }

  return {
    intercepts: (request, response) => {
      if (phase === "closed") {
        // Proxies try another server after a closed connection, but pass a 503 on to the player.
        request.socket.destroy()
        return true
      }
      unfinished++
      // A streamed file already has as many listeners as Node allows without a warning.
      response.setMaxListeners(response.getMaxListeners() + 1).once("close", () => unfinished--)
      const check = healthCheckOf(request)
      if (check === "serving") checkedAtMs = performance.now()
      if (phase === "running") return false
      response.setHeader("connection", "close")
      if (check !== "serving" && check !== "ready") return false
      LimitedServer.refuse(response, 503, `Not ${check}: this server is stopping.`)
      return true
    },
    onClose: Effect.acquireRelease(Effect.sync(() => void (phase = "running")), () => Effect.promise(shutDown))
  }
}
