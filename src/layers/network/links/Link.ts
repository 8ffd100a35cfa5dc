/** One connection to a peer: in its handshake, up, or closed. Synchronous; owned by a `LinkMesh`. */
import type { NoiseHandshake, Session } from "../../../core/network/noise/Handshake.ts"
import type { Carriers } from "../../../core/network/RouteFinder.ts"
import { Newcomers } from "../../../core/network/Twins.ts"
import { type DeliveryClass, deliveryOf } from "../../../protocol/Conversation.ts"
import { bodyBytesMax, FrameError, FrameSplitter, strangerBodyBytesMax } from "../../../protocol/Frame.ts"
import type { HandshakeMessage, Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { isOfCluster } from "../../../protocol/Reign.ts"
import type { SlowRules } from "../../../protocol/SlowRules.ts"
import type { Offered, Outbox } from "../../../services/MessageQueues.ts"
import type { DownReason, Peer } from "../../../services/PeerLinks.ts"
import { report } from "../sockets/HandlerErrors.ts"
import type { Ends } from "../sockets/Networks.ts"
import {
  decodeMessage,
  Handshake,
  type Incoming,
  InvalidGauge,
  type Refusal,
  refusalOfHello,
  type Role
} from "./LinkProtocol.ts"
import { SealedLink } from "./SealedLink.ts"

/** The transport's side of a link: it moves frames from the link's outbox to the network. */
export interface Wire {
  /** The remote address, for logs. */
  readonly remote: string
  /** The local and remote IP addresses; null if the transport has none or the link is relayed. */
  readonly ends: Ends | null
  /** The address that the peer announces, if the transport knows it before the handshake, as WebRTC does. */
  readonly announced?: string
  /** How long the handshake may take by the transport's own measurements. Called when the usual time has run out. */
  readonly handshakeMs?: () => number
  /** For a relayed link, the remote address as last reported by the relaying peer; null if unknown. */
  readonly seen?: string | null
  /** Whether the transport is repairing an outage, which loses nothing. The link is then not renewed, or relayed soon. */
  readonly isHealing?: () => boolean
  /** Called when either side refuses the link for a reason that a retry does not change. */
  readonly refused?: (refusal: Refusal) => void
  /** Called when the outbox has frames. Send only what the transport accepts now, and leave the rest in the outbox. */
  readonly wake: () => void
  /** Does at once what `wake` has put off until a later turn of the event loop. */
  readonly flush?: () => void
  /** Flushes pending frames, waiting only briefly, and then closes. */
  readonly end: () => void
  /** Closes immediately. */
  readonly destroy: () => void
}

/** The link's side of a connection, as a transport sees it. */
export interface LinkEnd {
  /** Frames waiting to be sent. Only the wire takes from it. */
  readonly outbox: Outbox
  /** Delivers received bytes. They must be in order, but may be split anywhere. */
  readonly receive: (chunk: Uint8Array) => void
  /** The two halves of `receive`: `enqueue` parses messages, and `deliver` has those of all links handled. */
  readonly batching?: { readonly enqueue: (chunk: Uint8Array) => void; readonly deliver: () => void }
  /** Delivers the body of a `hint` frame that arrived outside the ordered stream. */
  readonly receiveHint: (body: Uint8Array) => void
  /** Reports that the connection has ended. Only the first call has an effect. */
  readonly ended: (reason: "closed" | "reset" | "abandoned", detail: string) => void
}

/** The result of a dial. `peerId` is the peer that answered, if the handshake got that far. */
export type DialOutcome =
  | { readonly _tag: "up"; readonly peerId: PeerId }
  | { readonly _tag: "refused"; readonly peerId: PeerId | null; readonly refusal: Refusal }
  | { readonly _tag: "failed"; readonly detail: string }

/** The callbacks from a link to its mesh. */
export interface LinkOwner {
  readonly judge: (link: Link, other: Introduction, stage: "hello" | "welcome" | "confirm") => Refusal | null
  /** Judges the key that the other end has proved in the Noise handshake. */
  readonly judgeKey: (link: Link) => Refusal | null
  readonly encode: (message: HandshakeMessage) => Uint8Array
  readonly sent: (link: Link, offered: Offered) => boolean
  readonly up: (link: Link, other: Introduction, say: HandshakeMessage | null) => void
  /** The handshake ended in a refusal. `ours` is true if this node refused. */
  readonly refused: (link: Link, refusal: Refusal, ours: boolean) => void
  readonly message: (link: Link, incoming: Incoming, bytes: number) => void
  /** Called after the messages that arrived together. */
  readonly received?: () => void
  readonly invalid: (link: Link, detail: string) => void
  /** The peer has answered a ping. */
  readonly answered: (link: Link, ping: number) => void
  readonly slow: (from: PeerId, notice: SlowRules) => void
  /** The byte stream is corrupt and cannot be parsed any further. */
  readonly broken: (link: Link, detail: string) => void
  readonly over: (link: Link, reason: DownReason, detail: string) => void
}

const firstNumber = ({ nonce }: Introduction): number => parseInt(nonce.slice(0, 7), 16)

export class Link implements LinkEnd {
  phase: "pending" | "up" | "over" = "pending"
  /** Set when the link comes up. */
  peer: Peer | null = null
  /** The value of the mesh's event counter when the link came up. */
  upSerial = 0
  /** When the handshake began, in monotonic nanoseconds. */
  beganAtNanos = 0n
  /** How long an answer may take, judging by the handshake. It is 0 for a fast link. */
  allowanceMs = 0
  bytesIn = 0
  /** Whether the peer has given up this link without leaving. */
  isDropped = false
  /**
   * For traces: the sequence number of the last message in each direction, not counting hints. Both ends start counting
   * from the sender's nonce, so their numbers match.
   */
  readonly numbers = { sent: 0, received: 0 }
  readonly gauge = new InvalidGauge()
  readonly newcomers = new Newcomers()
  readonly handshake: Handshake
  private readonly splitter = new FrameSplitter(strangerBodyBytesMax)
  /** The transport's side. Assigned before the first event. */
  wire!: Wire
  readonly outbox: Outbox
  /** Null in an open cluster. */
  private readonly sealed: SealedLink | null

  /**
   * `expected` is the peer that a dialer hopes to reach, and `serial` is the mesh's event counter when the connection
   * began. `settled` is called once with the result of the handshake. With `noise`, everything on the wire is encrypted.
   */
  constructor(
    private readonly owner: LinkOwner,
    readonly role: Role,
    readonly expected: PeerId | null,
    outbox: Outbox,
    readonly serial: number,
    me: Introduction,
    private settled: ((outcome: DialOutcome) => void) | null,
    /** The peers that relay this link; empty for a direct link. */
    readonly via: Carriers,
    noise?: NoiseHandshake
  ) {
    this.sealed = noise === undefined ? null : new SealedLink(noise, role === "dialer", outbox, {
      stream: (bytes) => {
        this.splitter.feed(bytes, this.body)
        return this.phase !== "over"
      },
      hint: (body) => this.hint(body),
      progressed: () => {
        this.proceed()
        return this.phase !== "over"
      }
    })
    this.outbox = this.sealed?.outbox ?? outbox
    this.numbers.sent = firstNumber(me)
    this.handshake = new Handshake(role, me, (other, stage) => owner.judge(this, other, stage))
  }

  /** The result of the Noise handshake. Null before it has finished, and in an open cluster. */
  get session(): Session | null {
    return this.sealed?.session ?? null
  }

  /** Sends this side's next step before the introductions. A dialer introduces itself only to an admitted key. */
  proceed(): void {
    if (this.sealed !== null && this.session === null) return this.wire.wake()
    const refusal = this.owner.judgeKey(this)
    if (refusal !== null) this.owner.refused(this, refusal, true)
    else if (this.role === "dialer") this.say(this.handshake.hello())
  }

  /** Queues a frame for the wire, and reports to the owner whether the outbox accepted it. */
  send(frame: Uint8Array, delivery: DeliveryClass): boolean {
    const offered = this.outbox.offer(frame, delivery)
    if (offered === "accepted") this.wire.wake()
    return this.owner.sent(this, offered)
  }

  say(message: HandshakeMessage): void {
    this.send(this.owner.encode(message), "control")
  }

  settle(outcome: DialOutcome): void {
    const settled = this.settled
    this.settled = null
    settled?.(outcome)
  }

  /** Marks the link as up. The peer is known and both directions work, so full-size frames are now accepted. */
  confirm(peer: Peer, serial: number): void {
    this.phase = "up"
    this.peer = peer
    this.numbers.received = firstNumber(this.handshake.other!)
    this.upSerial = serial
    this.splitter.allow(bodyBytesMax)
  }

  readonly batching: NonNullable<LinkEnd["batching"]> = {
    enqueue: (chunk) => this.enqueue(chunk),
    deliver: () => this.owner.received?.()
  }

  receive(chunk: Uint8Array): void {
    if (this.phase === "over") return
    this.enqueue(chunk)
    this.owner.received?.()
  }

  private enqueue(chunk: Uint8Array): void {
    if (this.phase === "over") return
    this.bytesIn += chunk.length
    try {
      if (this.sealed === null) this.splitter.feed(chunk, this.body)
      else this.sealed.receive(chunk)
    } catch (error) {
      const { message } = error instanceof FrameError ? error : report(error)
      this.owner.broken(this, message)
    }
  }

  receiveHint(body: Uint8Array): void {
    if (this.sealed === null) this.hint(body)
    else this.sealed.receiveHint(body)
  }

  /** A hint can overtake the handshake, so it is dropped until the link is up. */
  private hint(body: Uint8Array): void {
    if (this.phase !== "up") return
    let incoming: Incoming | string
    try {
      incoming = decodeMessage(body)
    } catch (error) {
      if (!(error instanceof FrameError)) throw error
      incoming = error.message
    }
    if (typeof incoming === "string") this.owner.invalid(this, incoming)
    else if (deliveryOf(incoming.conversation) === "hint") this.owner.message(this, incoming, body.length)
    else this.owner.invalid(this, `unexpected ${incoming.conversation} message outside the stream`)
  }

  ended(reason: "closed" | "reset" | "abandoned", detail: string): void {
    if (this.phase !== "over") this.owner.over(this, reason, detail)
  }

  private readonly body = (body: Uint8Array): boolean => {
    const incoming = decodeMessage(body)
    const refusal = typeof incoming === "string" && this.phase === "pending" ? refusalOfHello(body) : null
    if (refusal !== null) this.owner.refused(this, refusal, true)
    else if (typeof incoming === "string") this.owner.invalid(this, incoming)
    else if (incoming.conversation === "handshake") this.shake(incoming.message)
    else if (this.phase === "up") {
      if (isOfCluster(incoming.message)) this.owner.message(this, incoming, body.length)
    } else {
      this.owner.refused(
        this,
        { reason: "invalid", detail: `${incoming.conversation} before the handshake` },
        true
      )
    }
    return (this.phase as string) !== "over"
  }

  private shake(message: HandshakeMessage): void {
    if (this.phase === "up" && message._tag === "here") {
      return message.slow && this.owner.slow(this.peer!.peerId, message.slow)
    }
    if (this.phase === "up" && message._tag === "ping") return this.say({ _tag: "pong", number: message.number })
    if (this.phase === "up" && message._tag === "pong") return this.owner.answered(this, message.number)
    if (this.phase === "up" && message._tag !== "goodbye" && message._tag !== "refused") {
      return this.owner.invalid(this, `${message._tag} on an established link`)
    }
    const step = this.handshake.receive(message)
    switch (step._tag) {
      case "go-on":
        return this.say(step.say)
      case "up":
        return this.owner.up(this, step.other, step.say)
      case "refuse":
      case "refused":
        return this.owner.refused(this, step.refusal, step._tag === "refuse")
      case "goodbye":
        this.isDropped = step.reason !== "left"
        return this.owner.over(this, this.isDropped ? "closed" : "left", `goodbye: ${step.reason}`)
    }
  }
}
