/** Reads and updates what a room records for its backend. None of it needs the rules. */
import { accountsMax, type BackendRecord, callsMax, noNode } from "../../protocol/BackendRecord.ts"
import type { Event, RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"

export const withRecord = <State extends RoomState>(state: State, change: BackendRecord): State => (
  { ...state, backend: { ...state.backend, ...change } }
)

export const withCall = <State extends RoomState>(state: State, call: number): State =>
  withRecord(state, { calls: [...state.backend?.calls ?? [], call].slice(-callsMax) })

/** Whether the backend has created or imported the room. */
export const isManaged = ({ backend }: RoomState): boolean => (backend?.created ?? backend?.imported) !== undefined

/** Whether the backend has ended a game without matches, which has no stage to say so. */
export const isFinished = ({ backend, match }: RoomState): boolean => match === null && backend?.finished !== undefined

export const isUnclaimed = ({ node }: SeatRecord): boolean => node === noNode

/** The name of a reserved seat until its player brings one. */
export const placeholderName = (seat: SeatId): string => `Player ${seat}`

export const admits = (admitted: BackendRecord["admitted"], accountId: string | undefined): boolean =>
  admitted === undefined || (accountId !== undefined && admitted.includes(accountId))

/** Passes a guest's reservation on to the account, so that removing the account ends it. */
export const withSuccessor = <State extends RoomState>(state: State, guest: string | undefined, id: string): State => {
  const admitted = state.backend?.admitted
  return admitted === undefined || admitted.includes(id)
    ? state
    : withRecord(state, { admitted: admitted.map((one) => one === guest ? id : one) })
}

export const idsOf = (seats: ReadonlyArray<SeatRecord>): ReadonlyArray<string> =>
  seats.flatMap(({ account }) => account?.id ?? [])

/** The accounts that have a seat in the room, or have had one. */
export const accountsIn = ({ former, seats }: RoomState): ReadonlyArray<string> => [
  ...new Set([...former?.ids ?? [], ...idsOf(seats)])
]

/** Whether anybody but this account has had a seat: another account, a guest, or a bot that has left. */
export const isShared = (state: RoomState, account: string): boolean => {
  const { former, nextSeat, seats } = state
  const leftByAccounts = (former?.ids.length ?? 0) + (former?.repeats ?? 0)
  return accountsIn(state).some((id) => id !== account) ||
    seats.some((record) => record.account === undefined && record.profile.bot !== true) ||
    nextSeat - 1 > seats.length + leftByAccounts
}

/** Remembers accounts that lose their seats, so that erasing one of them still finds the room. */
export const withFormer = <State extends RoomState>(state: State, added: ReadonlyArray<string>): State => {
  if (added.length === 0) return state
  const ids = [...new Set([...state.former?.ids ?? [], ...added])]
  const overflow = ids.length > accountsMax && { isPartial: true }
  const repeats = (state.former?.repeats ?? 0) + added.filter((id) => state.former?.ids.includes(id)).length
  return {
    ...state,
    former: { ...state.former, ids: ids.slice(-accountsMax), ...overflow, ...repeats > 0 && { repeats } }
  }
}

/** The same for a spectator. */
export const withMention = <State extends RoomState>(state: State, id: string): State =>
  accountsIn(state).includes(id) ? state : withFormer(state, [id])

export const isErasure = (event: Event): boolean => event._tag === "removed" && event.erases === true
