/** A Maelstrom node. After `init` it serves the lin-kv workload from a store replicated with Raft. */
import { Chunk, Effect, Either, FiberSet, Mailbox, Scope, Stream } from "effect"
import { LineSplitter, tooLong } from "../../src/protocol/LineSplitter.ts"
import type { KeyValueService } from "../../src/services/consensus/KeyValue.ts"
import * as Answering from "./Answering.ts"
import type { PeerFrame } from "./MaelstromNetwork.ts"
import * as Member from "./Member.ts"
import {
  type Answer,
  type Envelope,
  error,
  type Init,
  lineBytesMax,
  parse,
  peerType,
  type Request,
  requestOf
} from "./Protocol.ts"

/** The limits on requests in flight and on queued frames from other nodes. */
const requestsMax = 1_024
const framesMax = 4_096
/** How long to wait for requests in flight once the input ends. */
const lingerMs = 1_000
/** Messages to other nodes are dropped once this much output is unread. */
const outgoingBytesMax = 8 * 1024 * 1024

/** The node's connection to the workbench. */
export interface Lines<E> {
  readonly input: Stream.Stream<Uint8Array, E>
  /** Writes a line and appends the newline. */
  readonly write: (line: string) => void
  /** The amount of output that has not been read yet. */
  readonly waitingBytes: () => number
}

interface Joined {
  readonly self: string
  readonly store: KeyValueService
}

/** A request's reply address, and the name to reply under. */
interface Asked {
  readonly src: string
  readonly dest: string
  readonly body: { readonly msg_id?: number | undefined }
}

/**
 * Serves until the input ends, and fails only if the input fails. Invalid lines are logged, and get an error reply if
 * their sender is known.
 */
export const run = Effect.fnUntraced(function*<E>(lines: Lines<E>, options: Member.Options) {
  const scope = yield* Effect.scope
  const requests = yield* FiberSet.make<void>()
  const frames = yield* Mailbox.make<PeerFrame>({ capacity: framesMax, strategy: "dropping" })
  let joined: Joined | null = null

  const say = (src: string, dest: string, body: string): void =>
    lines.write(`{"src":${JSON.stringify(src)},"dest":${JSON.stringify(dest)},"body":${body}}`)

  /** A request without a message id expects no reply. */
  const reply = ({ body: { msg_id }, dest, src }: Asked, answer: Answer): Effect.Effect<void> =>
    Effect.sync(() => {
      if (msg_id !== undefined) say(dest, src, JSON.stringify({ ...answer, in_reply_to: msg_id }))
    })

  const join = (asked: Asked, { node_id: self, node_ids }: Init) =>
    Effect.gen(function*() {
      const network = {
        self,
        nodes: [...new Set(node_ids)],
        send: (dest: string, body: string) => {
          if (lines.waitingBytes() > outgoingBytesMax) return false
          say(self, dest, body)
          return true
        },
        take: Effect.map(frames.takeAll, ([all]) => Chunk.toReadonlyArray(all))
      }
      const store = yield* Effect.orDie(Scope.extend(Member.start(network, options), scope))
      joined = { self, store }
      yield* reply(asked, { type: "init_ok" })
    })

  const serve = (asked: Asked, request: Request): Effect.Effect<void> => {
    if (request.type === "init") {
      return joined === null
        ? join(asked, request)
        : reply(asked, error("preconditionFailed", `this node is already initialised as ${joined.self}`))
    }
    if (joined === null) return reply(asked, error("temporarilyUnavailable", "this node is waiting for init"))
    const answer = Answering.answer(joined.store, request)
    return Effect.flatMap(FiberSet.size(requests), (size) =>
      size < requestsMax
        ? FiberSet.run(requests, Effect.flatMap(answer, (answer) => reply(asked, answer)))
        : reply(asked, error("temporarilyUnavailable", "this node has too many requests in flight")))
  }

  const receive = (message: Envelope, bytes: number): Effect.Effect<void> => {
    const { body, dest, src } = message
    if (joined !== null && dest !== joined.self) {
      return Effect.logWarning("message addressed to another node", { src, dest, self: joined.self })
    }
    if (body.type === peerType) {
      const taken = joined !== null && frames.unsafeOffer({ src, frame: body["frame"], bytes })
      return taken ? Effect.void : Effect.logDebug("a node's frame was dropped", { src })
    }
    if (body.in_reply_to !== undefined) return Effect.logDebug("unexpected reply", { src })
    return Either.match(requestOf(body), {
      onLeft: (answer) => reply(message, answer),
      onRight: (request) => serve(message, request)
    })
  }

  const take = (line: Uint8Array | typeof tooLong): Effect.Effect<void> => {
    if (line === tooLong) return Effect.logWarning("line too long", { bytesMax: lineBytesMax })
    return Either.match(parse(line), {
      onLeft: ({ detail, request }) =>
        Effect.zipRight(
          Effect.logWarning("line is not a valid message", { detail }),
          request === null ? Effect.void : reply(request, error("malformedRequest", detail))
        ),
      onRight: (message) => receive(message, line.length)
    })
  }

  const splitter = new LineSplitter(lineBytesMax)
  yield* Stream.runForEach(lines.input, (chunk) => Effect.forEach(splitter.push(chunk), take, { discard: true }))
  const last = splitter.end()
  if (last !== null) yield* take(last)
  yield* Effect.timeoutOption(FiberSet.awaitEmpty(requests), lingerMs)
}, Effect.scoped)
