/** Has an order carried out by the replica that serves this tab's page, which may be the tab itself. */
import { Context, Effect, Exit, type Fiber, Layer, Random, type Scope } from "effect"
import { setBounded } from "../../core/data/BoundedMap.ts"
import { joined } from "../../protocol/Bytes.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { answerBytesMax, AnswerPiece, OrderCall, pieceBytesMax, type RoomOrder } from "../../protocol/RoomOrders.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { runner } from "../../services/node/Supervisor.ts"
import { Calls } from "../network/links/Calls.ts"
import { Tunnels } from "./Tunnels.ts"

export type Result = Effect.Effect<unknown, { readonly detail: string }>

export class RoomOrders extends Context.Tag("hostless/tab/RoomOrders")<RoomOrders, {
  readonly carryOut: (order: RoomOrder) => Result
  /** Lets an engine carry out the orders of this tab and of light clients, until the scope closes. */
  readonly serve: (handle: (order: RoomOrder) => Result) => Effect.Effect<void, never, Scope.Scope>
}>() {}

interface Answer {
  readonly isDone: boolean
  readonly bytes: Uint8Array
}

/** How long an order waits for a replica that answers. */
const patienceMs = 10_000
const askAgainMs = 200
/** The orders of light clients whose answers a replica keeps until they are fetched. */
const pendingMax = 8

const readCall = bodyReader(OrderCall)
const readPiece = bodyReader(AnswerPiece)
const answerOf = (isDone: boolean, text: string): Answer => {
  const bytes = new TextEncoder().encode(text)
  return bytes.length <= answerBytesMax ? { isDone, bytes } : answerOf(false, "The answer is too large to send.")
}
const unanswered = { detail: "This tab is not connected to the game at the moment. Try again." }

/** Null if the engine has stopped first. */
const awaited = (fiber: Fiber.Fiber<Answer>): Effect.Effect<Answer | null> =>
  Effect.map(fiber.await, Exit.getOrElse(() => null))

const make = Effect.gen(function*() {
  const [calls, tunnels, clock] = yield* Effect.all([Calls, Tunnels, Effect.clock])
  const { peerId: self } = yield* NodeIdentity
  const pending = new Map<string, Fiber.Fiber<Answer>>()
  let start: ((order: RoomOrder) => Fiber.Fiber<Answer>) | null = null

  calls.serve("orders", (body, from) => {
    const call = readCall(body)
    if (call === null || start === null) return Effect.succeed(null)
    const name = `${from} ${call.id}`
    const end = call.offset + pieceBytesMax
    const fiber = pending.get(name) ?? (call.offset === 0 ? start(call.order) : null)
    if (fiber === null) return Effect.succeed(null)
    setBounded(pending, name, fiber, pendingMax)
    return Effect.map(awaited(fiber), (answer) => {
      if (answer === null) return null
      const { bytes, isDone } = answer
      if (end >= bytes.length) pending.delete(name)
      return encodeBody({ isDone, totalBytes: bytes.length, bytes: bytes.subarray(call.offset, end) }, "msgpack")
    })
  })

  const fetchFrom = Effect.fnUntraced(function*(to: PeerId, id: number, order: RoomOrder) {
    const pieces: Array<Uint8Array> = []
    for (let offset = 0;; offset += pieceBytesMax) {
      const body = yield* calls.ask(to, "orders", encodeBody({ id, order, offset }, "msgpack"))
      const piece = body && readPiece(body)
      if (piece === null || piece.bytes.length > pieceBytesMax) return null
      pieces.push(piece.bytes)
      if (offset + pieceBytesMax >= piece.totalBytes) return { isDone: piece.isDone, bytes: joined(pieces) }
    }
  })

  return RoomOrders.of({
    carryOut: Effect.fnUntraced(function*(order) {
      const id = yield* Random.nextIntBetween(0, 2 ** 30)
      const endMs = clock.unsafeCurrentTimeMillis() + patienceMs
      for (; clock.unsafeCurrentTimeMillis() < endMs; yield* Effect.sleep(askAgainMs)) {
        const to = tunnels.server() ?? self
        const answer = to !== self ? yield* fetchFrom(to, id, order) : start && (yield* awaited(start(order)))
        if (!answer) continue
        const text = new TextDecoder().decode(answer.bytes)
        if (!answer.isDone) return yield* Effect.fail({ detail: text })
        return yield* Effect.try({
          try: (): unknown => JSON.parse(text),
          catch: () => ({ detail: "Another tab has sent an invalid answer." })
        })
      }
      return yield* Effect.fail(unanswered)
    }),
    serve: Effect.fnUntraced(function*(handle) {
      const run = yield* runner("room orders")
      start = (order) =>
        run(Effect.match(handle(order), {
          onSuccess: (result) => answerOf(true, JSON.stringify(result ?? null)),
          onFailure: ({ detail }) => answerOf(false, detail)
        }))
      yield* Effect.addFinalizer(() =>
        Effect.sync(() => {
          start = null
          pending.clear()
        })
      )
    })
  })
})

export const layer = Layer.effect(RoomOrders, make)
