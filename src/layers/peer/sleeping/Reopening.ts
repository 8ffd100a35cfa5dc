/** Decides whether the running game can continue a sleeping room. */
import { originOf } from "../../../core/host/RulesId.ts"
import { closedRoom, type RoomProblem } from "../../../core/replication/updates/ClosedRoom.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { wear, wornMax } from "../../../core/room/Wear.ts"
import type { Change } from "../../../games/Change.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { load } from "../../../games/Load.ts"

export interface Reopened {
  readonly state: RoomState
  /** Set if other rules have saved the room. */
  readonly change: Change | null
}

export interface Rules {
  readonly game: AnyGame
  readonly changeOf: (state: RoomState) => Change | null
}

/** `version` is the one that saved the state. */
export const reopened = ({ changeOf, game }: Rules, version: number, state: RoomState): Reopened | RoomProblem => {
  const saved = `Room "${state.room}" was saved by version ${version} of ${game.name}`
  const closed = closedRoom(game, state.room, originOf(state)!.version)
  const barred = (detail: string): RoomProblem => ({ ...closed, detail })
  if (wear(state) > wornMax) return barred(`${saved}, but its counters are out of range.`)
  const change = changeOf(state)
  if (change !== null) return change._tag === "stranded" ? barred(change.problem) : { state, change }
  const loaded = load(game, state)
  return loaded._tag !== "blocked"
    ? { state, change }
    : barred(`${saved}, whose State has changed without a new version: ${loaded.reason}.`)
}
