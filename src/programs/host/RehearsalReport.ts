/** What a deploy would do to each stored room. */
import { rulesOf } from "../../core/host/RulesId.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as Change from "../../games/Change.ts"
import type { AnyGame } from "../../games/Game.ts"
import { load } from "../../games/Load.ts"
import { freshSecret } from "../../layers/hosting/Seeds.ts"
import { readable } from "../../protocol/Ids.ts"

export interface Result {
  /** The name of the file, if not even the room's can be read. */
  readonly room: string
  readonly outcome: "unchanged" | "updated" | "undone" | "aside" | "failed"
  readonly problem?: string
  /** The rule that has suspended the room. The new rules would retry it. */
  readonly suspendedBy?: string
}

export type Judge = (state: RoomState) => Result

export const failed = (room: string, problem: string): Result => ({ room, outcome: "failed", problem })

/** With an older version, it rehearses the undo. */
export const judgeOf = (game: AnyGame, atMs: number): Judge => {
  const rules = rulesOf(game)
  return (state) => {
    const { room } = state
    const change = Change.decide(game, state, { rules, atMs, mayUndo: () => true, newSecret: freshSecret })
    const suspension = state.suspended && { suspendedBy: state.suspended.rule }
    if (change !== null) {
      return change._tag === "stranded"
        ? failed(room, change.problem)
        : { room, outcome: change._tag, ...suspension }
    }
    const loaded = load(game, state)
    return loaded._tag === "blocked" ? failed(room, loaded.reason) : { room, outcome: "unchanged", ...suspension }
  }
}

const wording: Record<Result["outcome"], string> = {
  unchanged: "would continue unchanged",
  updated: "would be updated",
  undone: "would be closed (with --undo-version, returned to the state before an update)",
  aside: "would be set aside (opened by a later version, or unplayed and impossible to convert)",
  failed: "would fail"
}

export const describe = ({ name, version }: AnyGame, rooms: ReadonlyArray<Result>): string =>
  [
    ...rooms.flatMap(({ problem, room }) => problem === undefined ? [] : readable(`${room}: ${problem}`)),
    ...rooms.flatMap(({ outcome, room }) => outcome === "aside" ? readable(`${room}: would be set aside.`) : []),
    ...rooms.flatMap(({ room, suspendedBy }) =>
      suspendedBy === undefined
        ? []
        : readable(
          `${room}: is suspended, because ${suspendedBy} has failed. It continues only if these rules fix that.`
        )
    ),
    `With version ${version} of ${name}:`,
    ...Object.entries(wording).flatMap(([outcome, words]) => {
      const { length } = rooms.filter((one) => one.outcome === outcome)
      return length === 0 && outcome !== "failed" ? [] : `  ${length} ${length === 1 ? "room" : "rooms"} ${words}`
    })
  ].join("\n")
