/** Requests and replies between a host and its peers, in both directions. */
import { Deferred, Effect, Either } from "effect"
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import {
  type Failed,
  failed,
  type PortMessage,
  type Reply,
  type Request,
  type ResultOf
} from "../../protocol/PortMessage.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { Links } from "../../services/PeerLinks.ts"

const replyWithinMs = 30_000
const bytesMax = bodyBytesMax - 256

interface Pending {
  readonly to: PeerId
  readonly reign: ReignRef
  readonly reply: Deferred.Deferred<Reply>
}

export class Calls {
  private readonly pending = new Map<number, Pending>()

  /** `lastId` must differ between a node's processes, or one could get the replies to another's requests. */
  constructor(private readonly links: Links, private lastId: number) {}

  call<R extends Request>(to: PeerId, reign: ReignRef, request: R): Effect.Effect<ResultOf<R["_tag"]>, Failed> {
    return Effect.gen(this, function*() {
      const [id, answered] = [++this.lastId, yield* Deferred.make<Reply>()]
      const onTimeout = (): Failed => failed("unavailable", `Node ${to} has not answered.`)
      this.pending.set(id, { to, reign, reply: answered })
      const reply = yield* this.send(to, reign, { _tag: "request", id, request }).pipe(
        Effect.zipRight(Deferred.await(answered)),
        Effect.timeoutFail({ duration: replyWithinMs, onTimeout }),
        Effect.ensuring(Effect.sync(() => this.pending.delete(id)))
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

  replied(from: PeerId, id: number, reply: Reply): void {
    const pending = this.pending.get(id)
    if (pending?.to === from) Deferred.unsafeDone(pending.reply, Effect.succeed(reply))
  }

  /** Fails the calls whose replies will not come. */
  abandon(isLost: (call: Pending) => boolean, why: Failed): void {
    for (const [id, call] of this.pending) if (isLost(call)) this.replied(call.to, id, why)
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
