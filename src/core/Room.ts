/** Applies a log's events to a room's state. Pure, so all nodes get the same state from the same events. */
import {
  bySubstitute,
  type Event,
  type EventOf,
  lineageMax,
  type RoomSnapshot,
  type SeatRecord
} from "../protocol/Event.ts"
import { type Clock, type SeatId, seatIdMax, type Seq } from "../protocol/Ids.ts"
import type { Match as MatchRecord, MatchView } from "../protocol/Match.ts"
import { compare, equals, type ReignRef } from "../protocol/Reign.ts"
import { lineageShownMax, type RoomView, type SeatView } from "../protocol/View.ts"
import * as Actions from "./Actions.ts"
import { chainInput } from "./InputLedger.ts"
import * as Match from "./Match.ts"
import * as Moderation from "./Moderation.ts"
import type { AnyRules, SeatInput } from "./Rules.ts"
import { derive } from "./SecretRandom.ts"
import * as Secrets from "./Secrets.ts"
import * as StateHash from "./StateHash.ts"

export type { AnyRules } from "./Rules.ts"

/** An event that has no number yet. */
export type Draft = Event extends infer E ? E extends Event ? Omit<E, "seq"> : never : never

/** Gives a draft the number after `before`, or 1 if it is a room's first event. */
export const numbered = (draft: Draft, before: { readonly seq: Seq } | null): Event => {
  const seq = (before?.seq ?? 0) + 1 as Seq
  // Ticks are by far the most common event, and a spread over the whole union is slow.
  return draft._tag === "tick" ? { _tag: "tick", inputs: draft.inputs, seq } : { ...draft, seq } as Event
}

/** A room's state. It has the same form as its snapshot. */
export type RoomState = RoomSnapshot

export type { Event } from "../protocol/Event.ts"

/** Why an event cannot be applied next. */
export type Refusal = "gap" | "old" | "not-open" | "ended"

/**
 * Returns the state after the event, or the reason it cannot be applied. `reign` is used only when the event opens the
 * room; after that the log records the reign itself.
 *
 * Inputs are applied exactly once, in order. Duplicates, inputs after a gap and inputs for unknown seats are ignored.
 */
export const apply = (
  rules: AnyRules,
  state: RoomState | null,
  event: Event,
  reign: ReignRef
): RoomState | Refusal => {
  if (state === null) return event._tag === "opened" ? opened(rules, event, reign) : "not-open"
  if (event.seq <= state.seq) return "old"
  if (event.seq !== state.seq + 1) return "gap"
  if (state.ended) return "ended"
  if (event._tag === "tick") return tick(rules, state, event)
  const next = { ...state, seq: event.seq }
  switch (event._tag) {
    case "seated":
      return seated(rules, next, event)
    case "away":
      return withMatch(
        withSeat(next, event.seat, (record) => ({ ...record, awaySince: state.clock }), rules.away),
        (match, after) => Match.away(match, event.seat, around(rules, after), rules.match?.pauseWhenAway)
      )
    case "back":
      return withMatch(
        withSeat(next, event.seat, (record) => returned(record, event), rules.back),
        (match, after) => Match.back(match, event.seat, around(rules, after))
      )
    case "left":
      return left(rules, next, event.seat)
    case "acted":
      return act(rules, next, event)
    case "actions":
      return Actions.apply(rules, next, event)
    case "substituted":
      return withMatch(next, (match, after) => Match.substituted(match, event.seat, around(rules, after)))
    case "moderated":
      return moderated(rules, next, event)
    case "ended":
      return { ...next, ended: true, ...(event.why !== undefined && { why: event.why }) }
    case "reigned":
      return {
        ...next,
        reign: event.reign,
        lineage: [...state.lineage, { reign: event.reign, seq: event.seq, clock: state.clock }].slice(-lineageMax)
      }
    case "opened":
      return next
  }
}

/**
 * Like `apply`, but if the game's rules throw, the room ends at this event. That happens identically on all nodes. If
 * they throw while opening the room, it is not created.
 */
export const fold = (
  rules: AnyRules,
  state: RoomState | null,
  event: Event,
  reign: ReignRef,
  threw: (thrown: unknown) => void
): RoomState | Refusal => {
  try {
    return apply(rules, state, event, reign)
  } catch (thrown) {
    threw(thrown)
    return state === null ? "not-open" : { ...state, seq: event.seq, ended: true, why: "rules" }
  }
}

const opened = (rules: AnyRules, event: EventOf<"opened">, reign: ReignRef): RoomState => ({
  room: event.room,
  seq: event.seq,
  clock: 0 as RoomState["clock"],
  reign,
  lineage: [{ reign, seq: event.seq, clock: 0 as RoomState["clock"] }],
  seed: event.seed,
  ...(event.secret !== undefined && { secret: event.secret }),
  options: event.options ?? null,
  ended: false,
  ...(event.predecessor !== undefined && { predecessor: event.predecessor }),
  nextSeat: 1 as SeatId,
  seats: [],
  match: rules.match === undefined ? null : Match.opened,
  ...(event.moderator !== undefined && { moderation: Moderation.begun(event.moderator) }),
  ...(rules.Action !== undefined && { receipts: Actions.noReceipts(event.seq) }),
  game: initialGame(rules, event, event.options)
})

/** The game's state when a room opens, or before the players of match number `round` join. */
export const initialGame = (
  rules: AnyRules,
  { secret, seed }: Pick<RoomState, "secret" | "seed">,
  options: unknown,
  round = 0
): unknown => {
  const ownSeed = round === 0 ? seed : seedOf(seed, round)
  return secret === undefined ? rules.initial(ownSeed, options) : rules.initial(ownSeed, options, derive(secret, round))
}

/** Returns the error if the game's views or outcome cannot be computed for this state, otherwise null. */
export const faultOf = (rules: AnyRules, state: RoomState): { readonly thrown: unknown } | null => {
  try {
    Secrets.sharedView(rules, state.game)
    for (const { seat } of state.seats) Secrets.privateView(rules, state, seat)
    rules.outcome(state.game)
    return null
  } catch (thrown) {
    return { thrown }
  }
}

/** The part of a game that reports standings. */
interface Scored<Standing> {
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own state type
  readonly outcome: (state: any) => { readonly standings: ReadonlyArray<Standing> }
}

/** The standings, or none if the rules throw, so that everything else keeps working until the host ends the room. */
export const standingsOf = <Standing>(rules: Scored<Standing>, { game }: RoomState): ReadonlyArray<Standing> => {
  try {
    return rules.outcome(game).standings
  } catch {
    return []
  }
}

// -------------------------------------------------------------------- seats

const withSeat = (
  state: RoomState,
  seat: SeatId,
  change: (record: SeatRecord) => SeatRecord,
  rule: AnyRules["away"]
): RoomState => ({
  ...state,
  seats: state.seats.map((record) => record.seat === seat ? change(record) : record),
  game: rule === undefined ? state.game : rule(state.game, seat)
})

/** Only a host of an earlier release moves a seat without replacing its token. The first token then counts again. */
const returned = ({ current: before, ...record }: SeatRecord, { current, node }: EventOf<"back">): SeatRecord => {
  const token = current ?? (node === record.node ? before : undefined)
  return { ...record, awaySince: null, node, ...(token !== undefined && { current: token }) }
}

/** In a game of matches, a new seat joins the game only when the next match begins. */
const seated = (rules: AnyRules, state: RoomState, event: EventOf<"seated">): RoomState => ({
  ...state,
  nextSeat: Math.min(Math.max(state.nextSeat, event.seat + 1), seatIdMax) as SeatId,
  seats: [...state.seats, {
    seat: event.seat,
    tokenHash: event.tokenHash,
    ...(event.current !== undefined && { current: event.current }),
    profile: event.profile,
    node: event.node,
    awaySince: null,
    lastInput: 0 as SeatRecord["lastInput"],
    inputHash: 0
  }],
  game: state.match === null ? rules.join(state.game, event.seat, event.profile) : state.game
})

const left = (rules: AnyRules, state: RoomState, seat: SeatId): RoomState => {
  const seats = state.seats.filter((record) => record.seat !== seat)
  const plays = state.match === null || (Match.isOn(state.match) && state.match.players.includes(seat))
  const game = plays ? rules.leave(state.game, seat) : state.game
  return withMatch(
    { ...state, seats, game },
    (match, after) => Match.left(match, seat, rules.outcome(game).over, around(rules, after))
  )
}

const moderated = (rules: AnyRules, state: RoomState, { measure, seq }: EventOf<"moderated">): RoomState => {
  const isNobody = "seat" in measure && !state.seats.some(({ seat }) => seat === measure.seat)
  if (state.moderation === undefined || isNobody) return state
  const next = { ...state, moderation: Moderation.after(state.moderation, state, measure, seq) }
  switch (measure._tag) {
    case "mute":
      // The game treats a muted player as away. A player who really is away is left as is.
      return state.seats.some(({ awaySince, seat }) => seat === measure.seat && awaySince === null)
        ? withSeat(next, measure.seat, (record) => record, measure.on ? rules.away : rules.back)
        : next
    case "rename":
      return withSeat(
        next,
        measure.seat,
        (record) => ({ ...record, profile: { ...record.profile, name: measure.name } }),
        undefined
      )
    case "remove":
      return left(rules, next, measure.seat)
    case "lock":
    case "close":
      return next
  }
}

// -------------------------------------------------------------------- matches

const around = (rules: AnyRules, state: RoomState): Match.Around => ({
  clock: state.clock,
  tickRate: rules.tickRate,
  present: state.seats.filter((record) => record.awaySince === null).map((record) => record.seat).sort((a, b) => a - b),
  playersMin: rules.match?.players(state.options).min ?? 1
})

const withMatch = (
  state: RoomState,
  change: (match: MatchRecord, state: RoomState) => MatchRecord
): RoomState => state.match === null ? state : { ...state, match: change(state.match, state) }

const act = (rules: AnyRules, state: RoomState, { act, ballot, seat }: EventOf<"acted">): RoomState => {
  const next = withMatch(state, (match, before) => Match.acted(match, seat, act, ballot, around(rules, before)))
  const begins = next.match !== null && next.match.round !== state.match?.round
  return begins ? { ...next, game: begun(rules, next) } : next
}

/** The game's state at the start of a match. */
const begun = (rules: AnyRules, state: RoomState): unknown =>
  state.match!.players.reduce(
    (game, seat) => rules.join(game, seat, state.seats.find((record) => record.seat === seat)!.profile),
    initialGame(rules, state, state.options, state.match!.round)
  )

/** Derives a different seed for each match in a room. */
const seedOf = (seed: number, round: number): number => (seed + Math.imul(round - 1, 0x9e3779b9)) >>> 0

// -------------------------------------------------------------------- ticks

const tick = (rules: AnyRules, state: RoomState, event: EventOf<"tick">): RoomState => {
  const seats = event.inputs.length === 0 ? (state.seats as Array<SeatRecord>) : [...state.seats]
  const inputs: Array<SeatInput<unknown>> = []
  for (const [seat, number, input] of event.inputs) {
    if (number === bySubstitute && state.match?.substituted.includes(seat)) inputs.push({ seat, input })
    const at = seats.findIndex((record) => record.seat === seat)
    const record = seats[at]
    if (record === undefined || number !== record.lastInput + 1) continue
    seats[at] = { ...record, lastInput: number, inputHash: chainInput(record.inputHash, number, input) }
    if (state.moderation?.muted.includes(seat) !== true) inputs.push({ seat, input })
  }
  const game = state.match === null ? rules.step(state.game, inputs) : state.game
  const next = { ...state, seq: event.seq, clock: state.clock + 1 as RoomState["clock"], seats, game }
  return next.match === null ? next : tickMatch(rules, next, next.match, inputs)
}

/** The clock advances in every stage, but the game only steps while `playing`. */
const tickMatch = (
  rules: AnyRules,
  state: RoomState,
  before: MatchRecord,
  inputs: ReadonlyArray<SeatInput<unknown>>
): RoomState => {
  const match = before.until === null ? before : Match.ticked(before, around(rules, state))
  if (match.stage !== "playing") {
    return { ...state, match: inputs.reduce((now, { input, seat }) => Match.hold(now, seat, input), match) }
  }
  const game = rules.step(state.game, played(match, inputs))
  const still = match.held.length === 0 ? match : { ...match, held: [] }
  return { ...state, game, match: rules.outcome(game).over ? Match.over(still) : still }
}

/** The inputs of the match's players. For each seat, an input held during a pause comes first. */
const played = (
  { held, players }: MatchRecord,
  inputs: ReadonlyArray<SeatInput<unknown>>
): ReadonlyArray<SeatInput<unknown>> => {
  if (held.length === 0) {
    return inputs.length === 0 ? inputs : inputs.filter(({ seat }) => players.includes(seat))
  }
  return [...held.map(([seat, input]) => ({ seat, input })), ...inputs]
    .filter(({ seat }) => players.includes(seat))
    .sort((a, b) => a.seat - b.seat)
}

/**
 * The state hash that nodes compare periodically. It omits the reign and the seats' current tokens, which are not part
 * of the game.
 */
export const hash = (state: RoomState): number => {
  const { reign: _, ...rest } = state
  return StateHash.hash({ ...rest, seats: rest.seats.map(({ current: _, ...record }) => record) })
}

/**
 * Builds the view that clients receive. Unchanged parts are reused from `previous`, so that deltas can skip them by
 * identity.
 */
export const view = (rules: AnyRules, state: RoomState, previous?: { state: RoomState; view: RoomView }): RoomView => {
  return {
    room: state.room,
    seq: state.seq,
    clock: state.clock,
    lineage: previous !== undefined && previous.state.lineage === state.lineage
      ? previous.view.lineage
      : state.lineage.slice(-lineageShownMax) as unknown as RoomView["lineage"],
    seats: previous !== undefined && sameSeats(previous.state.seats, state.seats)
      ? previous.view.seats
      : seatViews(state),
    acks: previous?.state.seats === state.seats ? previous.view.acks : acksOf(state),
    match: previous !== undefined && previous.state.match === state.match
      ? previous.view.match
      : state.match && matchView(state.match),
    ended: state.ended,
    game: Secrets.sharedView(rules, state.game),
    ...moderationView(state, previous)
  }
}

const acksOf = ({ seats }: RoomState): RoomView["acks"] => {
  const acks: Record<string, readonly [SeatRecord["lastInput"], number]> = {}
  for (const record of seats) acks[record.seat] = [record.lastInput, record.inputHash]
  return acks
}

const sameSeats = (a: ReadonlyArray<SeatRecord>, b: ReadonlyArray<SeatRecord>): boolean =>
  a === b || (a.length === b.length && a.every((record, i) => {
    const other = b[i]!
    return record.seat === other.seat && record.profile === other.profile && record.node === other.node
      && (record.awaySince === null) === (other.awaySince === null)
  }))

const matchView = ({ held: _, ...rest }: MatchRecord): MatchView => rest

const moderationView = (
  { moderation }: RoomState,
  previous: { state: RoomState; view: RoomView } | undefined
): Pick<RoomView, "moderation"> =>
  moderation === undefined || moderation.last === null
    ? {}
    : {
      moderation: previous?.state.moderation === moderation && previous.view.moderation !== undefined
        ? previous.view.moderation
        : Moderation.view(moderation)
    }

const seatViews = ({ seats }: RoomState): Record<string, SeatView> =>
  Object.fromEntries(
    seats.map(({ awaySince, node, profile, seat }) => [seat, { profile, node, away: awaySince !== null }])
  )

/** Compares two log heads by reign, then by event number. Positive if `a` is further ahead. */
export const compareHeads = (
  a: { readonly reign: ReignRef; readonly seq: Seq },
  b: { readonly reign: ReignRef; readonly seq: Seq }
): number => compare(a.reign, b.reign) || a.seq - b.seq

/**
 * Whether a log that ends at `head` is a prefix of this state's log. Returns true if the lineage does not reach back
 * that far.
 */
export const contains = (state: RoomState, head: { readonly reign: ReignRef; readonly seq: Seq }): boolean => {
  if (head.seq > state.seq) return false
  if (head.seq < state.lineage[0]!.seq) return true
  const at = state.lineage.findIndex((entry) => equals(entry.reign, head.reign))
  return at >= 0 && head.seq >= state.lineage[at]!.seq && head.seq < (state.lineage[at + 1]?.seq ?? Infinity)
}

/**
 * Whether this room succeeds `before`, which has therefore ended: it is the next room of that name, or a later one
 * opened in the same reign.
 */
export const follows = ({ lineage, predecessor, seed }: RoomState, before: RoomState): boolean =>
  seed !== before.seed && predecessor != null
  && (predecessor.seed === before.seed || (equals(lineage[0]!.reign, before.reign) && lineage[0]!.seq > before.seq))

/** The last tick that two states' logs have in common. */
export const partedAt = (a: RoomState, b: RoomState): Clock => {
  const common = a.lineage.findLastIndex((entry) => b.lineage.some((other) => equals(other.reign, entry.reign)))
  if (common < 0) return 0 as Clock
  const other = b.lineage.findIndex((entry) => equals(entry.reign, a.lineage[common]!.reign))
  return Math.min(a.lineage[common + 1]?.clock ?? a.clock, b.lineage[other + 1]?.clock ?? b.clock) as Clock
}
