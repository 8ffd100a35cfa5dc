/**
 * The bounded queues between the links and the message handlers: one inbound queue per conversation (sub-protocol) and
 * one outbound queue per peer. Game code never touches a socket.
 */
import { Context, type Effect } from "effect"
import type { Conversation, DeliveryClass, MessageOf } from "../protocol/Conversation.ts"
import type { PeerId } from "../protocol/Ids.ts"

/** A validated message and the peer that sent it. */
export interface Envelope<C extends Conversation = Conversation> {
  readonly from: PeerId
  readonly message: MessageOf<C>
}

/**
 * The result of an offer. On `overflow` the peer must be disconnected, because the message's class forbids dropping it.
 */
export type Offered = "accepted" | "dropped" | "overflow"

/** The frames queued for one peer. It belongs to that peer's link and must not be shared between fibers. */
export interface Outbox {
  /** Queues a frame. A full outbox drops `hint` and `input` frames and returns `overflow` for all others. */
  readonly offer: (frame: Uint8Array, delivery: DeliveryClass) => Offered
  /** Removes and returns all queued frames, in order. */
  readonly takeAll: () => ReadonlyArray<Uint8Array>
  /** Removes and returns only the `hint` frames, in order, for transports that can send them ahead of the rest. */
  readonly takeHints: () => ReadonlyArray<Uint8Array>
  readonly bytes: () => number
}

export interface Queues {
  /**
   * Queues a message from a link without blocking. `bytes`, its size on the wire, counts against the sender's limit.
   */
  readonly offer: <C extends Conversation>(conversation: C, envelope: Envelope<C>, bytes?: number) => Offered
  /**
   * Waits for at least one message and returns all that are queued, in arrival order. One consumer per conversation.
   */
  readonly take: <C extends Conversation>(conversation: C) => Effect.Effect<ReadonlyArray<Envelope<C>>>
  /**
   * Like `take`, but does not wait. The consumer uses it to process a link's last messages before it handles the link's
   * closing.
   */
  readonly drain: <C extends Conversation>(conversation: C) => Effect.Effect<ReadonlyArray<Envelope<C>>>
  /**
   * Becomes the conversation's consumer until it is interrupted. `handle` runs inside `deliver`, with all messages that
   * arrived together, because waking a fiber would cost more than its work. The effect dies if `handle` throws.
   */
  readonly listen: <C extends Conversation>(
    conversation: C,
    handle: (all: ReadonlyArray<Envelope<C>>) => void
  ) => Effect.Effect<never>
  /** Passes the queued messages to the listeners. The links call it after they have offered all that they have read. */
  readonly deliver: () => void
  /** Creates an outbox for a link. */
  readonly outbox: () => Outbox
  /** The number of queued messages per conversation. */
  readonly depths: Effect.Effect<Readonly<Record<Conversation, number>>>
}

export class MessageQueues extends Context.Tag("hostless/MessageQueues")<MessageQueues, Queues>() {}
