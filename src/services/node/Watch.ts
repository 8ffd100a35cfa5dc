/** A low-latency alternative to streams, used for the notifications that a failover waits for. */
import type { Effect, Scope } from "effect"

/** Runs the observer on every change, in order, until the scope closes. The subscription is active on return. */
export type Watch<A> = (observer: (change: A) => Effect.Effect<unknown>) => Effect.Effect<void, never, Scope.Scope>
