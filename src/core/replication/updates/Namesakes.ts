/** Decides which of two matches of one name continues. They come about while no migration connects two versions of a game. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Listing } from "../../../protocol/Listing.ts"
import type { Discarded } from "../../../protocol/Operation.ts"
import { originOf } from "../../host/RulesId.ts"
import type { AnyRules } from "../../room/Rules.ts"

/** Whether nothing is lost with this room. */
export const isUnused = ({ backend, nextSeat, outbox, receipts }: RoomState): boolean =>
  backend === undefined && nextSeat === 1 && (receipts?.kept.length ?? 0) + (outbox?.count ?? 0) === 0

/** A player who has left may have moved. */
export const hasMoves = ({ backend, nextSeat, receipts, seats }: RoomState): boolean =>
  backend !== undefined || nextSeat > seats.length + 1 || seats.some(({ lastInput }) => lastInput > 0) ||
  (receipts?.kept.length ?? 0) > 0

/**
 * Whether the match that ran `later` keeps the name. A match with moves wins, then one with players, then the longer one.
 * `isSettled`: an earlier release has gone on with the later one, and updating hostless must not end a match.
 */
export const laterContinues = (earlier: RoomState, later: RoomState, isSettled: boolean): boolean => {
  if (isSettled && hasMoves(later)) return true
  const by = (measure: (state: RoomState) => number | boolean): number =>
    Number(measure(later)) - Number(measure(earlier))
  return (by(hasMoves) || by(({ seats }) => seats.length > 0) || by(({ seq }) => seq)) >= 0
}

export const describeDiscarded = (key: string, state: RoomState): Discarded => ({
  key,
  room: state.room,
  version: originOf(state)?.version ?? 0,
  events: state.seq,
  players: state.seats.map(({ account, profile }) => account?.id ?? profile.name)
})

interface Versioned extends AnyRules {
  readonly name: string
  readonly version: number
  readonly startsAfreshAt?: number
}

/** A match of an earlier version that keeps its name closed, because the migration may have been forgotten. */
export interface Reservation {
  readonly room: RoomId
  readonly seed: number
  readonly version: number
  /** When the match expires, in milliseconds since 1970. */
  readonly untilMs: number
}

/** Whether the game waits for a migration of this version's matches. It must have none. */
export const awaitsMigration = ({ lifetime, startsAfreshAt = 0, version: own }: Versioned, version: number): boolean =>
  lifetime !== undefined && version < own && version >= startsAfreshAt

/** `usedAtMs` is when the match last had a player. Null if the name is free. */
export const reservationFor = (
  game: Versioned,
  match: Omit<Reservation, "untilMs">,
  { stage, status }: Pick<Listing, "stage" | "status">,
  usedAtMs: number
): Reservation | null =>
  awaitsMigration(game, match.version) && stage !== "over" && status !== "over"
    ? { room: match.room, seed: match.seed, version: match.version, untilMs: usedAtMs + game.lifetime!.roomMs }
    : null

export const reservationOf = (game: Versioned, version: number, state: RoomState): Reservation | null => {
  const { backend, ended, match, room, seed, time } = state
  if (ended || isUnused(state) || time?.originMs == null) return null
  const stage = match?.stage ?? (backend?.finished === undefined ? null : "over")
  return reservationFor(game, { room, seed, version }, { stage }, time.originMs + time.usedMs)
}

/** For the log and the operator. */
export const whyReserved = ({ name, version }: Versioned, { room, version: old }: Reservation): string =>
  `Room "${room}" was saved by version ${old} of ${name}: version ${version} has no migration for it. ` +
  `Add migrations[${old}] to continue the match, or startsAfreshAt: ${version} to give it up.`
