/** Seat assignment. Pure, so a host and a committed log reach the same decisions. */
import type { EventOf, SeatRecord } from "../protocol/Event.ts"
import type { PeerId, Profile, SeatToken, TokenHash } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import type { CurrentToken } from "../protocol/SeatTokens.ts"
import * as Moderation from "./Moderation.ts"
import { unlike } from "./PlayerColors.ts"
import type { AnyRules, Draft, RoomState } from "./Room.ts"
import { proves } from "./SeatTokens.ts"

/** The rules of a game together with its number of seats. */
export interface SeatedRules extends AnyRules {
  readonly seats: { readonly max: number }
}

/** The number of seats in a room with these options. Falls back to `seats.max` if the game's `players` throws. */
export const limit = ({ match, seats }: SeatedRules, options: RoomOptions | null): number => {
  try {
    return match?.players(options).max ?? seats.max
  } catch {
    return seats.max
  }
}

/** A player who asks for a seat. */
export interface Taker {
  readonly tokenHash: TokenHash
  readonly profile: Profile
  /** The node that serves the player's client. */
  readonly node: PeerId
  /** The seat's current token. */
  readonly proof?: SeatToken
  /** The token that replaces it. */
  readonly next?: CurrentToken
}

/**
 * The events that return a player's existing seat: none if it is already active on that node, or if it is on another
 * node and the request does not replace its current token. Null if the player has no seat.
 *
 * A repeated move finds its proof spent and the seat already there, so it changes nothing. `needsProof` is false only
 * for the stored requests of releases in which the hash was enough.
 */
export const back = (
  state: RoomState,
  { next, node, proof, tokenHash }: Taker,
  needsProof = true
): ReadonlyArray<Omit<EventOf<"back">, "seq">> | null => {
  const record = state.seats.find((one) => one.tokenHash === tokenHash)
  if (record === undefined) return null
  const event = { _tag: "back", seat: record.seat, node } as const
  const isThere = record.node === node
  const isNew = !isThere || next?.hash !== record.current?.hash
  if (next !== undefined && isNew && proves(proof, record)) return [{ ...event, current: next }]
  return (isThere ? record.awaySince === null : needsProof) ? [] : [event]
}

/**
 * The events that assign a new seat, or the reason for refusing one. In a full room, a newcomer displaces a player who
 * is away, and a person displaces a bot.
 */
export const fresh = (
  state: RoomState,
  { next, node, profile, tokenHash }: Taker,
  seatsMax: number
): ReadonlyArray<Draft> | "full" | "locked" | "removed" => {
  const refusal = Moderation.refusalOf(state, tokenHash)
  if (refusal !== null) return refusal
  const isHere = ({ awaySince }: SeatRecord) => awaySince === null
  const isFull = state.seats.filter(isHere).length >= seatsMax
  const bot = isFull && profile.bot !== true
    ? state.seats.find((one) => isHere(one) && one.profile.bot === true)
    : undefined
  if (isFull && bot === undefined) return "full"
  const gone = bot ?? (state.seats.length >= seatsMax ? state.seats.find((one) => !isHere(one)) : undefined)
  const colors = new Set(state.seats.filter((one) => one !== gone).map((one) => one.profile.color))
  return [
    ...(gone === undefined ? [] : [{ _tag: "left" as const, seat: gone.seat }]),
    {
      _tag: "seated",
      seat: state.nextSeat,
      tokenHash,
      profile: { ...profile, color: unlike(profile.color, colors) },
      node,
      ...(next !== undefined && { current: next })
    }
  ]
}
