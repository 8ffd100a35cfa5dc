/**
 * A view of a room on its way to a screen, as a body of its own format, since nothing else is sent so often. After the format's byte
 * come whole numbers of seven bits a byte, the lowest first, each byte but the last with its highest bit set: the subscription, what
 * was applied of the own seat's inputs, the epoch, the view's number, and how many views before it its base is (0: it has none, and is
 * whole). The rest is the codec's (core/codec).
 */
import { formatView, withNumber } from "./Frame.ts"
import { countMax, type InputNumber, type SeatId } from "./Ids.ts"
import { bodyReader } from "./Reading.ts"
import { NodeMessage } from "./Session.ts"

/**
 * Which of a seat's inputs was the last to be applied, and the running hash of all that were; null: of none, whoever only watches.
 * `same`: as the view before said. Written as 0 for `same`, 1 for null, else as the seat's number and 1, the input's, and the hash.
 */
export type Ack = "same" | null | { readonly seat: SeatId; readonly at: readonly [InputNumber, number] }

export interface ViewBits {
  readonly _tag: "view"
  readonly subscription: number
  readonly ack: Ack
  readonly epoch: number
  readonly number: number
  /** The view that the bits are a change of; null: none. */
  readonly base: number | null
  readonly bits: Uint8Array
}

/** A change names one of the last so many views as its base. */
export const basesMax = 64

/** A screen that foresees is told its room's clock at least so often, in milliseconds, though all goes as it has foreseen. */
export const heartbeatMs = 100

/** The format's byte, and these numbers. */
const headOf = (values: ReadonlyArray<number>): ReadonlyArray<number> => {
  const bytes = [formatView]
  for (let rest of values) {
    for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push(rest % 128 + 128)
    bytes.push(rest)
  }
  return bytes
}

/** The head, and the rest from its byte `from` on. Byte by byte: a view into a short array would move that out of the heap. */
const joined = (head: ReadonlyArray<number>, rest: Uint8Array, from: number): Uint8Array => {
  const body = new Uint8Array(head.length + rest.length - from)
  for (let at = 0; at < head.length; at++) body[at] = head[at]!
  for (let at = from; at < rest.length; at++) body[head.length + at - from] = rest[at]!
  return body
}

/** The body, but for what is another matter for each screen. */
export const encodeView = (
  { base, bits, epoch, number }: Omit<ViewBits, "_tag" | "subscription" | "ack">
): Uint8Array => joined(headOf([epoch, number, base === null ? 0 : number - base]), bits, 0)

/** The same body as one screen gets it. `body`: of a view, or MessagePack as `withNumber` takes it, which tells of all seats. */
export const forSubscription = (body: Uint8Array, subscription: number, ack: Ack = null): Uint8Array =>
  body[0] === formatView
    ? joined(headOf([subscription, ...acked(ack)]), body, 1)
    : withNumber(body, "subscription", subscription)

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
    bits: body.subarray(at)
  }
}

const readMessage = bodyReader(NodeMessage)

/** Whatever a node says to a screen; null where that makes no sense. */
export type FromNode = NodeMessage | ViewBits

export const readFromNode = (body: Uint8Array): FromNode | null =>
  body[0] === formatView ? readView(body) : readMessage(body)
