/** Applies a log's events to a room's state. Pure, so all nodes get the same state from the same events. */
import {
  bySubstitute,
  type EndReason,
  type Event,
  type EventOf,
  lineageMax,
  type RoomSnapshot,
  type SeatRecord
} from "../../protocol/Event.ts"
import type { Clock, SeatId, Seq } from "../../protocol/Ids.ts"
import type { Match as MatchRecord } from "../../protocol/Match.ts"
import type { LoadedRecords } from "../../protocol/Players.ts"
import { compare, equals, type ReignRef } from "../../protocol/Reign.ts"
import * as StateHash from "../data/StateHash.ts"
import * as Actions from "./Actions.ts"
import * as Announcing from "./Announcing.ts"
import { afterCall, type Applying, around, withResult } from "./Applying.ts"
import * as Backend from "./BackendEvents.ts"
import { erased } from "./BackendEvents.ts"
import { idsOf, isFinished, withFormer, withMention } from "./BackendRecord.ts"
import type { Command } from "./Commands.ts"
import { chainInput } from "./InputLedger.ts"
import * as Match from "./Match.ts"
import * as MatchRequests from "./MatchRequests.ts"
import * as Moderation from "./Moderation.ts"
import * as Nonces from "./Nonces.ts"
import * as Outbox from "./Outbox.ts"
import * as Pauses from "./Pauses.ts"
import * as Placement from "./Placement.ts"
import * as Players from "./Players.ts"
import { regrouped } from "./queue/Parties.ts"
import * as EarlierResults from "./results/EarlierResults.ts"
import * as Results from "./results/Results.ts"
import * as RoomTime from "./RoomTime.ts"
import type { AnyRules, SeatInput, Transition } from "./Rules.ts"
import { indexOfSeat } from "./Seats.ts"
import * as Secrets from "./Secrets.ts"
import { withRecords } from "./Stakes.ts"
import { noteStep } from "./Stepless.ts"
import * as Suspended from "./Suspended.ts"
import { callPublicly } from "./Trail.ts"

export { initialGame } from "./Players.ts"
export { view } from "./RoomViews.ts"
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

export type { Event } from "../../protocol/Event.ts"

type Copy<A> = { -readonly [Field in keyof A]: A[Field] }

/**
 * V8 gives the result of each spread a hidden class of its own, and code that has met several classes reads every field
 * slowly. These copies share one class, so every state that leaves this module is one of them.
 */
const copyOf = <A extends object>(value: A): Copy<A> => Object.assign({}, value)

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
  if (state === null) return event._tag === "opened" ? copyOf(first(rules, event, reign)) : "not-open"
  if (event.seq <= state.seq) return "old"
  if (event.seq !== state.seq + 1) return "gap"
  if (state.ended) return "ended"
  const isIgnored = state.sealed === undefined
    ? state.closing === true && !afterClosing.has(event._tag)
    : event._tag !== "reigned"
  if (isIgnored) return copyOf({ ...state, seq: event.seq })
  const next = event._tag === "tick" ? tick(rules, state, event) : copyOf(applied(rules, state, event))
  const ruled = concluded(rules, state, RoomTime.prolonged(rules, next, event), event)
  const mayRegroup = state.roster !== undefined && (event._tag !== "tick" || ruled.seats.length !== state.seats.length)
  const done = mayRegroup ? regrouped(state, ruled) : ruled
  return done === next ? next : copyOf(done)
}

/** Everything that follows from an event: commands, the passage of time, a match's result and the room's end. */
const concluded = (rules: AnyRules, before: RoomState, next: Applying, event: Event): RoomState => {
  if (next.paused !== undefined) return next
  if (next.suspended !== undefined || event._tag === "finished") return next
  const done = next.time === undefined ? completed(rules, next) : completedInTime(rules, before, next, event)
  if (done.closing === true) return done
  return unlessClosed(Outbox.withLoad(rules, before, withMatchResult(rules, before, done)))
}

const withMatchResult = (rules: AnyRules, before: RoomState, state: RoomState): RoomState =>
  state.edition === undefined ? EarlierResults.concluded(rules, before, state) : Results.concluded(rules, state)

const toBeClosed = (state: Applying): Applying => ({ ...state, why: "closed" })

/** `ctx.close` takes effect last, so that the result of a match that ends with it is delivered. */
const unlessClosed = (state: RoomState): RoomState =>
  state.why === "closed" && !state.ended ? ending(state, "closed") : state

const first = (rules: AnyRules, event: EventOf<"opened">, reign: ReignRef): RoomState => {
  const { creation, salt, snapshot } = event
  const empty = Outbox.salted(EarlierResults.withEdition(opened(rules, event, reign), event.edition), salt)
  const fresh = empty.match === null && snapshot === undefined ? Players.setUp(rules, empty) : empty
  const filled = creation
    ? Backend.created(rules, fresh, creation)
    : snapshot
    ? Backend.imported(rules, empty, snapshot)
    : fresh
  if (filled === empty) return empty
  const done = withMatchResult(rules, filled, completed(rules, filled))
  return unlessClosed(done.time === undefined ? done : RoomTime.recorded(filled, done, event))
}

const afterClosing: ReadonlySet<Event["_tag"]> = new Set(["reigned", "settled", "ended", "sealed"])

const completed = (rules: AnyRules, state: Applying): RoomState =>
  state.commands === undefined ? state : carriedOut(rules, state)

/** The event's own commands come first, so a move in the last tick still replaces the deadline. */
const completedInTime = (rules: AnyRules, before: RoomState, state: Applying, event: Event): RoomState => {
  const advanced = completed(rules, RoomTime.advanced(rules, before, state, event))
  const fired = completed(rules, RoomTime.fired(rules, before, advanced, event))
  return RoomTime.recorded(before, Pauses.charged(rules, before, fired, event), event)
}

/** Begins an epoch. It needs no rules. */
export const reigned = ({ isTried: _t, rules: _r, ...state }: RoomState, event: EventOf<"reigned">): RoomState =>
  Outbox.salted({
    ...EarlierResults.withEdition(Nonces.recorded(state, event), event.edition),
    // In the logs of 0.4.0, a host counts no pauses.
    ...(state.time && !event.isTried && { time: Pauses.switched(state.time, false) }),
    ...(event.isTried && { isTried: true }),
    ...(event.marksPlay && { playedAt: state.playedAt ?? 0 as Seq }),
    ...(event.rules && { rules: event.rules }),
    ...RoomTime.datedBy(event, state.clock),
    reign: event.reign,
    lineage: [...state.lineage, { reign: event.reign, seq: event.seq, clock: state.clock }].slice(-lineageMax)
  }, event.salt)

const applied = (rules: AnyRules, state: RoomState, event: Exclude<Event, EventOf<"tick">>): Applying => {
  if (event._tag === "idled") {
    return tick(rules, copyOf({ ...state, clock: state.clock + event.ticks - 1 as Clock }), {
      seq: event.seq,
      inputs: []
    })
  }
  const next = { ...state, seq: event.seq }
  const deferred = next.paused
    ? Placement.deferred(next, next.paused, event)
    : next.suspended && Suspended.deferred(next, next.suspended, event)
  return deferred ?? dispatched(rules, next, event)
}

const dispatched = (rules: AnyRules, next: RoomState, event: Exclude<Event, EventOf<"tick" | "idled">>): Applying => {
  switch (event._tag) {
    case "suspended":
      return Suspended.begun(next, event)
    case "resumed":
      return Suspended.resumed(rules, next, event)
    case "restarted":
      return Suspended.restarted(rules, next, event)
    case "seated":
      return Players.seated(rules, next, event)
    case "adopted":
      return Players.adopted(rules, next, event)
    case "away":
      return Players.away(rules, next, event.seat)
    case "back":
      return Players.back(rules, next, event)
    case "left":
      return Players.left(rules, next, event.seat)
    case "acted":
      return Players.acted(rules, next, event)
    case "actions":
      return Actions.apply(rules, next, event)
    case "commanded":
      return Backend.commanded(rules, next, event)
    case "removed": {
      const state = Backend.removed(rules, next, event)
      // The commands of `leave` come first, because they may quote the player too.
      return event.erases ? erased(rules, completed(rules, state), event) : state
    }
    case "finished":
      return Backend.finished(next, event)
    case "substituted":
      return Players.substituted(rules, next, event.seat)
    case "abandoned":
      return Players.abandoned(next)
    case "moderated":
      return Players.moderated(rules, next, event.measure)
    case "settled":
      return settled(rules, next, event)
    case "matched":
      return MatchRequests.after(rules, next, event.request)
    case "ended":
      return ending(next, event.why)
    case "reigned":
      return reigned(next, event)
    case "sealed":
      return { ...next, sealed: event.version }
    case "timed":
      return {
        ...next,
        ...RoomTime.datedBy(event, next.clock),
        ...(next.time && event.countsPauses !== undefined && { time: Pauses.switched(next.time, event.countsPauses) })
      }
    case "placed":
      return Placement.placed(next, event)
    case "continued":
      return Placement.continued(rules, next, event)
    case "recalled":
    case "opened":
      return next
  }
}

/**
 * Like `apply`, for events that no host has tried. If the game's rules throw, the room ends at this event, identically
 * on all nodes. If they throw while opening the room, it is not created.
 */
export const applyUntried = (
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
    return endedByRules(state, event)
  }
}

/** The room after an event that has made its rules throw. */
export const endedByRules = (state: RoomState | null, event: Event): RoomState | Refusal => {
  if (state === null) return "not-open"
  // The handler has run, even if `onAnswer` throws.
  return ending({ ...(event._tag === "settled" ? Outbox.without(state, event.key) : state), seq: event.seq }, "rules")
}

/** A room with waiting effects stays without players until they have been handled, unless its counters have run out. */
const ending = (before: RoomState, why: EndReason | undefined): RoomState => {
  const state = Outbox.withoutLoad(before)
  return {
    ...withFormer(state, idsOf(state.seats)),
    ...(why !== undefined && { why }),
    ...(why !== "numbers" && Outbox.pendingIn(state).length > 0 ? { closing: true, seats: [] } : { ended: true })
  }
}

const settled = (rules: AnyRules, before: RoomState, { answer, key }: EventOf<"settled">): Applying => {
  const pending = Outbox.pendingIn(before).find((one) => one.key === key)
  const state = Outbox.without(before, key)
  if (state.closing === true) return ending(state, undefined)
  if (pending?._tag === "load") {
    return Players.loaded(rules, withRecords(state, pending, answer.ok ? answer.value as LoadedRecords ?? [] : []))
  }
  return pending?._tag !== "effect" || pending.round !== (state.match?.round ?? 0) || !rules.has.onAnswer
    ? state
    : state.suspended !== undefined
    ? {
      ...state,
      suspended: { ...state.suspended, answers: [...state.suspended.answers, { effect: pending.effect, answer }] }
    }
    : Actions.unlessOver(rules, afterCall(rules, state, "onAnswer", pending.effect, answer))
}

const takesOut = ({ _tag }: Command): boolean => _tag === "resign" || _tag === "remove" || _tag === "ban"

/** Carries out the rules' commands in order. A removal calls `leave`, which may return more. */
const carriedOut = (rules: AnyRules, { commands = [], ...before }: Applying): RoomState => {
  const next = commands.reduce<Applying>((state, command) => {
    if (command._tag === "options") throw new TypeError("The options can change only in the lobby.")
    if (command._tag === "close") return toBeClosed(state)
    if (command._tag === "alarm" || command._tag === "turn" || command._tag === "end") return state
    if (command._tag === "resign") return Players.resigned(rules, state, command.seat)
    if (command._tag === "finish") return Players.finished(rules, state, command.seat)
    if (command._tag === "start") return Players.started(rules, state, command)
    if (command._tag === "announce") return Announcing.announced(rules, state, command)
    if (command._tag === "ban") return Players.banned(rules, state, command.hash)
    if (command._tag === "mention") return withMention(state, command.account)
    if (command._tag === "change") return command.of(state)
    return command._tag === "emit" ? Outbox.emitted(rules, state, command.effect) : Players.ruled(rules, state, command)
  }, commands.some(takesOut) ? Results.decided(rules, before, commands) : before)
  return completed(rules, next)
}

const opened = (rules: AnyRules, event: EventOf<"opened">, reign: ReignRef): RoomState => ({
  room: event.room,
  seq: event.seq,
  clock: 0 as RoomState["clock"],
  reign,
  // A lineage that covers the positions of an undone room tells that room's players of their loss.
  lineage: [{ reign, seq: event.predecessor?.why === "undone" ? 1 as Seq : event.seq, clock: 0 as RoomState["clock"] }],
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
  ...(RoomTime.keepsTime(rules) && { time: RoomTime.begun }),
  ...(event.isTried && { isTried: true }),
  ...(event.marksPlay && { playedAt: 0 as Seq }),
  ...(event.rules && { rules: event.rules }),
  ...RoomTime.datedBy(event, 0),
  game: Players.initialGame(rules, event, event.options)
})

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

/** The standings, or none if the rules throw, so that everything else keeps working. */
export const standingsOf = <Standing>(
  rules: Scored<Standing>,
  { game, suspended }: RoomState
): ReadonlyArray<Standing> => {
  if (suspended?.loopsIn !== undefined && suspended.rule === "scores") return []
  try {
    return rules.outcome(game).standings
  } catch {
    return []
  }
}

// -------------------------------------------------------------------- ticks

const stepped = (rules: AnyRules, room: RoomState, inputs: ReadonlyArray<SeatInput<unknown>>): Transition => {
  const result = callPublicly(rules, room, ["step", inputs])
  noteStep(room.game, result)
  return result
}

const tick = (rules: AnyRules, state: RoomState, event: Omit<EventOf<"tick">, "_tag">): Applying => {
  const seats = event.inputs.length === 0 ? (state.seats as Array<SeatRecord>) : [...state.seats]
  const inputs: Array<SeatInput<unknown>> = []
  let isPlayed = false
  for (const [seat, number, input] of event.inputs) {
    if (number === bySubstitute && (state.placed || state.match?.substituted.includes(seat))) {
      inputs.push({ seat, input })
    }
    const at = indexOfSeat(state.seats, seat)
    const record = seats[at]
    if (record === undefined || number !== record.lastInput + 1) continue
    const moved = copyOf(record)
    moved.lastInput = number
    moved.inputHash = chainInput(record.inputHash, number, input)
    seats[at] = moved
    isPlayed ||= record.profile.bot !== true
    if (state.moderation?.muted.includes(seat) !== true) inputs.push({ seat, input })
  }
  if (state.paused !== undefined) {
    const match = Placement.postponed(state.match, 1)
    return copyOf({ ...state, seq: event.seq, clock: state.clock + 1 as Clock, seats, match })
  }
  const steps = state.match === null && state.suspended === undefined && !isFinished(state)
  const result = steps ? stepped(rules, state, inputs) : null
  const next = copyOf(state)
  next.seq = event.seq
  next.clock = state.clock + 1 as Clock
  next.seats = seats
  if (isPlayed && next.playedAt !== undefined) next.playedAt = event.seq
  if (result !== null) next.game = result.state
  if (next.suspended !== undefined) return next
  if (next.match !== null) return tickMatch(rules, next, next.match, inputs)
  // Nearly every tick has no commands, and is spared a second copy.
  return result === null || result.commands.length === 0 ? next : withResult(next, result)
}

/** The clock advances in every stage, but the game only steps while `playing`. `state` is the tick's own copy. */
const tickMatch = (
  rules: AnyRules,
  state: Copy<RoomState>,
  before: MatchRecord,
  inputs: ReadonlyArray<SeatInput<unknown>>
): Applying => {
  const match = before.until === null ? before : Match.ticked(before, around(rules, state))
  if (match.stage !== "playing") {
    state.match = inputs.reduce((now, { input, seat }) => Match.hold(now, seat, input), match)
    return state
  }
  if (state.began?.play === null) state.began = { ...state.began, play: state.seq }
  const still = match.held.length === 0 ? match : { ...match, held: [] }
  // The rules get the clock from before the tick, as they do without a match.
  const room = copyOf(state)
  room.clock = state.clock - 1 as Clock
  room.match = still
  const result = stepped(rules, room, played(match, inputs))
  state.game = result.state
  const next = result.commands.length === 0 ? state : withResult(state, result)
  const now = rules.outcome(next.game).over ? Match.over(still) : still
  return now === next.match ? next : copyOf({ ...next, match: now })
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
 * of the game, and the fields that stored hashes do not cover.
 */
export const hash = (state: RoomState): number => {
  const { barredAliases: _b, former: _f, isTried: _t, nonces: _n, reign: _, rules: _r, undo: _u, ...rest } = state
  return StateHash.hash({
    ...rest,
    barredEarlier: undefined,
    dated: undefined,
    playedAt: undefined,
    // Hashing a long queue would delay a tick. The hashes of earlier releases cover theirs, which has no leases.
    ...(rest.queue?.leases && { queue: undefined }),
    retried: undefined,
    ...(rest.time && { time: Pauses.switched(rest.time, false) }),
    seats: rest.seats.map(({ aliases: _a, current: _, ...record }) => record)
  })
}

/** Compares two log heads by reign, then by event number. Positive if `a` is further ahead. */
export const compareHeads = (
  a: { readonly reign: ReignRef; readonly seq: Seq },
  b: { readonly reign: ReignRef; readonly seq: Seq }
): number => compare(a.reign, b.reign) || a.seq - b.seq

/**
 * Whether a log that ends at `head` is a prefix of this state's log. Returns true if the lineage does not reach back
 * that far.
 */
export const contains = (
  state: Pick<RoomState, "lineage" | "seq">,
  head: { readonly reign: ReignRef; readonly seq: Seq }
): boolean => {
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
export const lastCommonTick = (a: RoomState, b: RoomState): Clock => {
  const common = a.lineage.findLastIndex((entry) => b.lineage.some((other) => equals(other.reign, entry.reign)))
  if (common < 0) return 0 as Clock
  const other = b.lineage.findIndex((entry) => equals(entry.reign, a.lineage[common]!.reign))
  return Math.min(a.lineage[common + 1]?.clock ?? a.clock, b.lineage[other + 1]?.clock ?? b.clock) as Clock
}
