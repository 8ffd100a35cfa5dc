/**
 * The transport-independent link protocol, as synchronous code: message decoding, the handshake, and the limit on
 * invalid messages.
 */
import { Either, ParseResult, Record as Rec, Schema } from "effect"
import { isRelated } from "../../../core/host/RulesId.ts"
import { mayBeTwins } from "../../../core/network/Twins.ts"
import { type Conversation, conversations, isConversation, type MessageOf } from "../../../protocol/Conversation.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import { FrameError } from "../../../protocol/Frame.ts"
import {
  type HandshakeMessage,
  type Introduction,
  pad,
  type RefusalReason,
  type Refused
} from "../../../protocol/Handshake.ts"
import { countMax, readable } from "../../../protocol/Ids.ts"
import { decodeLinkBody } from "../../../protocol/LinkBody.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { decoder } from "../../../protocol/Validation.ts"

/** The time allowed for connecting and completing the handshake, in milliseconds. */
export const handshakeTimeoutMs = 2_000

/** A received message and the conversation it belongs to. */
export type Incoming = { readonly [C in Conversation]: { readonly conversation: C; readonly message: MessageOf<C> } }[
  Conversation
]

const decoders = Rec.map(conversations, ({ schema }) => decoder(schema as Schema.Schema<unknown, unknown>))

/**
 * Decodes a frame body with its conversation's schema. Returns the message, or a string saying why it is invalid.
 *
 * Throws `FrameError` if the body cannot be parsed, or if an invalid message holds a number above `countMax`. An honest
 * peer may send an invalid message, but never such a number.
 */
export const decodeMessage = (body: Uint8Array): Incoming | string => {
  const frame = decodeLinkBody(body)
  const incoming = messageOf(frame)
  if (typeof incoming === "string" && isBeyondCounts(frame)) throw new FrameError(`number out of range: ${incoming}`)
  return incoming
}

const isBeyondCounts = (value: unknown): boolean =>
  typeof value === "number"
    ? Math.abs(value) > countMax
    : typeof value === "object" && value !== null && !(value instanceof Uint8Array)
      && Object.values(value).some(isBeyondCounts)

/** Like `decodeMessage`, for a frame that is already parsed. */
export const messageOf = (frame: unknown): Incoming | string => {
  if (!Array.isArray(frame) || frame.length !== 2) return "not a pair of conversation and message"
  const conversation: unknown = frame[0]
  if (!isConversation(conversation)) return "unknown conversation"
  const message = decoders[conversation](frame[1])
  return Either.isRight(message)
    ? { conversation, message: message.right } as Incoming
    : `${conversation}: ${brief(message.left)}`
}

const brief = (error: ParseResult.ParseError): string =>
  ParseResult.ArrayFormatter.formatErrorSync(error)
    .slice(0, 3)
    .map((issue) => `${issue.path.join(".")}: ${issue.message.slice(0, 120)}`)
    .join("; ")

/** The reason a link was refused. */
export type Refusal = Omit<typeof Refused.Type, "_tag">

/** The part of a `hello` that is the same in every protocol version. */
const readAnyHello = bodyReader(
  Schema.Tuple(
    Schema.Literal("handshake"),
    Schema.TaggedStruct("hello", { me: Schema.Struct({ version: Schema.NonNegativeInt }) })
  )
)

/** Nodes of other protocol versions parse this text (see `otherProtocolOf`), so it must never change. */
const versionsDiffer = (ours: number, theirs: number): Refusal => ({
  reason: "version",
  detail: `protocol version ${ours} here, ${theirs} there`
})

/** The refusal for an undecodable message that is the `hello` of another protocol version, or null. */
export const refusalOfHello = (body: Uint8Array): Refusal | null => {
  const version = readAnyHello(body)?.[1].me.version ?? protocolVersion
  return version === protocolVersion ? null : versionsDiffer(protocolVersion, version)
}

/** The other side's protocol version, if that is the reason for a refusal. `ours` is true if this node refused. */
export const otherProtocolOf = ({ detail, reason }: Refusal, ours: boolean): number | null => {
  const versions = reason === "version" ? /^protocol version (\d{1,9}) here, (\d{1,9}) there$/.exec(detail) : null
  return versions && Number(versions[ours ? 2 : 1])
}

const onOff = (is: boolean): string => is ? "on" : "off"

const differ = (reason: RefusalReason, what: string, ours: unknown, theirs: unknown): Refusal => ({
  reason,
  detail: `${what} ${ours} here, ${theirs} there`
})

/** Nodes that do not name their rules, such as runners, need the same version and schemas. */
const compareRules = (me: Introduction, other: Introduction): Refusal | null => {
  if (me.rules !== undefined && other.rules !== undefined && isRelated(me.rules, other.rules)) return null
  if (other.gameVersion !== me.gameVersion) {
    return differ("game", `version of ${me.game}`, me.gameVersion, other.gameVersion)
  }
  if (other.gameShape !== me.gameShape) {
    const detail =
      `both nodes run ${me.game} version ${me.gameVersion}, but their schemas differ: give the changed game a new version`
    return { reason: "game", detail }
  }
  if (me.fingerprint !== undefined && (other.fingerprint ?? me.fingerprint) !== me.fingerprint) {
    return { reason: "game", detail: `both pages run ${me.game} version ${me.gameVersion}, but their rules differ` }
  }
  return null
}

/** Checks that two nodes are compatible, judging by their introductions. Returns null if they are. */
export const compareIntroductions = (me: Introduction, other: Introduction): Refusal | null => {
  if (other.version !== me.version) return versionsDiffer(me.version, other.version)
  if (other.cluster !== me.cluster) return differ("cluster", "cluster", me.cluster, other.cluster)
  if (other.game !== me.game) return differ("game", "game", me.game, other.game)
  const ofRules = compareRules(me, other)
  if (ofRules !== null) return ofRules
  if (other.accounts !== me.accounts) {
    return differ("settings", "onAuth of --server", onOff(me.accounts === true), onOff(other.accounts === true))
  }
  if (other.quorum !== me.quorum) return differ("settings", "quorum", onOff(me.quorum), onOff(other.quorum))
  if (other.election !== me.election) return differ("settings", "election by", me.election, other.election)
  if (other.peerId === me.peerId && !mayBeTwins(me, other)) {
    return { reason: "self", detail: "the peer has this node's own id" }
  }
  return null
}

export type Role = "dialer" | "acceptor"

/** The handshake message at which an introduction is checked. */
export type Stage = "hello" | "welcome" | "confirm"

/** The next step after a handshake message. `say` is the reply to send. */
export type Step =
  | { readonly _tag: "go-on"; readonly say: HandshakeMessage }
  | { readonly _tag: "up"; readonly say: HandshakeMessage | null; readonly other: Introduction }
  | { readonly _tag: "refuse" | "refused"; readonly refusal: Refusal }
  | { readonly _tag: "goodbye"; readonly reason: string }

/**
 * The handshake of one connection. The link is up for the dialer when `welcome` echoes its nonce, and for the acceptor
 * when `confirm` does; each side has then seen both directions work.
 *
 * `judge` adds the checks that need the link table. The acceptor calls it at `hello` and `confirm`, and the dialer at
 * `welcome`.
 */
export class Handshake {
  private awaited: Stage | "none"
  /** The peer's introduction, once it has arrived. */
  other: Introduction | null = null
  /** The introduction of a peer that is not compatible. */
  stranger: Introduction | null = null

  constructor(
    readonly role: Role,
    readonly me: Introduction,
    private readonly judge: (other: Introduction, stage: Stage) => Refusal | null
  ) {
    this.awaited = role === "dialer" ? "welcome" : "hello"
  }

  hello(): HandshakeMessage {
    return { _tag: "hello", me: this.me, pad }
  }

  receive(message: HandshakeMessage): Step {
    switch (message._tag) {
      case "refused":
        return { _tag: "refused", refusal: { reason: message.reason, detail: readable(message.detail) } }
      case "here":
      case "ping":
      case "pong":
        return refuse("invalid", `unexpected ${message._tag}`)
      case "goodbye":
        return { _tag: "goodbye", reason: readable(message.reason) }
      case "hello": {
        const refusal = this.introduce(message.me, "hello")
        if (refusal !== null) return { _tag: "refuse", refusal }
        this.awaited = "confirm"
        return { _tag: "go-on", say: { _tag: "welcome", me: this.me, nonce: message.me.nonce, pad } }
      }
      case "welcome": {
        if (message.nonce !== this.me.nonce) return refuse("invalid", "wrong nonce in welcome")
        const refusal = this.introduce(message.me, "welcome")
        if (refusal !== null) return { _tag: "refuse", refusal }
        this.awaited = "none"
        return { _tag: "up", say: { _tag: "confirm", nonce: message.me.nonce }, other: message.me }
      }
      case "confirm": {
        if (this.awaited !== "confirm" || this.other === null) return refuse("invalid", "unexpected confirm")
        if (message.nonce !== this.me.nonce) return refuse("invalid", "wrong nonce in confirm")
        const refusal = this.judge(this.other, "confirm")
        if (refusal !== null) return { _tag: "refuse", refusal }
        this.awaited = "none"
        return { _tag: "up", say: null, other: this.other }
      }
    }
  }

  private introduce(other: Introduction, stage: "hello" | "welcome"): Refusal | null {
    if (this.awaited !== stage) return { reason: "invalid", detail: `unexpected ${stage}` }
    const foreign = compareIntroductions(this.me, other)
    if (foreign !== null) {
      this.stranger = other
      return foreign
    }
    const refusal = this.judge(other, stage)
    // Keep it even on refusal: a dialer that is already linked to this peer must learn that the address belongs to it.
    this.other = other
    return refusal
  }
}

const refuse = (reason: RefusalReason, detail: string): Step => ({ _tag: "refuse", refusal: { reason, detail } })

/** A peer that sends more than `invalidMax` invalid messages within `invalidWindowMs` is disconnected. */
export const invalidMax = 32
export const invalidWindowMs = 10_000

/** Counts a peer's invalid messages in a sliding window, so that occasional errors are tolerated. */
export class InvalidGauge {
  private readonly times: Array<bigint> = []

  /** Records an invalid message at `nowNanos` (monotonic). Returns true if the limit is exceeded. */
  count(nowNanos: bigint): boolean {
    this.times.push(nowNanos)
    if (this.times.length <= invalidMax) return false
    const first = this.times.shift()!
    return nowNanos - first <= BigInt(invalidWindowMs) * 1_000_000n
  }
}
