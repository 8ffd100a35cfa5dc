/** What a backend has to take back when an update is undone. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { isOn } from "../../room/Match.ts"
import { digest } from "../../room/SeatTokens.ts"

export interface Withdrawal {
  /** The idempotency key: the same for every attempt on every node. */
  readonly key: string
  readonly room: string
  /** The version that is undone. */
  readonly version: number
  /** The `round` of each result that no longer counts. Those matches may be played again, and then get new keys. */
  readonly rounds: ReadonlyArray<number>
  /** How many effects and results the room has emitted since the update. They were its latest. */
  readonly effects: number
  /** Whether the undone version had opened the room, which therefore ends. */
  readonly isDiscarded: boolean
}

const finishedIn = ({ match }: RoomState): number => match === null ? 0 : match.round - Number(isOn(match))

/** `restored` is the state from before the update, or null if there is none. */
export const withdrawalOf = (old: RoomState, restored: RoomState | null, version: number): Withdrawal => {
  const kept = restored === null ? 0 : finishedIn(restored)
  const emitted = old.outbox?.count ?? 0
  return {
    key: digest(`undo ${old.room} ${old.seed} ${version} ${old.clock} ${emitted}`).slice(0, 32),
    room: old.room,
    version,
    rounds: Array.from({ length: Math.max(0, finishedIn(old) - kept) }, (_, at) => kept + at + 1),
    effects: Math.max(0, emitted - (restored?.outbox?.count ?? 0)),
    isDiscarded: restored === null
  }
}
