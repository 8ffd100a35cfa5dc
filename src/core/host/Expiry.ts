/**
 * A host cannot tell a clock that is a month ahead from a month of downtime, so it lets rooms expire in both cases. The
 * storage keeps each room's last state from before that, and this module decides whether the room returns.
 */
import { type Head, lineageMax } from "../../protocol/Event.ts"
import type { ExpiredCopy } from "../../protocol/ExpiredCopy.ts"
import type { Seq } from "../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../protocol/Reign.ts"
import type { RoomTime } from "../../protocol/RoomTime.ts"
import { salted } from "../room/Outbox.ts"
import { phaseOf } from "../room/Phase.ts"
import type { AnyRules, RoomState } from "../room/Room.ts"
import { marginOf } from "../room/RoomTime.ts"
import { isSearch, suspensionEndMs } from "./sequencer/Lifecycle.ts"

type Rules = Pick<AnyRules, "lifetime">
export type Times = Omit<ExpiredCopy, "state" | "version">

const dayMs = 24 * 60 * 60 * 1_000
export const keptMs = 7 * dayMs
/** A copy is deleted once two successive checks have found it old, so a clock that is briefly wrong deletes nothing. */
export const checkEveryMs = 3_600_000

/** Whether the room has expired, or is about to unless a player comes. */
export const isExpiring = ({ lifetime }: Rules, { suspended, time, why }: RoomState): boolean =>
  why === "expired" || (lifetime !== undefined && time !== undefined && suspended === undefined &&
    time.elapsedMs - time.usedMs >= lifetime.roomMs - marginOf(lifetime.roomMs))

/** The later of this node's clock and the one that the room's host has logged. */
export const latestMs = ({ time }: RoomState, wallMs: number): number =>
  Math.max(wallMs, (time?.originMs ?? 0) + (time?.elapsedMs ?? 0))

/** Null if the state is not worth keeping. */
export const copyOf = (rules: Rules, version: number, state: RoomState, wallMs: number): ExpiredCopy | null => {
  const { backend, nextSeat, suspended, time } = state
  const sinceMs = suspended?.atMs ?? (time?.originMs == null ? null : time.originMs + time.usedMs)
  if (sinceMs === null || (nextSeat === 1 && !backend) || !phaseOf(state).isOpen || isExpiring(rules, state)) {
    return null
  }
  if (isSearch(state)) return null
  const usedAtMs = Math.max(0, Math.round(sinceMs))
  const dueAtMs = Math.ceil(suspended ? suspensionEndMs(rules, usedAtMs) : usedAtMs + (rules.lifetime?.roomMs ?? 0))
  return { version, usedAtMs, dueAtMs, expiredAtMs: Math.max(dueAtMs, Math.round(wallMs)), state }
}

/** Whether the clock shows that the room was not due. A clock from long before the room's last use is itself wrong. */
export const wasEarly = ({ dueAtMs, usedAtMs }: Times, wallMs: number): boolean =>
  wallMs > usedAtMs - dayMs && wallMs < dueAtMs - marginOf(dueAtMs - usedAtMs)

export const isOld = ({ expiredAtMs }: Times, wallMs: number): boolean => wallMs > expiredAtMs + keptMs

/** A player who has left may have moved before. */
const hasMoves = ({ backend, nextSeat, receipts, seats }: RoomState): boolean =>
  backend !== undefined || nextSeat > seats.length + 1 || seats.some(({ lastInput }) => lastInput > 0) ||
  (receipts?.kept.length ?? 0) > 0

/**
 * What has become of an expired room's name:
 * - `free`: the room can return.
 * - `unused`: another room has it, but nobody has made a move there, so it makes way.
 * - `taken`: another match has been played under it.
 * - `ending`: a room is about to give it up.
 * - `obsolete`: the room has continued, or has ended for another reason.
 */
export type NameStatus = "free" | "unused" | "taken" | "ending" | "obsolete"

/** `seed` is the expired room's. `latest` is the latest room of that name, or its end. */
export const nameStatus = (rules: Rules, seed: number, latest: RoomState | Head | null): NameStatus => {
  if (latest === null) return "free"
  if (latest.ended === true || !("seats" in latest)) {
    if (latest.seed === seed) return latest.why === "expired" ? "free" : "obsolete"
    return latest.why === undefined ? "free" : "taken"
  }
  if (!phaseOf(latest).isOpen || latest.sealed !== undefined) return "ending"
  if (latest.seed === seed) return isExpiring(rules, latest) ? "ending" : "obsolete"
  return hasMoves(latest) || (latest.predecessor?.why ?? "expired") !== "expired" ? "taken" : "unused"
}

/** Takes back the time that the wrong clock had added before the copy was made. */
const rewound = (time: RoomTime, wallMs: number): RoomTime => {
  const elapsedMs = Math.min(time.elapsedMs, Math.max(time.usedMs, wallMs - (time.originMs ?? 0)))
  return { ...time, elapsedMs, away: time.away.map(([seat, sinceMs]) => [seat, Math.min(sinceMs, elapsedMs)]) }
}

/**
 * The room as it returns: numbered after `last`, the latest event under its name, so that it outranks its own end. It
 * needs a new `salt`, because the effects of its expiry have used the next keys.
 */
export const returned = (
  state: RoomState,
  last: Pick<Head, "seed" | "seq"> | null,
  { reign, salt, wallMs }: { readonly reign: ReignRef; readonly salt: string | undefined; readonly wallMs: number }
): RoomState => {
  const { clock, lineage, seed, time } = state
  const seq = Math.max(state.seq, last?.seq ?? 0) + 1 as Seq
  return salted({
    ...state,
    seq,
    reign,
    isTried: true,
    lineage: equals(state.reign, reign) ? lineage : [...lineage, { reign, seq, clock }].slice(-lineageMax),
    ...(last?.seed !== undefined && last.seed !== seed && { predecessor: { seed: last.seed } }),
    ...(time && { time: rewound(time, wallMs) })
  }, salt)
}

export const messages = {
  returned: "room restored, because a wrong clock had expired it",
  blocked: "cannot restore a room that a wrong clock has expired",
  taken: "another match has been played under its name",
  damaged: "the copy of an expired room is damaged"
}
