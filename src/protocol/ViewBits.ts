/**
 * The compact body format for views, which are the most frequent message. The format byte is followed by LEB128
 * varints: the subscription, the ack of the client's own seat, the epoch, the view's number, and the distance back to
 * its base view (0 for a full view). The rest is written by `core/data/codec`.
 *
 * If the client's own part of the view has changed (see `OwnView`), the body starts with another format byte, the
 * length of that part and its bits.
 */
import { decoded } from "./described/Description.ts"
import { anyWelcome, countMax, nodeMessage, protocolVersion } from "./ForClients.inlined.ts"
import { decodeBody, formatOwnView, formatView, withNumber } from "./Frame.ts"
import type { InputNumber, SeatId } from "./Ids.ts"
import type { NodeMessage } from "./Session.ts"

/**
 * A seat's last applied input and the running hash of its applied inputs. It is null for a spectator, and `same` if
 * unchanged since the previous view. Encoded as 0 for `same`, 1 for null, and otherwise as seat + 1, input number and
 * hash.
 */
export type Ack = "same" | null | { readonly seat: SeatId; readonly at: readonly [InputNumber, number] }

export interface ViewBits {
  readonly _tag: "view"
  readonly subscription: number
  readonly ack: Ack
  readonly epoch: number
  readonly number: number
  /** The number of the view that `bits` is a delta against, or null for a full view. */
  readonly base: number | null
  readonly bits: Uint8Array
  /** The client's own part, as a delta against that of the base. Missing if it is unchanged, or null in a full view. */
  readonly own?: Uint8Array
}

/** Whether a body is a packed view, as opposed to MessagePack. */
export const isPackedView = (body: Uint8Array): boolean => body[0] === formatView || body[0] === formatOwnView

/** A delta's base must be one of this many most recent views, except with `prediction`. */
export const basesMax = 64

/**
 * The maximum interval between views for a client that extrapolates, in milliseconds, even if its predictions are
 * correct.
 */
export const heartbeatMs = 100

/** A scratch buffer for the start of a body, used only within one call. */
const head = /* @__PURE__ */ new Uint8Array(64)

/** Writes a varint into `head`, and returns the position after it. */
const put = (from: number, value: number): number => {
  let at = from
  let rest = value
  for (; rest > 127; rest = Math.floor(rest / 128)) head[at++] = rest & 127 | 128
  head[at] = rest
  return at + 1
}

/**
 * A body with `rest` at position `restAt`, and then overwritten with the format byte and `head` up to `headEnd`. That drops
 * the format byte of `rest` without `subarray`, which would move a small array off the V8 heap.
 */
const joined = (format: number, headEnd: number, rest: Uint8Array, restAt: number): Uint8Array => {
  const body = new Uint8Array(restAt + rest.length)
  body.set(rest, restAt)
  body[0] = format
  for (let at = 1; at < headEnd; at++) body[at] = head[at]!
  return body
}

/** Encodes the part of the body that is the same for all clients. */
export const encodeView = (
  { base, bits, epoch, number }: Omit<ViewBits, "_tag" | "subscription" | "ack" | "own">
): Uint8Array => {
  const end = put(put(put(1, epoch), number), base === null ? 0 : number - base)
  return joined(formatView, end, bits, end)
}

const putAck = (at: number, ack: Ack): number =>
  ack === "same" ? put(at, 0) : ack === null ? put(at, 1) : put(put(put(at, ack.seat + 1), ack.at[0]), ack.at[1])

/**
 * Adds one client's subscription and ack to a shared body. `body` comes from `encodeView`, or is MessagePack suitable
 * for `withNumber` and already contains the acks of all seats.
 */
export const forSubscription = (body: Uint8Array, subscription: number, ack: Ack = null): Uint8Array => {
  if (!isPackedView(body)) return withNumber(body, "subscription", subscription)
  const end = putAck(put(1, subscription), ack)
  return joined(body[0]!, end, body, end - 1)
}

/** Adds a client's own part to a packed body from `forSubscription`. */
export const withOwn = (body: Uint8Array, own: Uint8Array): Uint8Array => {
  const end = put(1, own.length)
  const widened = joined(formatOwnView, end, body, end + own.length - 1)
  widened.set(own, end)
  return widened
}

const readView = (body: Uint8Array): ViewBits | null => {
  let at = 1
  const next = (): number => {
    let value = 0
    for (let scale = 1; scale <= countMax; scale *= 128) {
      const byte = body[at++] ?? 0
      value += byte % 128 * scale
      if (byte < 128) return value
    }
    return Infinity
  }
  const ownBytes = body[0] === formatOwnView ? next() : 0
  const ownAt = at
  at += ownBytes
  const subscription = next()
  const seat = next()
  const [applied, hash] = seat > 1 ? [next(), next()] : [0, 0]
  const epoch = next()
  const number = next()
  const back = next()
  const isSound = at <= body.length && back <= number
    && Math.max(subscription, seat, applied, hash, epoch, number) <= countMax
  if (!isSound) return null
  const ack = seat === 0
    ? "same"
    : seat === 1
    ? null
    : { seat: seat - 1 as SeatId, at: [applied as InputNumber, hash] as const }
  return {
    _tag: "view",
    subscription,
    ack,
    epoch,
    number,
    base: back === 0 ? null : number - back,
    bits: body.subarray(at),
    ...(ownBytes > 0 && { own: body.subarray(ownAt, ownAt + ownBytes) })
  }
}

const plainDataIn = (body: Uint8Array): unknown => {
  try {
    return decodeBody(body)
  } catch {
    return null
  }
}

/** Stands for the welcome of a node with another protocol version, whose other messages mean nothing to this client. */
export interface OtherProtocol {
  readonly _tag: "other-protocol"
  readonly version: number
}

/** Any message from a node to a client. `readFromNode` returns null for an invalid one. */
export type FromNode = NodeMessage | ViewBits | OtherProtocol

export const readFromNode = (body: Uint8Array): FromNode | null => {
  if (isPackedView(body)) return readView(body)
  const data = plainDataIn(body)
  const message = decoded(nodeMessage, data) ?? null
  const greeting = message ?? decoded(anyWelcome, data)
  const isOther = greeting?._tag === "welcome" && greeting.version !== protocolVersion
  return isOther ? { _tag: "other-protocol", version: greeting.version } : message
}
