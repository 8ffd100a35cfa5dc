/** Sends `SleepMessage`s, and matches the replies to a host's requests. */
import { Deferred, Effect } from "effect"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { Reply, Request, SleepMessage } from "../../protocol/Sleeper.ts"
import type { Links } from "../../services/PeerLinks.ts"

const replyWithinMs = 10_000

export type Failed = Pick<Extract<Reply, { readonly _tag: "failed" }>, "detail">

export class Calls {
  private readonly waiting = new Map<string, Deferred.Deferred<Reply>>()
  private lastId = 0

  constructor(private readonly links: Links) {}

  send(to: PeerId, reign: ReignRef, message: SleepMessage): Effect.Effect<boolean> {
    return this.links.send(to, "progress", { _tag: "sleep", reign, body: encodeBody(message, "msgpack") })
  }

  call<R extends Request>(
    to: PeerId,
    reign: ReignRef,
    request: R
  ): Effect.Effect<Extract<Reply, Pick<R, "_tag">>, Failed> {
    return Effect.gen(this, function*() {
      const [id, answered] = [++this.lastId, yield* Deferred.make<Reply>()]
      this.waiting.set(`${to} ${id}`, answered)
      const reply = yield* this.send(to, reign, { _tag: "request", id, request }).pipe(
        Effect.zipRight(Deferred.await(answered)),
        Effect.timeoutFail({ duration: replyWithinMs, onTimeout: () => ({ detail: "it did not answer" }) }),
        Effect.ensuring(Effect.sync(() => this.waiting.delete(`${to} ${id}`)))
      )
      if (reply._tag === request._tag) return reply as Extract<Reply, Pick<R, "_tag">>
      return yield* Effect.fail(reply._tag === "failed" ? reply : { detail: "it answered another request" })
    })
  }

  replied(from: PeerId, id: number, reply: Reply): void {
    const answered = this.waiting.get(`${from} ${id}`)
    if (answered !== undefined) Deferred.unsafeDone(answered, Effect.succeed(reply))
  }
}
