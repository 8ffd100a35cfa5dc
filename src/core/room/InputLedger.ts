/**
 * The client's side of exactly-once input delivery. It numbers its inputs, resends them until a view acknowledges them,
 * and uses the running hash to verify that they were applied as sent.
 */
import { encodeBody } from "../../protocol/Frame.ts"
import { chain, hash } from "../data/StateHash.ts"

/** `[number, input]`, the form used on the wire. */
export type Numbered = readonly [number: number, input: unknown]

/** A seat's ack in a view: the last applied input and the running hash of all applied inputs. */
export type Acknowledged = readonly [number: number, hash: number]

/** `old`: the ack is older than one already seen. `disputed`: an input was lost, duplicated, altered or not ours. */
export type Verdict = "ok" | "old" | "disputed"

/** Before the first input. */
const nothingAcknowledged: Acknowledged = [0, 0]

/** The retransmission timeout for unacknowledged inputs. */
export const sendAgainAfterMs = 250

/** The running hash after one more input. */
export const chainInput = (hash: number, number: number, input: unknown): number => chain(chain(hash, number), input)

/**
 * Whether ack `to` results from ack `from` by applying the pending inputs up to its number, each once and in order.
 * `pending` must be numbered consecutively after `from`.
 */
export const follows = (from: Acknowledged, pending: ReadonlyArray<Numbered>, to: Acknowledged): boolean => {
  const count = to[0] - from[0]
  if (count < 0 || count > pending.length) return false
  let hash = from[1]
  for (let i = 0; i < count; i++) {
    const [number, input] = pending[i]!
    hash = chainInput(hash, number, input)
  }
  return hash === to[1]
}

/** A seat's inputs that no view has acknowledged. */
export interface Ledger {
  /** The most inputs kept without acknowledgement. */
  readonly max: number
  /** The last acknowledged number and hash. */
  readonly acknowledged: Acknowledged
  /** Oldest first, numbered without gaps. */
  readonly pending: ReadonlyArray<Numbered>
  /** The newest input while `pending` is full. It has no number yet, so a newer one can replace it. */
  readonly waiting: { readonly input: unknown } | null
  readonly sentNumber: number
  readonly sentAtMs: number
  /** The number of acks that did not match the inputs sent. */
  readonly disputed: number
}

/** Creates a ledger that keeps at most `max` unacknowledged inputs. `from` is the seat's ack when the seat is taken. */
export const make = (max: number, from: Acknowledged = nothingAcknowledged): Ledger => ({
  max,
  acknowledged: from,
  pending: [],
  waiting: null,
  sentNumber: from[0],
  sentAtMs: -Infinity,
  disputed: 0
})

const numbered = (ledger: Ledger, input: unknown): readonly [ledger: Ledger, number: number] => {
  const number = (ledger.pending.at(-1) ?? ledger.acknowledged)[0] + 1
  return [{ ...ledger, pending: [...ledger.pending, [number, input]] }, number]
}

/**
 * Adds an input and returns its number. If too many inputs are unacknowledged it returns null, keeps only the newest
 * such input, and numbers it once there is room.
 */
export const push = (ledger: Ledger, input: unknown): readonly [ledger: Ledger, number: number | null] =>
  ledger.pending.length >= ledger.max ? [{ ...ledger, waiting: { input } }, null] : numbered(ledger, input)

/**
 * Processes a view's ack. After a dispute the ledger adopts that ack and renumbers the newest unacknowledged input, so
 * that the player stays in control of the seat.
 */
export const acknowledge = (ledger: Ledger, to: Acknowledged): readonly [ledger: Ledger, verdict: Verdict] => {
  const { acknowledged, pending, waiting } = ledger
  if (to[0] < acknowledged[0]) return [ledger, "old"]
  if (!follows(acknowledged, pending, to)) {
    return [rebase({ ...ledger, disputed: ledger.disputed + 1 }, to), "disputed"]
  }
  const rest = { ...ledger, acknowledged: to, pending: pending.slice(to[0] - acknowledged[0]) }
  const hasRoom = waiting !== null && rest.pending.length < ledger.max
  return [hasRoom ? numbered({ ...rest, waiting: null }, waiting.input)[0] : rest, "ok"]
}

/** Restarts from ack `to`, as after a partition heals onto another lineage. Keeps only the newest input. */
export const rebase = (ledger: Ledger, to: Acknowledged): Ledger => {
  const last = ledger.pending.at(-1)
  const newest = ledger.waiting ?? (last === undefined ? null : { input: last[1] })
  const { disputed, max } = ledger
  const fresh = { ...make(max, to), disputed }
  return newest === null ? fresh : numbered(fresh, newest.input)[0]
}

/** Identifies an input by its encoding, which is the same on the client and on its node. 0 if it has none. */
export const fingerprintOf = (input: unknown): number => {
  try {
    return hash(encodeBody(input, "msgpack"))
  } catch {
    return 0
  }
}

/**
 * Drops an input that the node refused and renumbers the later ones, none of which the node has accepted. Returns the
 * same ledger if the input is already gone.
 */
export const withoutRefused = (
  ledger: Ledger,
  refused: { readonly number: number; readonly fingerprint: number }
): Ledger => {
  const { pending, waiting } = ledger
  const at = pending.findIndex(([number]) => number === refused.number)
  if (at < 0 || fingerprintOf(pending[at]![1]) !== refused.fingerprint) return ledger
  const later = [...pending.slice(at + 1).map(([, input]) => input), ...(waiting === null ? [] : [waiting.input])]
  const before = sendAgain({ ...ledger, pending: pending.slice(0, at), waiting: null })
  return later.reduce<Ledger>((now, input) => numbered(now, input)[0], before)
}

/** The unacknowledged inputs if it is time to send them, because one is new or the ack is overdue. Otherwise null. */
export const due = (ledger: Ledger, nowMs: number): ReadonlyArray<Numbered> | null => {
  const { pending, sentAtMs, sentNumber } = ledger
  const last = pending.at(-1)
  return last !== undefined && (last[0] > sentNumber || nowMs - sentAtMs >= sendAgainAfterMs) ? pending : null
}

/** Makes all unacknowledged inputs due immediately. Call it when the host or the connection changes. */
export const sendAgain = (ledger: Ledger): Ledger => ({ ...ledger, sentAtMs: -Infinity })

/** Records that all unacknowledged inputs were just sent. */
export const sent = (ledger: Ledger, nowMs: number): Ledger => {
  const last = ledger.pending.at(-1)
  return last === undefined ? ledger : { ...ledger, sentNumber: last[0], sentAtMs: nowMs }
}
