/**
 * The compact body format for views, which are the most frequent message. The format byte is followed by LEB128
 * varints: the subscription, the ack of the client's own seat, the epoch, the view's number, and the distance back to
 * its base view (0 for a full view). The rest is written by `core/codec`.
 *
 * If the client's own part of the view has changed (see `OwnView`), the body starts with another format byte, the
 * length of that part and its bits. The second edition has its own pair of format bytes.
 */
import type { Edition } from "./Edition.ts"
import { formatOwnView, formatView, withNumber } from "./Frame.ts"
import { countMax, type InputNumber, type SeatId } from "./Ids.ts"
import { bodyReader } from "./Reading.ts"
import { NodeMessage } from "./Session.ts"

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
  /** The edition of the encoding of `bits` and `own`. Missing for the first. */
  readonly edition?: Edition
}

const formatEdits = 8
const formatOwnEdits = 9

const hasOwn = (body: Uint8Array): boolean => body[0] === formatOwnView || body[0] === formatOwnEdits

/** Whether a body is a packed view, as opposed to MessagePack. */
export const isPackedView = (body: Uint8Array): boolean =>
  body[0] === formatEdits || body[0] === formatView || hasOwn(body)

/** A delta's base must be one of this many most recent views, except with `prediction` in the second edition. */
export const basesMax = 64

/**
 * The maximum interval between views for a client that extrapolates, in milliseconds, even if its predictions are
 * correct.
 */
export const heartbeatMs = 100

/** Encodes the format byte followed by `values` as varints. */
const headOf = (format: number, values: ReadonlyArray<number>): ReadonlyArray<number> => {
  const bytes = [format]
  for (let rest of values) {
    for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push(rest % 128 + 128)
    bytes.push(rest)
  }
  return bytes
}

/**
 * Appends `rest`, starting at `from`, to `head`. Copies byte by byte, because `subarray` would move a small array off
 * the V8 heap.
 */
const joined = (head: ReadonlyArray<number>, rest: Uint8Array, from: number): Uint8Array => {
  const body = new Uint8Array(head.length + rest.length - from)
  for (let at = 0; at < head.length; at++) body[at] = head[at]!
  for (let at = from; at < rest.length; at++) body[head.length + at - from] = rest[at]!
  return body
}

/** Encodes the part of the body that is the same for all clients. */
export const encodeView = (
  { base, bits, edition, epoch, number }: Omit<ViewBits, "_tag" | "subscription" | "ack" | "own">
): Uint8Array =>
  joined(headOf(edition === 2 ? formatEdits : formatView, [epoch, number, base === null ? 0 : number - base]), bits, 0)

/**
 * Adds one client's subscription and ack to a shared body. `body` comes from `encodeView`, or is MessagePack suitable
 * for `withNumber` and already contains the acks of all seats.
 */
export const forSubscription = (body: Uint8Array, subscription: number, ack: Ack = null): Uint8Array =>
  isPackedView(body)
    ? joined(headOf(body[0]!, [subscription, ...acked(ack)]), body, 1)
    : withNumber(body, "subscription", subscription)

/** Adds a client's own part to a packed body from `forSubscription`. */
export const withOwn = (body: Uint8Array, own: Uint8Array): Uint8Array => {
  const head = headOf(body[0] === formatEdits ? formatOwnEdits : formatOwnView, [own.length])
  const widened = new Uint8Array(head.length + own.length + body.length - 1)
  // The body goes in first, so that its format byte is overwritten.
  widened.set(body, head.length + own.length - 1)
  widened.set(own, head.length)
  for (let at = 0; at < head.length; at++) widened[at] = head[at]!
  return widened
}

const acked = (ack: Ack): ReadonlyArray<number> => ack === "same" ? [0] : ack === null ? [1] : [ack.seat + 1, ...ack.at]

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
  const ownBytes = hasOwn(body) ? next() : 0
  const ownAt = at
  at += ownBytes
  const [subscription, seat] = [next(), next()]
  const [applied, hash] = seat > 1 ? [next(), next()] : [0, 0]
  const [epoch, number, back] = [next(), next(), next()]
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
    ...(body[0]! >= formatEdits && { edition: 2 as const }),
    ...(ownBytes > 0 && { own: body.subarray(ownAt, ownAt + ownBytes) })
  }
}

const readMessage = bodyReader(NodeMessage)

/** Any message from a node to a client. `readFromNode` returns null for an invalid one. */
export type FromNode = NodeMessage | ViewBits

export const readFromNode = (body: Uint8Array): FromNode | null =>
  isPackedView(body) ? readView(body) : readMessage(body)
