/**
 * The sender's side of exactly-once actions (see `protocol/Action`). Actions wait in order, and one batch at a time is
 * repeated until its result arrives. Pure.
 */
import type { Batch, Result } from "../../../protocol/Action.ts"
import { matches } from "../../../protocol/described/Description.ts"
import { actionBytesMax, actionsPerBatchMax, lateReasons, playerName } from "../../../protocol/ForClients.inlined.ts"
import type { Seq } from "../../../protocol/Ids.ts"
import { isMoveProblem } from "../../room/context/RuleNames.ts"
import { sendAgainAfterMs } from "../../room/InputLedger.ts"
import { type ActionChecks, sendableBy } from "../../room/SendableAction.ts"

/** The most actions that may wait to be sent. */
export const waitingMax = 4_096
/** Keeps a batch well below the size limit of a client's messages. A larger action is sent alone. */
const batchBytesMax = 8 * actionBytesMax

/**
 * Why an action was not applied, or may not have been.
 * - `refused`: the rules refused it, and `detail` is their reason.
 * - `late`: it was made before its player had seen the current turn or match begin.
 * - `invalid`: it does not match the game's `Action` schema or is too large.
 * - `overflow`: too many actions are waiting.
 * - `cancelled`: it was not applied, because the seat or room was left or the game was updated.
 * - `unknown`: it was sent, but its result can no longer be found out. It was applied at most once.
 */
export interface ActionFailure {
  readonly reason: "refused" | "late" | "invalid" | "overflow" | "cancelled" | "unknown"
  readonly detail: string
}

/** The end of an action. `error` is null if it was applied. */
export interface Settled {
  readonly id: number
  readonly error: ActionFailure | null
}

export interface Entry {
  readonly id: number
  readonly action: unknown
  /** The spectator's name, or null for a player's action. */
  readonly spectator: string | null
  /** The last event that the player had seen when making it, or null before the first view. */
  readonly seen: Seq | null
}

/** The batch in flight. */
export interface Flight extends Batch, Pick<Entry, "spectator"> {
  readonly ids: ReadonlyArray<number>
  readonly dueAtMs: number
  /** Held until the sender has seen the event that applied the batch. */
  readonly result: Result | null
  /** Set if it was sent on an earlier connection too, of which the present node knows nothing. */
  readonly isCarriedOver?: true
}

export interface ActionQueue {
  readonly waiting: ReadonlyArray<Entry & { readonly bytes: number }>
  readonly flight: Flight | null
  /** The number of the latest batch. */
  readonly number: number
}

type Changed = readonly [queue: ActionQueue, settled: ReadonlyArray<Settled>]

export const empty: ActionQueue = { waiting: [], flight: null, number: 0 }

/** Queues an action, or settles it at once if it is invalid or the queue is full. */
export const push = (queue: ActionQueue, entry: Entry, checks: ActionChecks): Changed => {
  const ready = entry.spectator === null || matches(playerName, entry.spectator)
    ? sendableBy(entry.action, checks)
    : "The spectator's name is invalid: it must have 1 to 24 printable characters."
  if (typeof ready === "string") return [queue, [{ id: entry.id, error: { reason: "invalid", detail: ready } }]]
  if (queue.waiting.length < waitingMax) return [{ ...queue, waiting: [...queue.waiting, { ...entry, ...ready }] }, []]
  const detail = `${waitingMax} actions are already waiting. Wait for their results before sending more.`
  return [queue, [{ id: entry.id, error: { reason: "overflow", detail } }]]
}

const withFlight = (queue: ActionQueue, changed: Partial<Flight>): ActionQueue =>
  queue.flight === null ? queue : { ...queue, flight: { ...queue.flight, ...changed } }

/** Records a result. Results of earlier batches are ignored. */
export const answered = (queue: ActionQueue, result: Result): ActionQueue =>
  queue.flight?.number === result.number ? withFlight(queue, { result }) : queue

/** Asks for the batch's result again immediately. Call it when the connection or the host changes. */
export const sendAgain = (queue: ActionQueue): ActionQueue => withFlight(queue, { dueAtMs: -Infinity, result: null })

export const reconnected = (queue: ActionQueue): ActionQueue => withFlight(queue, { isCarriedOver: true })

const forgotten: ActionFailure = {
  reason: "unknown",
  detail: "The room no longer knows whether this action was applied. Check the view before sending it again."
}

const reasonOf = (detail: string): ActionFailure["reason"] =>
  detail === lateReasons.play || detail === lateReasons.turn ? "late" : isMoveProblem(detail) ? "invalid" : "refused"

const outcomes = ({ ids }: Flight, { refusals }: Result): ReadonlyArray<Settled> =>
  ids.map((id, index) => {
    if (refusals === null) return { id, error: forgotten }
    const detail = refusals.find(([at]) => at === index)?.[1]
    return { id, error: detail === undefined ? null : { reason: reasonOf(detail), detail } }
  })

/** Settles the batch in flight if its result is known and the sender has seen the room up to that event. */
export const settle = (queue: ActionQueue, seen: Seq): Changed => {
  const { flight } = queue
  if (flight?.result == null || seen < flight.result.seq) return [queue, []]
  return [{ ...queue, flight: null }, outcomes(flight, flight.result)]
}

const launch = (queue: ActionQueue, since: Seq): ActionQueue => {
  const { spectator } = queue.waiting[0]!
  const taken: Array<Entry> = []
  let bytes = 0
  for (const entry of queue.waiting.slice(0, actionsPerBatchMax)) {
    bytes += entry.bytes
    if (entry.spectator !== spectator || (bytes > batchBytesMax && taken.length > 0)) break
    taken.push(entry)
  }
  const number = queue.number + 1
  const ids = taken.map(({ id }) => id)
  const actions = taken.map(({ action }) => action)
  const seen = taken.map((entry) => entry.seen ?? since)
  const stamps = seen.some((seq) => seq !== since) && { seen }
  return {
    number,
    waiting: queue.waiting.slice(taken.length),
    flight: { number, since, ...stamps, actions, spectator, ids, dueAtMs: -Infinity, result: null }
  }
}

/** The batch to send now, or null. `seen` is the room's latest event that the sender has seen. */
export const due = (
  before: ActionQueue,
  seen: Seq,
  isSeated: boolean,
  nowMs: number
): readonly [queue: ActionQueue, batch: (Batch & Pick<Entry, "spectator">) | null] => {
  const [first] = before.waiting
  const launches = before.flight === null && first !== undefined && (isSeated || first.spectator !== null)
  const queue = launches ? launch(before, seen) : before
  if (queue.flight === null || nowMs < queue.flight.dueAtMs) return [queue, null]
  const { actions, number, seen: stamps, since, spectator } = queue.flight
  return [withFlight(queue, { dueAtMs: nowMs + sendAgainAfterMs }), {
    number,
    since,
    ...stamps && { seen: stamps },
    actions,
    spectator
  }]
}

/** Gives up `all` actions, or only those of the `player`. `why` is a clause such as "the room ended". */
export const abandon = (queue: ActionQueue, whose: "all" | "player", why: string): Changed => {
  const goes = ({ spectator }: Pick<Entry, "spectator">): boolean => whose === "all" || spectator === null
  const { flight, number, waiting } = queue
  const unknown: ActionFailure = {
    reason: "unknown",
    detail: `The action was sent, but ${why} before its result came.`
  }
  const cancelled: ActionFailure = { reason: "cancelled", detail: `The action was not sent, because ${why}.` }
  const isAbandoned = flight !== null && goes(flight)
  const sent = !isAbandoned ? [] : flight.ids.map((id) => ({ id, error: unknown }))
  return [
    { number, flight: isAbandoned ? null : flight, waiting: waiting.filter((entry) => !goes(entry)) },
    [...sent, ...waiting.filter(goes).map(({ id }) => ({ id, error: cancelled }))]
  ]
}

/**
 * Ends all actions, because the game has been updated. If the room is sealed, `last` is the result of the latest batch
 * that it applied, or null. Without it, the fate of a batch in flight is unknown, even if it has a result: the next
 * page would notice the loss only of what a view has shown.
 */
export const outdated = (before: ActionQueue, last: Result | null | undefined): Changed => {
  const why = "the game was updated"
  const [queue, known] = last === undefined
    ? [before, []]
    : settle(last ? answered(before, last) : before, Infinity as Seq)
  const [rest, abandoned] = abandon(queue, "all", why)
  const cancelled: ActionFailure = { reason: "cancelled", detail: `The action was not applied, because ${why}.` }
  const isCertain = last !== undefined && queue.flight?.isCarriedOver !== true
  return [rest, [...known, ...isCertain ? abandoned.map(({ id }) => ({ id, error: cancelled })) : abandoned]]
}
