/** Sends `SleepMessage`s, and matches the replies to a host's requests. */
import { Effect } from "effect"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { Reply, Request, SleepMessage } from "../../../protocol/Sleeper.ts"
import type { Links } from "../../../services/PeerLinks.ts"
import { PendingCalls } from "../../network/queues/PendingCalls.ts"

const replyWithinMs = 10_000

export type Failed = Pick<Extract<Reply, { readonly _tag: "failed" }>, "detail">

export class Calls {
  readonly pending = new PendingCalls<Reply>(0)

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
      const reply = yield* this.pending.call(
        { to },
        (id, reply) =>
          this.send(to, reign, { _tag: "request", id, request }).pipe(
            Effect.zipRight(reply),
            Effect.timeoutFail({ duration: replyWithinMs, onTimeout: () => ({ detail: "it did not answer" }) })
          )
      )
      if (reply._tag === request._tag) return reply as Extract<Reply, Pick<R, "_tag">>
      return yield* Effect.fail(reply._tag === "failed" ? reply : { detail: "it answered another request" })
    })
  }
}
