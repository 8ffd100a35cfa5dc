/**
 * The event relay's protocol: one JSON text per line, ended by a line feed, or one per message over WebSocket.
 *
 * A client that does not start with a hello is a *plain* client. Its lines are forwarded unchanged to all other clients
 * on the default channel, and it receives only what others send. A line is refused only if it exceeds `lineBytesMax` or
 * is not UTF-8. Blank lines are not forwarded, so a client that only listens can use them as keepalives.
 *
 * A client that starts with a hello is a *member* of its channel. It also learns who the other clients are, and the
 * sender and time of each event.
 */
import { Either, Schema } from "effect"
import { Count, isReadable, Name, printableText } from "./Ids.ts"
import { decoder } from "./Validation.ts"

export const defaultChannel = "default"

/** The maximum length of a line in bytes, excluding the line ending. */
export const lineBytesMax = 16 * 1024
/** The maximum length of a line from the relay. Only histories get this long. */
export const relayLineBytesMax = 256 * 1024
/** The maximum number of events in a history. `historyBytesMax` limits their total size. */
export const historyEventsMax = 128
export const historyBytesMax = 64 * 1024
/** The maximum number of event kinds per sender. */
export const kindsMax = 16

/** A client's id: a UUID that the relay generates for each connection. */
export const ClientId = Schema.String.pipe(
  Schema.pattern(/^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/),
  Schema.brand("hostless/EventRelayClientId")
)
export type ClientId = typeof ClientId.Type

/** An event's kind: 1 to 32 printable characters. A newer event supersedes older ones of the same kind. */
export const Kind = printableText(32)

/** The relay's clock, in milliseconds since 1970. It never goes back while the relay runs. */
const At = Schema.Finite

// ------------------------------------------------------------------ from clients

/** A member's first line. With `heartbeat`, the relay pings the member and disconnects it if it does not respond. */
export const Hello = Schema.Struct({
  hello: Schema.Struct({
    name: Name,
    channel: Schema.optional(Name),
    heartbeat: Schema.optional(Schema.Boolean)
  })
})

/**
 * An event for all other clients on the channel. With a `kind` it can be superseded; without one it is always
 * delivered.
 */
export const Send = Schema.Struct({ send: Schema.Unknown, kind: Schema.optional(Kind) })

/** Asks for the channel's last events. */
export const AskHistory = Schema.Struct({ history: Schema.Int.pipe(Schema.between(1, historyEventsMax)) })

/** The member leaves. */
export const ClientBye = Schema.Struct({ bye: Schema.Literal(true) })

/** Requests a pong with the same number. Either side may send it. */
export const Ping = Schema.Struct({ ping: Schema.Finite })

/** Answers a ping. Pongs from the relay include its clock. */
export const Pong = Schema.Struct({ pong: Schema.Finite, at: Schema.optional(At) })

const fromMember = {
  send: decoder(Send.pipe(Schema.filter(({ kind = "" }) => isReadable(kind)))),
  history: decoder(AskHistory),
  bye: decoder(ClientBye),
  ping: decoder(Ping),
  pong: decoder(Pong)
}

type Decoded<D extends Readonly<Record<string, (value: unknown) => Either.Either<unknown, unknown>>>> = {
  [K in keyof D]: Either.Either.Right<ReturnType<D[K]>>
}[keyof D]

export type FromMember = Decoded<typeof fromMember>

// ------------------------------------------------------------------ from the relay

/** A client as others see it. Plain clients have no name. */
export const Member = Schema.Struct({ id: ClientId, name: Schema.NullOr(Name) })
export type Member = typeof Member.Type

/** Why a connection was closed or a line was refused. */
export const Reason = Schema.Literal(
  "too long",
  "no text",
  "not understood",
  "too many refused lines",
  "too many kinds",
  "channel full",
  "too many channels",
  "too many connections",
  "too many silent connections",
  "slow",
  "silent",
  "http",
  "closing",
  "closed",
  "reset"
)
export type Reason = typeof Reason.Type

/** Answers a hello. `perSecond` is the rate limit, as in `Rate`. */
export const Welcome = Schema.Struct({
  welcome: Schema.Struct({
    id: ClientId,
    channel: Name,
    members: Schema.Array(Member),
    perSecond: Schema.Finite
  }),
  at: At
})

export const Join = Schema.Struct({ join: Member, at: At })
/** A member left with a `bye`. */
export const Leave = Schema.Struct({ leave: Member, at: At })
/** A client disconnected without a `bye`. */
export const Gone = Schema.Struct({ gone: Member, reason: Reason, at: At })

/** An event from another client. `seq` numbers the channel's events, so gaps reveal skipped ones. */
export const Event = Schema.Struct({
  event: Schema.Unknown,
  from: ClientId,
  seq: Count,
  at: At,
  kind: Schema.optional(Kind)
})

/** A line from a plain client that is not JSON. */
export const Text = Schema.Struct({ text: Schema.String, from: ClientId, seq: Count, at: At })

/** The channel's most recent events, oldest first. */
export const History = Schema.Struct({ history: Schema.Array(Schema.Union(Event, Text)), at: At })

/** The current rate limit per event kind. Above it, only the latest event is forwarded. */
export const Rate = Schema.Struct({ rate: Schema.Struct({ perSecond: Schema.Finite }), at: At })

/** A line was refused. */
export const Refused = Schema.Struct({ error: Schema.Struct({ reason: Reason, detail: Schema.String }) })

/** The relay's last line to a client. */
export const RelayBye = Schema.Struct({ bye: Schema.Struct({ reason: Reason, detail: Schema.String }) })

const fromRelay = {
  event: decoder(Event),
  text: decoder(Text),
  welcome: decoder(Welcome),
  join: decoder(Join),
  leave: decoder(Leave),
  gone: decoder(Gone),
  history: decoder(History),
  rate: decoder(Rate),
  error: decoder(Refused),
  bye: decoder(RelayBye),
  ping: decoder(Ping),
  pong: decoder(Pong)
}

export type FromRelay = Decoded<typeof fromRelay>

/** Parses a line, or returns undefined if it is not JSON. */
export const parse = (line: string): unknown => {
  try {
    return JSON.parse(line) as unknown
  } catch {
    return undefined
  }
}

/** Whether a first line is meant as a hello. A plain client's `{"hello":"world"}` is not. */
export const isHello = (value: unknown): boolean =>
  typeof value === "object" && value !== null && !Array.isArray(value) && "hello" in value
  && typeof value.hello === "object" && value.hello !== null

const helloOf = decoder(Hello.pipe(Schema.filter(({ hello: { channel = "", name } }) => isReadable(name + channel))))

/** Decodes a hello, or returns null if it is invalid. */
export const decodeHello = (value: unknown): typeof Hello.Type | null => Either.getOrNull(helloOf(value))

/**
 * Decodes a message with the decoder of its first known key. Returns null if there is none or the message is invalid.
 */
const decodeWith = <A>(
  decoders: Readonly<Record<string, (value: unknown) => Either.Either<A, unknown>>>,
  value: unknown
): A | null => {
  if (typeof value !== "object" || value === null) return null
  for (const name in decoders) {
    if (Object.hasOwn(value, name)) return Either.getOrNull(decoders[name]!(value))
  }
  return null
}

export const decodeFromMember = (value: unknown): FromMember | null => decodeWith<FromMember>(fromMember, value)

export const decodeFromRelay = (value: unknown): FromRelay | null => decodeWith<FromRelay>(fromRelay, value)
