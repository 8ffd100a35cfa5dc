/** Runs `PageBots` for each tab that this node serves. The tab stores its bots, and takes them along to its next replica. */
import { Deferred, Effect, FiberId } from "effect"
import type { ServedClient } from "../../../services/clients/ServedClient.ts"
import type { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import type { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import type { BotOwner, TabBots } from "../../../services/tab/TabBots.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import * as PageBots from "./PageBots.ts"
import { PageStore, type Store } from "./PageStore.ts"

export const make = Effect.fnUntraced(function*(quotas: AddressQuotas) {
  const run = yield* runner<ClusterConfig | CurrentGame | ServedClient | NodeIdentity>("bots of tabs")
  const own = yield* PageBots.make(quotas)
  const running = new WeakMap<TabBots, Effect.Effect<typeof own>>()

  const runBots = ({ found, save }: BotOwner): TabBots => {
    /** Bots that end with their node give up their seats. */
    let moveMs: number | null = null
    const started = Deferred.unsafeMake<typeof own>(FiberId.none)
    const store: Store = {
      found: { access: null, bots: found },
      save: ({ bots }) => Effect.sync(() => bots && save(bots))
    }
    const fiber = run(Effect.scoped(Effect.gen(function*() {
      const bots = yield* Effect.provideService(PageBots.make(quotas), PageStore, store)
      yield* Effect.addFinalizer(() => Effect.sync(() => moveMs === null || bots.moveOn(moveMs)))
      yield* Deferred.succeed(started, bots)
      return yield* Effect.never
    })))
    const handle: TabBots = {
      stop: (withinMs) => {
        moveMs = withinMs
        fiber.unsafeInterruptAsFork(FiberId.none)
        Deferred.unsafeDone(started, Effect.interrupt)
      }
    }
    running.set(handle, Deferred.await(started))
    return handle
  }

  const add: typeof own.add = (session, level, token) => {
    if (session.bots === undefined) return own.add(session, level)
    const handle = session.bots()
    return handle === undefined
      ? Effect.sync(() => PageBots.refuse(session, "This tab is reconnecting. Try again."))
      : Effect.flatMap(running.get(handle)!, (bots) => bots.add(session, level, token))
  }
  return { add, runBots }
})
