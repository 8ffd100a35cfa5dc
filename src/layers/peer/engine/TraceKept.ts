/**
 * Implements `Traces` for a real node. Recording costs three numbers per message. All other work happens on request,
 * mostly at the requester.
 */
import { Context, Effect, Layer } from "effect"
import { MessageRing } from "../../../core/diagnosis/trace/MessageRing.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { Count } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { type NodeRecord, type Note, traceKeptMs } from "../../../protocol/Trace.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { MessageTap, Traces } from "../../../services/node/Tracing.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import { Calls } from "../../network/links/Calls.ts"
import { inline } from "../../network/queues/Subscribers.ts"
import * as Narration from "./Narration.ts"

const notesMax = 1_024
const namesMax = 256
const answerWithinMs = 500
/**
 * Rate limit on trace requests from peers, in milliseconds of trace, so that they cannot keep a host busy. `each` is a
 * fixed cost per request.
 */
const requestLimits = { each: 1_000, perSecond: 20_000, atOnce: 6 * traceKeptMs }

const readSpan = bodyReader(Count)
const { timeOrigin } = performance
const nowMs = () => timeOrigin + performance.now()

class Ring extends Context.Tag("hostless/TraceKept/Ring")<Ring, MessageRing>() {}

/** Records messages. Provide it to the links layer. */
export const tap = Layer.syncContext(() => {
  const ring = new MessageRing()
  return Context.make(Ring, ring).pipe(Context.add(MessageTap, (isSent, peer, number, conversation, message) => {
    if (conversation !== "call") ring.add(nowMs(), isSent, peer, number, conversation, message)
  }))
})

/** Provides `Traces`. Requires the engine and `tap`. */
export const layer = Layer.scoped(
  Traces,
  Effect.gen(function*() {
    const [ring, calls, links, { name, peerId }] = yield* Effect.all([Ring, Calls, PeerLinks, NodeIdentity])
    const names = new Map([[peerId, name]])
    const notes: Array<Note> = []
    const startedMs = nowMs()
    yield* links.watch(
      inline((change) => {
        if (change._tag === "up" && names.set(change.peer.peerId, change.peer.name).size > namesMax) {
          names.delete([...names.keys()][1]!)
        }
      })
    )
    yield* Narration.narrate(
      (peer) => names.get(peer) ?? peer.slice(0, 8),
      (note) => notes.push({ ...note, atMs: nowMs() }) > notesMax && notes.shift()
    )

    const record = (lastMs: number): Uint8Array => {
      const toMs = nowMs()
      const fromMs = Math.max(startedMs, toMs - Math.min(lastMs, traceKeptMs))
      const role = notes.findLast((note) => note.role !== undefined && note.atMs < fromMs)
      const since = notes.filter((note) => note.atMs >= fromMs || note === role)
      return encodeBody(
        { peerId, fromMs, toMs, notes: since, ...ring.since(fromMs, names) } satisfies NodeRecord,
        "msgpack"
      )
    }
    const allowance = new TokenBucket(requestLimits.perSecond, requestLimits.atOnce, nowMs())
    calls.serve("trace", (body) =>
      Effect.sync(() => {
        const lastMs = readSpan(body) ?? 0
        return allowance.take(requestLimits.each + lastMs, nowMs()) ? record(lastMs) : null
      }))
    return {
      collect: Effect.fnUntraced(function*(lastMs) {
        const own = record(lastMs)
        const asked = (yield* links.peers).map((peer) =>
          Effect.timeout(
            Effect.flatMap(calls.ask(peer.peerId, "trace", encodeBody(lastMs, "msgpack")), Effect.fromNullable),
            answerWithinMs
          )
        )
        return [own, ...yield* Effect.allSuccesses(asked, { concurrency: "unbounded" })]
      })
    }
  })
).pipe(Layer.provide(Calls.shared))
