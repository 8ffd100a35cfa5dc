/** Puts a state of an older version through the migration that a node would run. */
import * as Match from "../core/Match.ts"
import { playerColors } from "../core/PlayerColors.ts"
import type { RoomState } from "../core/Room.ts"
import { hasSecrets } from "../core/Secrets.ts"
import type { AnyGame } from "../games/Game.ts"
import { migrate, migratesFrom } from "../games/Migrate.ts"
import type { RoomOptions } from "../protocol/Match.ts"

/** A match as an older version of the game has left it. */
export interface SavedMatch {
  readonly version: number
  readonly state: unknown
  /** The room's options in that version. @default none, so that all get the new version's defaults */
  readonly options?: RoomOptions
  /** The effects that had no answer yet. */
  readonly effects?: ReadonlyArray<unknown>
}

const zeros = "0".repeat(32)

/** Only the parts of a room that a migration reads. */
const roomOf = (game: AnyGame, saved: SavedMatch, names: ReadonlyArray<string>): RoomState => {
  const seats = names.map((name, at) => ({
    seat: at + 1,
    profile: { name, color: playerColors[at % playerColors.length] },
    awaySince: null
  }))
  return {
    room: "test",
    seq: 1,
    seats,
    ...(hasSecrets(game) && { secret: zeros }),
    options: saved.options ?? (game.match ? {} : null),
    match: game.match ? { ...Match.opened, stage: "playing", round: 1, players: seats.map(({ seat }) => seat) } : null,
    outbox: { pending: (saved.effects ?? []).map((effect) => ({ _tag: "effect", effect })) },
    game: saved.state
  } as unknown as RoomState
}

/** @throws TypeError with the message that a node would log. */
export const migrated = (
  game: AnyGame,
  saved: SavedMatch,
  names: ReadonlyArray<string>
): Required<Pick<SavedMatch, "effects" | "state">> & { readonly options: RoomOptions | null } => {
  if (!migratesFrom(game, saved.version)) {
    throw new TypeError(`Version ${game.version} of ${game.name} has no migration from version ${saved.version}.`)
  }
  const room = migrate(game, saved.version, roomOf(game, saved, names))
  if (typeof room === "string") throw new TypeError(room)
  const effects = room.outbox!.pending.flatMap((one) => one._tag === "effect" ? [one.effect] : [])
  return { state: room.game, options: room.options, effects }
}
