/** Reads a committed game's stored log without running Raft. */
import { describe } from "../../../core/data/text/Thrown.ts"
import { rulesOf } from "../../../core/host/RulesId.ts"
import type { Stored } from "../../../core/raft/Entry.ts"
import type { Bounds } from "../../../core/raft/Sessions.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { originOf } from "../../../upgrade/CommittedLog.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"
import { replay } from "../../consensus/raft/StoredPayloads.ts"
import { RoomsMachine } from "./RoomsMachine.ts"

export interface Contents {
  /** Each names its rules. */
  readonly rooms: ReadonlyArray<RoomState>
  readonly unreadable: ReadonlyArray<RoomId>
}

/** The rooms after the last entry, whether that is committed or not, or the reason why they are unknown. */
export const contentsOf = (game: AnyGame, stored: Stored, rules: RulesId, sessions: Bounds): Contents | string => {
  try {
    const machine = new RoomsMachine(game, rulesOf(game), originOf(stored, rules, sessions))
    replay(stored, machine, sessions)
    const { all, blocked, problem } = machine
    return problem ?? {
      rooms: [...all.rooms.values()].map((state) => upgradeRoom(state, game, rules)),
      unreadable: [...blocked.keys()].filter((room) => !all.rooms.has(room))
    }
  } catch (thrown) {
    return describe(thrown)
  }
}
