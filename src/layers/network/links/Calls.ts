/** Request/response calls over peer links. There are no streams, so nothing is left behind when either side dies. */
import { Context, Effect, Layer, Random } from "effect"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Callee } from "../../../protocol/Shards.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { handleEach } from "../queues/HandleEach.ts"
import { PendingCalls } from "../queues/PendingCalls.ts"
import { inline } from "../queues/Subscribers.ts"

const answerWithinMs = 2_000
const servedAtOnceMax = 1_024

type Answer = Uint8Array | null
/** Called in the order in which the calls arrive. The effects that it returns run concurrently. */
type Handler = (body: Uint8Array, from: PeerId) => Effect.Effect<Answer, unknown>

const inTime = (answer: Effect.Effect<Answer, unknown>) =>
  Effect.orElseSucceed(Effect.timeout(Effect.interruptible(answer), answerWithinMs), () => null)

const make = Effect.gen(function*() {
  const links = yield* PeerLinks
  const run = yield* runner("calls")
  const handlers = new Map<typeof Callee.Type, Handler>()
  const pending = new PendingCalls<Answer>((yield* Random.nextIntBetween(0, 2 ** 21)) * 2 ** 26)
  let served = 0

  yield* handleEach("calls", (yield* MessageQueues).take("call"), ({ from, message }) => {
    if (message._tag === "notice") return links.reject(from, "a notice for a node that is not a tab")
    const { id } = message
    if (message._tag === "answer") return Effect.sync(() => pending.replied(from, id, message.body))
    const reply = (body: Answer) => links.send(from, "call", { _tag: "answer", id, body })
    const handler = handlers.get(message.callee)
    if (handler === undefined || served >= servedAtOnceMax) return reply(null)
    served++
    return Effect.sync(() =>
      run(Effect.flatMap(inTime(handler(message.body, from)), reply)).addObserver(() => served--)
    )
  })
  yield* links.watch(inline((change) => {
    if (change._tag === "down") pending.abandon(({ to }) => to === change.peerId, null)
  }))

  return {
    serve: (callee: typeof Callee.Type, handler: Handler): void => void handlers.set(callee, handler),
    /** Calls a peer. Returns null if the link goes down, the handler fails, or no answer arrives within 2 s. */
    ask: (to: PeerId, callee: typeof Callee.Type, body: Uint8Array): Effect.Effect<Answer> =>
      pending.call({ to }, (id, answer) =>
        Effect.flatMap(
          links.send(to, "call", { _tag: "call", id, callee, body }),
          (isSent) => isSent ? inTime(answer) : Effect.succeed(null)
        ))
  }
})

export class Calls extends Context.Tag("hostless/cluster/Calls")<Calls, Effect.Effect.Success<typeof make>>() {
  static readonly layer = Layer.scoped(Calls, make)
  /** Uses the `Calls` in the context if there is one, because a node's calls can have only one consumer. */
  static readonly shared = Layer.scoped(Calls, Effect.flatMap(Effect.serviceOption(Calls), Effect.orElse(() => make)))
}
