/**
 * The seats used in one browser, so that a player who closed the page can resume while the room still keeps the seat.
 */
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import type { Stage } from "../../../protocol/Match.ts"
import type { TokenChain } from "../../../protocol/SeatTokens.ts"
import type { Welcome } from "../../../protocol/Session.ts"
import { isUnlisted } from "../../../protocol/Unlisted.ts"
import type { RoomView } from "../../../protocol/View.ts"
import type { Player } from "./State.ts"

export interface KeptSeat extends Pick<Player, "profile" | "token"> {
  /** The tokens that have replaced the first one. */
  readonly tokens?: TokenChain
  readonly room: RoomId
  readonly seat: SeatId
}

/** The number of seats remembered, which is enough for the recent players on one machine. */
export const keptMax = 8

export const without = (kept: ReadonlyArray<KeptSeat>, token: string): ReadonlyArray<KeptSeat> =>
  kept.filter((one) => one.token !== token)

/** Adds a seat at the front, replacing any other with the same token. */
export const including = (kept: ReadonlyArray<KeptSeat>, seat: KeptSeat): ReadonlyArray<KeptSeat> =>
  [seat, ...without(kept, seat.token)].slice(0, keptMax)

/**
 * The remembered seats that this room shows as away. The name must match too, since the number may now be someone
 * else's.
 */
export const offered = (kept: ReadonlyArray<KeptSeat>, { room, seats }: RoomView): ReadonlyArray<KeptSeat> =>
  kept.filter((one) => {
    const record = one.room === room ? seats[one.seat] : undefined
    return record?.away === true && record.profile.name === one.profile.name
  })

/** A bot may hold a seat until its match ends, and an unlisted room waits for its creator. */
const heldMs = 600_000

/** For how long a seat on this server is worth offering after its player has gone. `seatMs` is from the game's lifetime. */
export const offeredMs = (
  { lifetimeMs, seatKeptMs = 0 }: Pick<typeof Welcome.Type, "lifetimeMs" | "seatKeptMs">,
  seatMs: number | undefined,
  room: RoomId,
  stage: Stage = "lobby"
): number => {
  const mayBeHeld = isUnlisted(room) || (stage !== "lobby" && stage !== "over")
  return seatMs ?? lifetimeMs ?? Math.max(seatKeptMs, mayBeHeld ? heldMs : 0)
}

/** Whether `chain` has the newest token of `other`, so that it can take its place. */
export const covers = (chain: TokenChain | null, other: TokenChain | undefined): boolean =>
  other === undefined || (chain !== null && [chain.next, ...chain.earlier].includes(other.next))
