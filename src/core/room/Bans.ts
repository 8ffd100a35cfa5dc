/** Keeps people out of a room altogether, whether they play or watch. It stores only hashes, so an erasure leaves a ban in force. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { TokenHash } from "../../protocol/Ids.ts"
import { bannedMax } from "../../protocol/Moderation.ts"
import { hashToken, tokenOfAccount } from "./SeatTokens.ts"

export const hashOfAccount = (id: string): TokenHash => hashToken(tokenOfAccount({ id, data: null }))

export const isBanned = ({ banned }: Pick<RoomState, "banned">, hash: TokenHash): boolean =>
  banned?.includes(hash) === true

export const withBan = <State extends RoomState>(state: State, hash: TokenHash): State =>
  isBanned(state, hash) ? state : { ...state, banned: [...state.banned ?? [], hash].slice(-bannedMax) }
