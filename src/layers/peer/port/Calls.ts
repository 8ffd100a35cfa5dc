/** Requests and replies between a host and its peers, in both directions. */
import { Effect, Either } from "effect"
import { bodyBytesMax, encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import {
  type Failed,
  failed,
  type PortMessage,
  type Reply,
  type Request,
  type ResultOf
} from "../../../protocol/PortMessage.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { Links } from "../../../services/PeerLinks.ts"
import { PendingCalls } from "../../network/queues/PendingCalls.ts"

const replyWithinMs = 30_000
const bytesMax = bodyBytesMax - 256

export class Calls {
  readonly pending: PendingCalls<Reply, { readonly to: PeerId; readonly reign: ReignRef }>

  /** `lastId` must differ between a node's processes, or one could get the replies to another's requests. */
  constructor(private readonly links: Links, lastId: number) {
    this.pending = new PendingCalls(lastId)
  }

  call<R extends Request>(to: PeerId, reign: ReignRef, request: R): Effect.Effect<ResultOf<R["_tag"]>, Failed> {
    return Effect.gen(this, function*() {
      const onTimeout = (): Failed => failed("unavailable", `Node ${to} has not answered.`)
      const reply = yield* this.pending.call(
        { to, reign },
        (id, reply) =>
          this.send(to, reign, { _tag: "request", id, request }).pipe(
            Effect.zipRight(reply),
            Effect.timeoutFail({ duration: replyWithinMs, onTimeout })
          )
      )
      if (reply._tag === "failed") return yield* Effect.fail(reply)
      return reply._tag === request._tag ? reply.result as ResultOf<R["_tag"]> : yield* Effect.fail(onTimeout())
    })
  }

  /** Sends the reply, or else the reason why there is none. */
  answer(to: PeerId, reign: ReignRef, id: number, reply: Effect.Effect<Reply, Failed>): Effect.Effect<void> {
    const send = (reply: Reply) => this.send(to, reign, { _tag: "reply", id, reply })
    return reply.pipe(Effect.flatMap(send), Effect.catchAll(send), Effect.orElse(() => Effect.void))
  }

  private send(to: PeerId, reign: ReignRef, message: PortMessage): Effect.Effect<void, Failed> {
    const body = Either.getOrNull(Either.try(() => encodeBody(message, "msgpack")))
    if (body === null || body.length > bytesMax) {
      return Effect.fail(failed("invalid", `The ${message._tag} is larger than 4 MB, or is not plain data.`))
    }
    return Effect.flatMap(
      this.links.send(to, "progress", { _tag: "backend", reign, body }),
      (isSent) => isSent ? Effect.void : Effect.fail(failed("unavailable", `There is no link to node ${to}.`))
    )
  }
}
