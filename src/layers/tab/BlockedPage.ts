/**
 * All of a tab's traffic passes through its page. While that is blocked, for example by `confirm()`, the Worker hears nobody,
 * so it treats the time as a stall: it suspects no peer, orders nothing, and checks on its role afterwards.
 */
import { Effect, Layer } from "effect"
import { Medium } from "../../services/network/Medium.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { PageThread } from "../../services/tab/PageThread.ts"
import { TabLinks } from "./TabLinks.ts"

const askEveryMs = 100

export const layer = Layer.scoped(
  Medium,
  Effect.gen(function*() {
    const [{ stallMs }, links, page, clock] = yield* Effect.all([ClusterConfig, TabLinks, PageThread, Effect.clock])
    const run = yield* runner<never>("the page's echo")
    const answered = yield* Effect.makeLatch(true)
    let [askedAtMs, isAsking] = [-Infinity, false]
    const nowMs = (): number => Monotonic.nowMs(clock)
    const isBlocked = (): boolean => isAsking && nowMs() - askedAtMs >= stallMs
    const ask = Effect.map(page.echo, () => {
      isAsking = false
      answered.unsafeOpen()
    })
    return {
      // The stall detector calls this regularly, so an idle tab needs no timer of its own.
      away: () => {
        if (isBlocked()) return "this tab's page is not responding"
        if (isAsking || nowMs() - askedAtMs < askEveryMs || links.peers().length === 0) return null
        askedAtMs = nowMs()
        isAsking = true
        answered.unsafeClose()
        run(ask)
        return null
      },
      there: Effect.suspend(() => isBlocked() ? answered.await : Effect.void)
    }
  })
)
