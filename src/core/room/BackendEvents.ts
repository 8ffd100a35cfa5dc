/** Applies the events that a backend's changes have become. Their host has checked them. */
import { noNode } from "../../protocol/BackendRecord.ts"
import { type EventOf, RoomSnapshot, type RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { StoredResult } from "../../protocol/Results.ts"
import { storedReason } from "./Actions.ts"
import { forgotten } from "./Announcing.ts"
import { afterCall, type Applying, callIn, withResult } from "./Applying.ts"
import { idsOf, placeholderName, withCall, withRecord } from "./BackendRecord.ts"
import { hashOfAccount, withBan } from "./Bans.ts"
import * as CommandKeys from "./CommandKeys.ts"
import { isEnvelope } from "./context/OwnState.ts"
import * as Match from "./Match.ts"
import * as Outbox from "./Outbox.ts"
import * as Players from "./Players.ts"
import * as EarlierResults from "./results/EarlierResults.ts"
import * as Results from "./results/Results.ts"
import { endOf, winnersOf } from "./results/Winners.ts"
import type { AnyRules } from "./Rules.ts"
import { hasRecords } from "./Stakes.ts"

// -------------------------------------------------------------------- erasing an account

// Makes a room forget an account that has no seat any more.

interface Named {
  readonly seat: SeatId
  readonly id: string | null
  readonly name: string
}

const resultsWithout = ({ leavers, outbox, result }: RoomState, id: string): Partial<RoomState> => {
  const anonymous = <Player extends Named>(player: Player): Player =>
    player.id === id ? { ...player, id: null, name: placeholderName(player.seat) } : player
  const without = <Result extends StoredResult>(one: Result): Result => ({
    ...one,
    players: one.players.map(anonymous)
  })
  const { data: _, ...shown } = result ?? {}
  return {
    ...leavers && { leavers: leavers.map(anonymous) },
    ...result && { result: without(shown as typeof result) },
    ...outbox && {
      outbox: {
        ...outbox,
        leavers: outbox.leavers.map(anonymous),
        pending: outbox.pending.map((one) => one._tag === "result" ? { ...one, result: without(one.result) } : one)
      }
    }
  }
}

const withoutResultData = (game: unknown): unknown => {
  if (!isEnvelope(game) || game.result?.data === undefined) return game
  const { data: _, ...result } = game.result
  return { ...game, result }
}

/** Events, the data of a result, reasons for refusals and copies of earlier states may all quote the account. */
const recordsWithout = (rules: AnyRules, { retried: _, ...state }: RoomState, id: string): RoomState => {
  const { former, moderation, receipts, undo } = state
  const kept = receipts?.kept.map((receipt) => ({
    ...receipt,
    refusals: receipt.refusals.map(([index]) => [index, "The move was refused."] as const)
  }))
  return {
    ...state,
    ...forgotten(rules, state, state.seq),
    game: withoutResultData(state.game),
    ...former && { former: { ...former, ids: former.ids.filter((other) => other !== id) } },
    ...moderation && { moderation: { ...moderation, last: null } },
    ...resultsWithout(state, id),
    ...receipts && kept && { receipts: { ...receipts, kept } },
    ...undo && { undo: { ...undo, points: [] } }
  }
}

/** The backend's rules can end a match in any of its stages. */
const unlessOver = (rules: AnyRules, state: Applying): Applying =>
  state.match !== null && Match.isOn(state.match) && rules.outcome(state.game).over
    ? { ...state, match: Match.over(state.match) }
    : state

export const erased = (rules: AnyRules, before: RoomState, { account, seat }: EventOf<"removed">): Applying =>
  account === null
    ? before
    : unlessOver(rules, afterCall(rules, recordsWithout(rules, before, account), "onErase", { id: account, seat }))

// -------------------------------------------------------------------- the events

type Creation = NonNullable<EventOf<"opened">["creation"]>

const allAway = (rules: AnyRules, state: Applying): Applying =>
  state.seats.reduce((now, { awaySince, seat }) => awaySince === null ? Players.away(rules, now, seat) : now, state)

/** The players join and are then away, so the rules need no third kind of seat. */
export const created = (rules: AnyRules, empty: RoomState, creation: Creation): Applying => {
  const { atMs, digest, isOpen, isWatchable, seats, start } = creation
  const seated = seats.reduce<Applying>(
    (now, one) =>
      Players.seated(rules, now, { ...one, _tag: "seated", seq: now.seq, seat: now.nextSeat, node: noNode }),
    { ...empty, ...(empty.time && { time: { ...empty.time, originMs: atMs } }) }
  )
  const state = withRecord(seated, {
    created: digest,
    ...(!isOpen && { admitted: idsOf(seated.seats) }),
    ...isWatchable && { isWatchable }
  })
  if (state.match === null) return allAway(rules, state)
  if (!start) return { ...state, seats: state.seats.map((record) => ({ ...record, awaySince: state.clock })) }
  const match = { ...Match.opened, stage: "playing", round: 1, players: state.seats.map(({ seat }) => seat) } as const
  return allAway(rules, Players.begun(rules, { ...state, match }))
}

const readSnapshot = /* @__PURE__ */ bodyReader(RoomSnapshot)

/**
 * A stored room as the start of a new log, whose identity is in `empty`. Every position in the old log becomes that of this
 * event. Waiting effects keep their keys, and later ones get the new salt.
 */
export const imported = (rules: AnyRules, empty: RoomState, bytes: Uint8Array): Applying => {
  const read = readSnapshot(bytes)
  if (read === null) throw new TypeError("The imported room cannot be decoded.")
  const stored = EarlierResults.withEdition(read, empty.edition)
  const { backend, banned, barredAliases, clock, former, game, match, moderation, nextSeat, options, outbox } = stored
  const { barredEarlier, isParty, leavers, lineup, receipts, restarts, result, secret, start, suspended, time } = stored
  const { seq } = empty
  const state: RoomState = {
    ...Results.reset(empty, false),
    clock,
    game,
    match,
    nextSeat,
    options,
    lineage: empty.lineage.map((entry) => ({ ...entry, clock })),
    seats: stored.seats.map((record) => ({
      ...record,
      node: noNode,
      awaySince: record.awaySince === null && !suspended ? null : clock
    })),
    ...forgotten(rules, stored, seq),
    ...(empty.dated && { dated: { ...empty.dated, clock } }),
    ...(backend && { backend }),
    ...(banned && { banned }),
    ...(barredAliases && { barredAliases }),
    ...(barredEarlier && { barredEarlier }),
    ...(former && { former }),
    ...(isParty && { isParty }),
    ...(lineup && { lineup }),
    ...(stored.roster && { roster: stored.roster }),
    ...(start && { start }),
    ...(leavers && { leavers }),
    ...(result && { result }),
    ...(moderation && { moderation: { ...moderation, last: null } }),
    ...(outbox && { outbox: { ...outbox, pending: outbox.pending.map((one) => ({ ...one, seq })) } }),
    ...(receipts && { receipts: { kept: receipts.kept.map((one) => ({ ...one, seq })), forgottenUpTo: seq } }),
    ...(restarts !== undefined && { restarts }),
    ...(secret !== undefined && { secret }),
    ...(suspended && { suspended }),
    ...(time && { time })
  }
  return allAway(rules, Outbox.salted(state, empty.outbox?.salt))
}

/** A refusal spends the key too. Otherwise a delayed copy could be applied after the backend has heard of the refusal. */
export const commanded = (
  rules: AnyRules,
  before: RoomState,
  { atMs, command, mark }: EventOf<"commanded">
): Applying => {
  const result = callIn(rules, before, "onCommand", command)
  const { refusal } = result
  const keys = CommandKeys.including(before.backend?.keys ?? [], mark, refusal && storedReason(refusal), atMs)
  const state = withRecord(before, { keys })
  return refusal === null ? unlessOver(rules, withResult(state, result)) : state
}

export const removed = (rules: AnyRules, before: RoomState, { account, bans, seat }: EventOf<"removed">): Applying => {
  const admitted = before.backend?.admitted?.filter((id) => id !== account)
  const state = withRecord(bans && account !== null ? withBan(before, hashOfAccount(account)) : before, {
    ...(admitted && { admitted })
  })
  return seat === null ? state : Players.ruled(rules, state, { _tag: "remove", seat })
}

/** A game without a lobby that its rules have ended keeps their result. */
const withBackendResult = (state: RoomState, result: StoredResult): RoomState => {
  if (state.match === null && Outbox.hasResult(state)) return state
  if ("rated" in result) return Results.recorded(Outbox.withoutLoad(state), result)
  return state.match === null && !hasRecords(state) ? state : EarlierResults.queued(Outbox.withoutLoad(state), result)
}

/** It calls no rule, so that the match of a suspended room can end too. */
export const finished = (before: RoomState, { call, result }: EventOf<"finished">): RoomState => {
  const { match, time } = before
  const { data, round } = result
  const state = {
    ...withBackendResult(before, result),
    // If the match has not begun, nobody has joined its game.
    match: match && Match.over(Match.isOn(match) ? match : { ...match, round, players: [] }),
    ...(time && { time: { ...time, deadlineMs: null } })
  }
  return withCall(withRecord(state, { finished: { round, ...endOf(winnersOf(result), data) } }), call)
}
