/** A position may have seats whose players are not here. To the rules they are unchanged, and any newcomer can take one. */
import type { EventOf, RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import type { TokenHash } from "../../protocol/Ids.ts"
import { vacantNode } from "../../protocol/Placement.ts"
import type { Taker } from "./Seats.ts"

export const isVacant = ({ node }: SeatRecord): boolean => node === vacantNode

/** The seat keeps its token's hash, so that its own player finds it again, unless that player has another seat by now. */
export const vacated = (
  { aliases: _a, current: _c, ...record }: SeatRecord,
  others: ReadonlyArray<SeatRecord> = []
): SeatRecord => {
  const isInUse = others.some(({ tokenHash }) => tokenHash === record.tokenHash)
  return { ...record, node: vacantNode, ...(isInUse && { tokenHash: `${record.seat}`.padStart(64, "0") as TokenHash }) }
}

/** The event that gives the player a vacant seat, or null. */
export const claim = (
  { seats }: RoomState,
  { account, next, node, profile: { options: _, ...profile }, tokenHash }: Taker
): Omit<EventOf<"seated">, "seq"> | null => {
  const vacant = seats.filter(isVacant)
  const record = seats.find((one) => one.tokenHash === tokenHash)
    ?? vacant.find((one) => one.profile.bot === profile.bot) ?? vacant[0]
  if (record === undefined || !isVacant(record)) return null
  const player = {
    tokenHash,
    node,
    ...(next && { current: next }),
    ...(account && { account }),
    ...(record.options && { options: record.options })
  }
  return { _tag: "seated", seat: record.seat, profile: { ...profile, color: record.profile.color }, ...player }
}
