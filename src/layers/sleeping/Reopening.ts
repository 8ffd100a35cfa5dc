/** Turns a sleeping room's file into a state of the running game. */
import type { RoomState } from "../../core/Room.ts"
import { wear, wornMax } from "../../core/Wear.ts"
import type { AnyGame } from "../../games/Game.ts"
import { load } from "../../games/Load.ts"
import { migrate } from "../../games/Migrate.ts"

/** Why a sleeping room stays closed. `detail` names the room. Players get it only up to its first colon. */
export interface Barred {
  readonly reason: "migration" | "no-room"
  readonly detail: string
}

const barred = (detail: string): Barred => ({ reason: "migration", detail })

/** `version` is the one that saved the state, and must be related to the game's. */
export const reopened = (game: AnyGame, version: number, state: RoomState): RoomState | Barred => {
  const saved = `Room "${state.room}" was saved by version ${version} of ${game.name}`
  // The client is not `outdated`: reloading it would not help.
  if (version > game.version) return barred(`${saved}, but this server runs version ${game.version}.`)
  if (wear(state) > wornMax) return barred(`${saved}, but its counters are out of range.`)
  if (version < game.version) {
    const migrated = migrate(game, version, state)
    return typeof migrated === "string" ? barred(migrated) : migrated
  }
  const loaded = load(game, state)
  return loaded._tag !== "blocked"
    ? state
    : barred(`${saved}, whose State has changed without a new version: ${loaded.reason}.`)
}
