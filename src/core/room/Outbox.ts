/** Queues a room's effects and match results until they have been handled. See `protocol/Outbox`. */
import type { RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { MatchEnd } from "../../protocol/Match.ts"
import { type MatchResult, type Outbox, type Pending, pendingMax } from "../../protocol/Outbox.ts"
import { check } from "../data/ClientValues.ts"
import { weightOf } from "../data/codec/Weight.ts"
import { isFinished } from "./BackendRecord.ts"
import { isEnvelope } from "./context/OwnState.ts"
import * as Match from "./Match.ts"
import { endOf, winnersOf } from "./MatchEnds.ts"
import { withStandInsLeaving } from "./queue/Lineups.ts"
import type { AnyRules, Outcome } from "./Rules.ts"
import * as Stakes from "./Stakes.ts"

/** A room pauses at this many waiting effects, or at this weight. The event that fills it may add four times as much. */
export const fullAt = { count: pendingMax / 4, weight: 256 * 1024 }

/** Only the latest leavers are part of a result, since a match that admits players late may go on for ever. */
const leaversMax = 256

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

const participant = ({ account, profile: { bot, name }, seat, team }: SeatRecord): Omit<Participant, "left"> => (
  { seat, id: account?.id ?? null, name, bot: bot === true, ...team !== undefined && { team } }
)

const leaver = (record: SeatRecord): Outbox["leavers"][number] => (
  { ...participant(record), ...record.account?.record && { player: record.account.record.player } }
)

/** Remembers a player who leaves a running match. */
export const leaving = <State extends RoomState>(state: State, seat: SeatId): State => {
  const { outbox, seats } = state
  const record = seats.find((one) => one.seat === seat)
  return outbox === undefined || state.match === null || record === undefined
    ? state
    : { ...state, outbox: { ...outbox, leavers: [...outbox.leavers, leaver(record)].slice(-leaversMax) } }
}

type Participant = Omit<MatchResult["players"][number], "score">

/** These players and the match's leavers, in the order of their seats. */
export const participants = (
  { outbox, seats }: RoomState,
  players: ReadonlyArray<SeatId>,
  before: RoomState["seats"] = seats
): ReadonlyArray<Participant> =>
  [
    // The rules may have removed a player in the event that ended the match.
    ...players.map((seat) => {
      const [now, earlier] = [seats, before].map((all) => all.find((one) => one.seat === seat))
      return { ...participant(now ?? earlier!), left: now === undefined }
    }),
    ...(outbox?.leavers ?? []).map(({ player: _, ...one }) => ({ ...one, left: true }))
  ].sort((a, b) => a.seat - b.seat)

export const resultOf = (
  all: ReadonlyArray<Participant>,
  { options, round }: Pick<MatchResult, "options" | "round">,
  { standings = [], ...end }: MatchEnd & {
    readonly standings: ReadonlyArray<Omit<Outcome["standings"][number], "gamesWon">>
  }
): MatchResult => {
  const players = all.map((one) => {
    const score = standings.find(({ seat }) => seat === one.seat)?.score
    return { ...one, score: Number.isFinite(score) ? score! + 0 : null }
  })
  const winners = winnersOf(end).filter((winner) => players.some(({ seat }) => seat === winner))
  return { round, options, ...endOf(winners, end.data), players }
}

export const withResult = (state: RoomState, result: MatchResult, before = state.seats): RoomState => {
  if (state.outbox === undefined) return state
  const stakes = Stakes.stakesOf(state, result, before)
  const content = { _tag: "result", result, ...stakes && { stakes } } as const
  return including(withStandInsLeaving(state), { ...state.outbox, leavers: [] }, content)
}

/** Whether the rules have ended the game. */
export const hasResult = ({ game }: RoomState): boolean => isEnvelope(game) && game.result !== null

/** A game without a lobby has a result only if there are players to settle it for. */
const concludedWithoutLobby = (rules: AnyRules, before: RoomState, state: RoomState): RoomState => {
  if (!hasResult(state) || hasResult(before) || isFinished(state) || !Stakes.hasRecords(before)) return state
  const players = participants(
    state,
    [...new Set([...before.seats, ...state.seats].map(({ seat }) => seat))],
    before.seats
  )
  const result = resultOf(players, { options: state.options, round: 1 }, rules.outcome(state.game))
  return withResult(state, result, before.seats)
}

export const withoutLoad = (state: RoomState): RoomState =>
  Stakes.isLoading(state) ? without(state, pendingIn(state).find(Stakes.isLoad)!.key) : state

/** Queues a `load` for each start attempt, and drops that of an attempt which has failed. */
export const withLoad = ({ remembers }: AnyRules, before: RoomState, state: RoomState): RoomState => {
  if (state.outbox === undefined) return state
  if (remembers === undefined || state.match?.stage !== "starting") return withoutLoad(state)
  return Stakes.needsLoad(before, state) ? including(state, withoutLoad(state).outbox!, { _tag: "load" }) : state
}

/** Queues the result if the step from `before` has ended a match. */
export const concluded = (rules: AnyRules, before: RoomState, state: RoomState): RoomState => {
  const { match, options, outbox } = state
  if (match === null && rules.remembers !== undefined) return concludedWithoutLobby(rules, before, state)
  if (outbox === undefined || match?.stage !== "over" || !Match.isOn(before.match!)) return state
  const players = participants(state, match.players, before.seats)
  const outcome = rules.outcome(state.game)
  // Nobody wins a match that all have left, even if one of them had just won a round.
  const end = outcome.over || state.dated === undefined ? outcome : { ...outcome, winner: null }
  return withResult(state, resultOf(players, { options, round: match.round }, end), before.seats)
}

export const without = (state: RoomState, key: string): RoomState =>
  state.outbox === undefined
    ? state
    : { ...state, outbox: { ...state.outbox, pending: state.outbox.pending.filter((one) => one.key !== key) } }
