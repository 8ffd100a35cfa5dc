/**
 * The state machine of a seat that a token holds. The seat is requested until it appears, requested again if it
 * disappears, and marked away while the player is unreachable. A node drives it from the room's log, and a client from
 * its views.
 */
import type { SeatId } from "../../../protocol/Ids.ts"

/** The token's seat is active `here`, kept for it (`away`), active on another node (`elsewhere`) or `missing`. */
export type Standing =
  | { readonly _tag: "here" | "away" | "elsewhere"; readonly seat: SeatId }
  | { readonly _tag: "missing" }

export interface HeldSeat {
  /** The last reported seat, or null before the first. */
  readonly seat: SeatId | null
  /** Whether the player is reachable. */
  readonly isPresent: boolean
  readonly missingSinceMs: number | null
  /** When the seat was last reclaimed from another node because the player was active here. */
  readonly calledBackAtMs: number
  /** `left`: the player gave up the seat. `gone`: no seat is available for this player any more. */
  readonly end: "left" | "gone" | null
}

export const asked: HeldSeat = {
  seat: null,
  isPresent: true,
  missingSinceMs: null,
  calledBackAtMs: -Infinity,
  end: null
}

/**
 * The action to take. `ask`: request the seat. `quit`: report the player as away. `tell`: report that `seat` has
 * changed.
 */
export type Wanted = "ask" | "quit" | "tell" | null

type Looked = readonly [held: HeldSeat, wanted: Wanted]

/** Records the seat that the token was given. */
export const granted = (held: HeldSeat, seat: SeatId): HeldSeat => ({ ...held, seat, missingSinceMs: null })

/**
 * Checks the token's standing; call it regularly. A seat that has not been here for `patienceMs` is requested. One that
 * moved to another node stays there until the player is active here again.
 */
export const look = (held: HeldSeat, standing: Standing, nowMs: number, patienceMs: number): Looked => {
  if (held.end !== null) return [held, null]
  if (!held.isPresent) return [held, standing._tag === "here" ? "quit" : null]
  if (standing._tag === "here") {
    if (standing.seat !== held.seat) return [granted(held, standing.seat), "tell"]
    return [held.missingSinceMs === null ? held : granted(held, standing.seat), null]
  }
  if (standing._tag === "elsewhere" && held.seat !== null) return [{ ...held, missingSinceMs: null }, null]
  const missingSinceMs = held.missingSinceMs ?? nowMs
  return nowMs - missingSinceMs < patienceMs
    ? [{ ...held, missingSinceMs }, null]
    : [{ ...held, missingSinceMs: null }, "ask"]
}

/**
 * The player sent something here, so reclaim a seat that is active elsewhere, at most once per `patienceMs`. This
 * handles a player who changed nodes during a partition and whom the other side still places at the old node.
 */
export const reclaim = (held: HeldSeat, standing: Standing, nowMs: number, patienceMs: number): Looked =>
  held.end !== null || standing._tag !== "elsewhere" || nowMs - held.calledBackAtMs < patienceMs
    ? [held, null]
    : [{ ...held, calledBackAtMs: nowMs }, "ask"]

/** Sets whether the player is reachable. */
export const present = (held: HeldSeat, isPresent: boolean): Looked =>
  held.end !== null || held.isPresent === isPresent
    ? [held, null]
    : [{ ...held, isPresent }, isPresent ? "ask" : "quit"]

/**
 * A seat request was refused. That is final, unless the room has a seat for the token by now and the refusal is stale.
 */
export const refused = (held: HeldSeat, standing: Standing): HeldSeat =>
  held.end === null && standing._tag === "missing" ? { ...held, end: "gone" } : held

/** No seat is available for this player any more. */
export const lost = (held: HeldSeat): HeldSeat => ({ ...held, end: held.end ?? "gone" })

/** Gives up the seat permanently. */
export const left = (held: HeldSeat): HeldSeat => ({ ...held, end: held.end ?? "left" })
