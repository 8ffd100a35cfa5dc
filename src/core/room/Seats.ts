/** Seat assignment. Pure, so a host and a committed log reach the same decisions. */
import type { Account } from "../../protocol/Account.ts"
import type { EventOf, RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import type { PeerId, SeatId, SeatToken, TokenHash } from "../../protocol/Ids.ts"
import { type Applicant, type MatchView, playersMax, type RoomOptions } from "../../protocol/Match.ts"
import type { CurrentToken } from "../../protocol/SeatTokens.ts"
import { isUnclaimed, placeholderName } from "./BackendRecord.ts"
import { hashOfAccount } from "./Bans.ts"
import * as Match from "./Match.ts"
import * as Moderation from "./Moderation.ts"
import { unlike } from "./PlayerColors.ts"
import type { AnyRules } from "./Rules.ts"
import { isGuest, isGuestSeat, proves } from "./SeatTokens.ts"

/**
 * The seat's index, or -1. A tick looks up each player's seat, so this avoids visiting them all. Seats are in ascending
 * order, unless the inspector or an import has rearranged them.
 */
export const indexOfSeat = (seats: ReadonlyArray<Pick<SeatRecord, "seat">>, seat: SeatId): number => {
  let low = 0
  for (let high = seats.length - 1; low < high;) {
    const middle = low + high >> 1
    if (seats[middle]!.seat < seat) low = middle + 1
    else high = middle
  }
  return seats[low]?.seat === seat ? low : seats.findIndex((record) => record.seat === seat)
}

/** The number of seats in a room with these options. Falls back to `seats.max` if the game's `players` throws. */
export const limit = ({ match, seats }: AnyRules, options: RoomOptions | null): number => {
  try {
    // Other nodes and the journal could not read a room with more seats.
    return Math.min(playersMax, match?.players(options).max ?? seats.max)
  } catch {
    return Math.min(playersMax, seats.max)
  }
}

/** Whether the room's match allows a newcomer to take a seat. */
export const admits = (rules: Pick<AnyRules, "match">, match: Pick<MatchView, "stage"> | null): boolean =>
  match === null || Match.isOpen(match) || rules.match?.lateJoin === true

type Draft = Omit<EventOf<"left">, "seq"> | Omit<EventOf<"seated">, "seq">

/** A player who asks for a seat. */
export interface Taker {
  readonly tokenHash: TokenHash
  readonly profile: Applicant
  /** The node that serves the player's client. */
  readonly node: PeerId
  /** The seat's current token. */
  readonly proof?: SeatToken
  /** The token that replaces it. */
  readonly next?: CurrentToken
  /** The account that the node has verified, and the hash of the seat's current token as that node knows it. */
  readonly account?: Account
  readonly replaces?: TokenHash
  /** See `TakeSeat`. */
  readonly alias?: TokenHash | undefined
}

/**
 * The events that return a player's existing seat: none if it is already active on that node, or if it is on another
 * node and the request does not replace its current token. Null if the player has no seat.
 *
 * A repeated move finds its proof spent and the seat already there, so it changes nothing.
 */
export const back = (
  state: RoomState,
  { account, next, node, profile, proof, replaces, tokenHash }: Taker
): ReadonlyArray<Omit<EventOf<"back">, "seq">> | null => {
  const record = state.seats.find((one) => one.tokenHash === tokenHash)
  if (record === undefined) return null
  const name = record.profile.name === placeholderName(record.seat) ? profile.name : record.profile.name
  const isFirst = isUnclaimed(record) && account !== undefined && account.id === record.account?.id
  const event = { _tag: "back", seat: record.seat, node, ...(isFirst && { arrival: { account, name } }) } as const
  const isThere = record.node === node
  const isNew = !isThere || next?.hash !== record.current?.hash
  const isOwner = record.account === undefined
    ? proves(proof, record)
    : record.account.id === account?.id && replaces === record.current?.hash
  if (next !== undefined && isNew && isOwner) return [{ ...event, current: next }]
  return isThere && record.awaySince !== null ? [event] : []
}

/** The hash of the alias by which the room knows the player's account, if there is one. */
export const formerHashes = (account: Account | undefined): ReadonlyArray<TokenHash> =>
  account?.guest === undefined ? [] : [hashOfAccount(account.guest)]

/** Whether the seat belongs to the guest who has signed in to this account. */
export const isFormerSeatOf = ({ guest }: Account) => ({ account }: SeatRecord): boolean =>
  guest !== undefined && account?.id === guest

/** The event that gives an account its former seat, or the guest's seat whose token it has revealed. None if that token is out of date. */
export const adopt = (
  state: RoomState,
  { profile: { name }, proof, tokenHash }: Taker,
  account: Account
): ReadonlyArray<Omit<EventOf<"adopted">, "seq">> | "removed" => {
  if (Moderation.refusalOf(state, tokenHash) === "removed") return "removed"
  const guest = state.seats.find(isFormerSeatOf(account)) ??
    state.seats.find((record) => isGuestSeat(record) && proves(proof, record))
  return guest === undefined ? [] : [{ _tag: "adopted", seat: guest.seat, tokenHash, name, account }]
}

/**
 * The events that assign a new seat, or the reason for refusing one. In a full room, a person displaces a bot, and a
 * newcomer displaces a player who is away, unless that seat `isReserved`.
 */
export const fresh = (
  state: RoomState,
  { account, alias, next, node, profile: { options, ...profile }, tokenHash }: Taker,
  seatsMax: number,
  isReserved: (record: SeatRecord) => boolean = () => false
): ReadonlyArray<Draft> | "full" | "locked" | "removed" => {
  const refusal = Moderation.refusalOf(state, tokenHash, alias)
  if (refusal !== null) return refusal
  const isHere = (record: SeatRecord) => record.awaySince === null || isReserved(record)
  const isFull = state.seats.filter(isHere).length >= seatsMax
  const bot = isFull && profile.bot !== true
    ? state.seats.find((one) => isHere(one) && one.profile.bot === true)
    : undefined
  if (isFull && bot === undefined) return "full"
  const gone = bot ?? (state.seats.length >= seatsMax ? state.seats.find((one) => !isHere(one)) : undefined)
  const aliases = [...alias !== undefined && isGuest(account) ? [alias] : [], ...formerHashes(account)]
  const colors = new Set(state.seats.filter((one) => one !== gone).map((one) => one.profile.color))
  return [
    ...(gone === undefined ? [] : [{ _tag: "left" as const, seat: gone.seat }]),
    {
      _tag: "seated",
      seat: state.nextSeat,
      tokenHash,
      profile: { ...profile, color: unlike(profile.color, colors) },
      ...(options !== undefined && { options }),
      node,
      ...(next !== undefined && { current: next }),
      ...(account !== undefined && { account }),
      ...(aliases.length > 0 && { aliases })
    }
  ]
}
