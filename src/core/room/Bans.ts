/** Keeps people out of a room altogether, whether they play or watch. It stores only hashes, so an erasure leaves a ban in force. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { TokenHash } from "../../protocol/Ids.ts"
import { bannedMax, barredEarlierDigits, barredEarlierMax } from "../../protocol/Moderation.ts"
import { hashToken, tokenOfAccount } from "./SeatTokens.ts"

export const hashOfAccount = (id: string): TokenHash => hashToken(tokenOfAccount({ id }))

export const isBanned = ({ banned }: Pick<RoomState, "banned">, hash: TokenHash): boolean =>
  banned?.includes(hash) === true

const shortened = (hash: TokenHash): string => hash.slice(0, barredEarlierDigits)

/** Keeps the hashes that a full list has dropped, so that those players still get no seat. */
export const withBarredEarlier = <State extends RoomState>(state: State, dropped: ReadonlyArray<TokenHash>): State =>
  dropped.length === 0
    ? state
    : { ...state, barredEarlier: [...state.barredEarlier ?? [], ...dropped.map(shortened)].slice(-barredEarlierMax) }

export const wasBarredEarlier = ({ barredEarlier }: Pick<RoomState, "barredEarlier">, hash: TokenHash): boolean =>
  barredEarlier?.includes(shortened(hash)) === true

export const withBan = <State extends RoomState>(state: State, hash: TokenHash): State => {
  if (isBanned(state, hash)) return state
  const all = [...state.banned ?? [], hash]
  return withBarredEarlier({ ...state, banned: all.slice(-bannedMax) }, all.slice(0, -bannedMax))
}
