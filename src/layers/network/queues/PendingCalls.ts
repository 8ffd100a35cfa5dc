/** The table behind request and reply over links: it numbers a node's requests, and matches each reply to its caller. */
import { Deferred, Effect, FiberId } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"

/** `Call` is what the caller wants to remember about a request, in order to `abandon` it. */
export class PendingCalls<Reply, Call extends { readonly to: PeerId } = { readonly to: PeerId }> {
  private readonly pending = new Map<number, { readonly call: Call; readonly reply: Deferred.Deferred<Reply> }>()

  /** Ids continue after `lastId`. A random start keeps a late reply to the node's previous process from matching a call. */
  constructor(private lastId: number) {}

  /**
   * Registers a call for as long as `exchange` runs. That must send the request with the given id, and limit how long it
   * waits for `reply`.
   */
  call<A, E>(
    call: Call,
    exchange: (id: number, reply: Effect.Effect<Reply>) => Effect.Effect<A, E>
  ): Effect.Effect<A, E> {
    return Effect.suspend(() => {
      const id = ++this.lastId
      const reply = Deferred.unsafeMake<Reply>(FiberId.none)
      this.pending.set(id, { call, reply })
      return Effect.ensuring(exchange(id, Deferred.await(reply)), Effect.sync(() => this.pending.delete(id)))
    })
  }

  /** Ignores a reply that is late, or that comes from another peer than the one that was called. */
  replied(from: PeerId, id: number, reply: Reply): void {
    const pending = this.pending.get(id)
    if (pending?.call.to === from) Deferred.unsafeDone(pending.reply, Effect.succeed(reply))
  }

  /** Completes the calls whose replies will not come, with `substitute` as their reply. */
  abandon(isLost: (call: Call) => boolean, substitute: Reply): void {
    for (const [id, { call }] of this.pending) if (isLost(call)) this.replied(call.to, id, substitute)
  }
}
