/** In-memory message queues, bounded by message count and size, with a quota per peer. */
import { Effect, Layer, Mailbox, Record as Rec } from "effect"
import { type Conversation, conversations, type DeliveryClass } from "../../../protocol/Conversation.ts"
import { bodyBytesMax } from "../../../protocol/Frame.ts"
import {
  type Envelope,
  MessageQueues,
  type Offered,
  type Outbox,
  type Queues
} from "../../../services/MessageQueues.ts"
import { Inbox, type Inboxes } from "./Inbox.ts"

export interface Bounds {
  /** The maximum number of queued messages in one conversation. `messagesPerPeer` is the limit for one peer. */
  readonly messages: number
  readonly messagesPerPeer: number
  /** The maximum queued bytes, as encoded, from one peer in one conversation. */
  readonly bytesPerPeer: number
}

export interface Options {
  readonly inward: Readonly<Record<DeliveryClass, Bounds>>
  readonly outward: {
    /**
     * The maximum bytes queued for one peer.
     * @default 8 MiB
     */
    readonly bytes: number
    /** Extra bytes reserved for control messages, so that bulk traffic cannot crowd them out. */
    readonly controlReserveBytes: number
    /**
     * Hints are dropped when more than this many bytes would leave before them, since they would arrive stale.
     * @default 256 KiB
     */
    readonly hintBytes: number
    readonly frames: number
    readonly controlReserveFrames: number
  }
}

const mebi = 1024 * 1024

export const defaults: Options = {
  inward: {
    control: { messages: 65_536, messagesPerPeer: 16_384, bytesPerPeer: 16 * mebi },
    replication: { messages: 65_536, messagesPerPeer: 16_384, bytesPerPeer: 16 * mebi },
    input: { messages: 8_192, messagesPerPeer: 1_024, bytesPerPeer: 4 * mebi },
    hint: { messages: 2_048, messagesPerPeer: 128, bytesPerPeer: mebi }
  },
  outward: {
    bytes: 8 * mebi,
    controlReserveBytes: bodyBytesMax + mebi,
    hintBytes: mebi / 4,
    frames: 32_768,
    controlReserveFrames: 4_096
  }
}

/** When a queue is full, inputs and hints are dropped. Any other class overflows, which ends the link. */
const whenFull = (delivery: DeliveryClass): Offered =>
  delivery === "input" || delivery === "hint" ? "dropped" : "overflow"

/** One peer's outbox. A single frame always fits into an empty one. */
class Outward implements Outbox {
  private frames: Array<Uint8Array> = []
  private readonly hints = new Set<Uint8Array>()
  private waiting = 0
  private waitingHints = 0
  /** Whether the transport sends hints first. A backlog of other frames must then not silence the heartbeats. */
  private hintsOvertake = false

  constructor(private readonly bounds: Options["outward"]) {}

  offer(frame: Uint8Array, delivery: DeliveryClass): Offered {
    const { bytes, controlReserveBytes, controlReserveFrames, frames, hintBytes } = this.bounds
    const control = delivery === "control"
    const bytesMax = control ? bytes + controlReserveBytes : delivery === "hint" ? hintBytes : bytes
    const framesMax = control ? frames + controlReserveFrames : frames
    const overtakes = delivery === "hint" && this.hintsOvertake
    const framesAhead = overtakes ? this.hints.size : this.frames.length
    const bytesAhead = overtakes ? this.waitingHints : this.waiting
    if (framesAhead > 0 && (bytesAhead + frame.length > bytesMax || framesAhead >= framesMax)) return whenFull(delivery)
    this.frames.push(frame)
    if (delivery === "hint") {
      this.hints.add(frame)
      this.waitingHints += frame.length
    }
    this.waiting += frame.length
    return "accepted"
  }

  takeAll(): ReadonlyArray<Uint8Array> {
    const frames = this.frames
    if (frames.length === 0) return frames
    this.frames = []
    this.hints.clear()
    this.waiting = this.waitingHints = 0
    return frames
  }

  takeHints(): ReadonlyArray<Uint8Array> {
    const { hints } = this
    this.hintsOvertake = true
    if (hints.size === 0) return []
    const taken = Array.from(hints)
    this.frames = this.frames.filter((frame) => !hints.has(frame))
    this.waiting -= this.waitingHints
    this.waitingHints = 0
    hints.clear()
    return taken
  }

  bytes(): number {
    return this.waiting
  }
}

const make = Effect.fnUntraced(function*(options: Options): Effect.fn.Return<Queues> {
  const inward: Inboxes = yield* Effect.all(Rec.map(conversations, ({ delivery }) => {
    const bounds = options.inward[delivery]
    return Effect.map(
      Mailbox.make<Envelope>({ capacity: bounds.messages, strategy: "dropping" }),
      (waiting) => new Inbox(waiting, bounds, whenFull(delivery))
    )
  }))
  const inboxes = Object.values(inward)
  return {
    offer: (conversation, envelope, bytes = 0) => inward[conversation].admit(envelope, bytes),
    take: <C extends Conversation>(conversation: C) =>
      inward[conversation].take as Effect.Effect<ReadonlyArray<Envelope<C>>>,
    drain: <C extends Conversation>(conversation: C) =>
      inward[conversation].drain as Effect.Effect<ReadonlyArray<Envelope<C>>>,
    listen: <C extends Conversation>(conversation: C, handle: (all: ReadonlyArray<Envelope<C>>) => void) =>
      inward[conversation].listen(handle as (all: ReadonlyArray<Envelope>) => void),
    deliver: () => {
      for (const inbox of inboxes) inbox.deliver()
    },
    outbox: () => new Outward(options.outward),
    depths: Effect.sync(() => Rec.map(inward, ({ size }) => size))
  }
})

/** Provides `MessageQueues` with custom bounds. Omitted options come from `defaults`. */
export const layerWith = (options: Partial<Options>): Layer.Layer<MessageQueues> =>
  Layer.effect(MessageQueues, make({ ...defaults, ...options }))

/** Provides `MessageQueues` with the bounds in `defaults`. */
export const layer: Layer.Layer<MessageQueues> = layerWith({})
