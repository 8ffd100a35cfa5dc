/** Encodes messages and queues them on the links to their peers. */
import { Effect } from "effect"
import { type Conversation, deliveryOf, type MessageOf } from "../../../protocol/Conversation.ts"
import { bodyBytesMax, type Format } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { encodeMessage, withoutRoom } from "../../../protocol/LinkBody.ts"
import type { Tap } from "../../../services/node/Tracing.ts"
import type { Link } from "./Link.ts"

/** Nothing is relayed to a peer whose outbox holds this many bytes. */
const relayBytesMax = 4 * 1024 * 1024

export class LinkSender {
  constructor(
    private readonly links: ReadonlyMap<PeerId, Link>,
    private readonly options: { readonly format: Format; readonly tap?: Tap | null },
    private readonly fork: (effect: Effect.Effect<void>) => void
  ) {}

  send<C extends Conversation>(to: PeerId, conversation: C, message: MessageOf<C>): boolean {
    const link = this.links.get(to)
    if (link === undefined) return false
    const frame = this.frame(conversation, message)
    if (frame !== null) return this.put(link, frame, conversation, message)
    const substitute = withoutRoom(message)
    return substitute !== null && this.send(to, ...substitute)
  }

  broadcast<C extends Conversation>(to: Iterable<PeerId>, conversation: C, message: MessageOf<C>): void {
    let frame: Uint8Array | null = null
    for (const peerId of to) {
      const link = this.links.get(peerId)
      if (link === undefined) continue
      frame ??= this.frame(conversation, message)
      if (frame === null) return
      this.put(link, frame, conversation, message)
    }
  }

  /** Sends over a direct link only. Relayed traffic must not overflow a slow peer's outbox, which would end its link. */
  relay(to: PeerId, message: MessageOf<"relay">): boolean {
    const link = this.links.get(to)
    const takes = link !== undefined && link.via.length === 0 && link.outbox.bytes() < relayBytesMax
    return takes && this.send(to, "relay", message)
  }

  private put(link: Link, frame: Uint8Array, conversation: Conversation, message: object): boolean {
    const isSent = link.send(frame, deliveryOf(conversation))
    if (isSent && conversation !== "beat" && conversation !== "handshake") {
      this.options.tap?.(true, link.peer!.peerId, ++link.numbers.sent, conversation, message)
    }
    return isSent
  }

  /** Encodes a message. Logs an error and returns null if it exceeds the frame size limit, or its room cannot be encoded. */
  private frame<C extends Conversation>(conversation: C, message: MessageOf<C>): Uint8Array | null {
    let frame: Uint8Array
    try {
      frame = encodeMessage(conversation, message, this.options.format)
    } catch (error) {
      if (withoutRoom(message) === null) throw error
      this.fork(Effect.logError("room cannot be encoded", { conversation, error: String(error) }))
      return null
    }
    if (frame.length <= bodyBytesMax) return frame
    this.fork(
      Effect.logError("message too large to send", { conversation, bytes: frame.length, bytesMax: bodyBytesMax })
    )
    return null
  }
}
