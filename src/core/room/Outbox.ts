/** Queues a room's effects and match results until they have been handled. See `protocol/Outbox`. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { type Outbox, type Pending, pendingMax } from "../../protocol/Outbox.ts"
import type { Stakes as ResultStakes } from "../../protocol/Players.ts"
import type { StoredResult } from "../../protocol/Results.ts"
import { check } from "../data/ClientValues.ts"
import { weightOf } from "../data/codec/Weight.ts"
import { isEnvelope } from "./context/OwnState.ts"
import { withStandInsLeaving } from "./queue/Lineups.ts"
import type { AnyRules } from "./Rules.ts"
import * as Stakes from "./Stakes.ts"

/** A room pauses at this many waiting effects, or at this weight. The event that fills it may add four times as much. */
export const fullAt = { count: pendingMax / 4, weight: 256 * 1024 }

const weights = new WeakMap<Outbox["pending"], number>()
const weigh = ({ pending }: Outbox): number =>
  weights.get(pending) ?? weights.set(pending, weightOf(pending)).get(pending)!

export const pendingIn = ({ outbox }: RoomState): ReadonlyArray<Pending> => outbox?.pending ?? []

export const isFull = ({ outbox }: RoomState): boolean =>
  outbox !== undefined && (outbox.pending.length >= fullAt.count || weigh(outbox) >= fullAt.weight)

/** Whether play has to wait for the handlers. That is how a bounded queue loses nothing. */
export const isPaused = (state: RoomState): boolean => state.closing === true || isFull(state)

/** Begins an epoch's keys. */
export const salted = (state: RoomState, salt: string | undefined): RoomState =>
  salt === undefined ? state : { ...state, outbox: { count: 0, pending: [], leavers: [], ...state.outbox, salt } }

type Content = Pending extends infer One ? One extends Pending ? Omit<One, "key" | "round" | "seq"> : never : never

const including = (state: RoomState, outbox: Outbox, content: Content): RoomState => {
  const count = outbox.count + 1
  const added = { ...content, key: `${outbox.salt}-${count}`, seq: state.seq, round: state.match?.round ?? 0 }
  const next = { ...outbox, count, pending: [...outbox.pending, added] }
  weights.set(next.pending, weigh(outbox) + weightOf(added))
  if (next.pending.length > pendingMax || weigh(next) > 4 * fullAt.weight) {
    throw new RangeError("The rules have emitted more effects at once than a room can hold.")
  }
  return { ...state, outbox: next }
}

/** The effect in normal form. Throws if it is invalid. */
export const effectOf = ({ Effect }: Pick<AnyRules, "Effect">, effect: unknown): unknown => {
  const checked = Effect === undefined
    ? "A game that uses ctx.emit needs an Effect schema."
    : check("effect", effect, Effect)
  if (typeof checked === "string") throw new TypeError(checked)
  return checked.value
}

/** A room without an outbox, such as a recorded match of bots, only checks the effect. */
export const emitted = (rules: AnyRules, state: RoomState, given: unknown): RoomState => {
  const effect = effectOf(rules, given)
  return state.outbox === undefined ? state : including(state, state.outbox, { _tag: "effect", effect })
}

/** Without `stakes`, the result changes no player's data. */
export const withResult = (state: RoomState, result: StoredResult, stakes: ResultStakes | null): RoomState =>
  state.outbox === undefined
    ? state
    : including(withStandInsLeaving(state), state.outbox, { _tag: "result", result, ...stakes && { stakes } })

/** Whether the rules have ended the game. */
export const hasResult = ({ game }: RoomState): boolean => isEnvelope(game) && game.result !== null

export const withoutLoad = (state: RoomState): RoomState =>
  Stakes.isLoading(state) ? without(state, pendingIn(state).find(Stakes.isLoad)!.key) : state

/** Queues a `load` for each start attempt, and drops that of an attempt which has failed. */
export const withLoad = ({ remembers }: AnyRules, before: RoomState, state: RoomState): RoomState => {
  if (state.outbox === undefined) return state
  if (remembers === undefined || state.match?.stage !== "starting") return withoutLoad(state)
  return Stakes.needsLoad(before, state) ? including(state, withoutLoad(state).outbox!, { _tag: "load" }) : state
}

export const without = (state: RoomState, key: string): RoomState =>
  state.outbox === undefined
    ? state
    : { ...state, outbox: { ...state.outbox, pending: state.outbox.pending.filter((one) => one.key !== key) } }
