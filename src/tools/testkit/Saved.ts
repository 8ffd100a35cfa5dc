/** Puts a state of an older version through the migration that a node would run. */
import { forTest } from "../../core/data/SecretRandom.ts"
import * as Match from "../../core/room/Match.ts"
import { playerColors } from "../../core/room/PlayerColors.ts"
import { withRecord } from "../../core/room/Players.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as RoomTime from "../../core/room/RoomTime.ts"
import { hasSecrets } from "../../core/room/Secrets.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"
import type { EventOf } from "../../protocol/Event.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { emptyEnvelope } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"

/** A match as an older version of the game has left it. */
export interface SavedMatch {
  readonly version: number
  readonly state: unknown
  /** The room's options in that version. @default none, so that all get the new version's defaults */
  readonly options?: RoomOptions
  /** The effects that had no answer yet. */
  readonly effects?: ReadonlyArray<unknown>
  /** For a game from `game()`: the timers that were running. The deadline of a version from `define` is named `deadline`. */
  readonly timers?: ReadonlyArray<
    { readonly name: string; readonly inMs: number; readonly key?: string | number; readonly arg?: unknown }
  >
  /** For a game from `game()`: the state of its lobby. */
  readonly lobby?: unknown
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
const converted = (game: AnyGame, version: number, old: RoomState): RoomState => {
  if (!migratesFrom(game, version)) {
    throw new TypeError(`Version ${game.version} of ${game.name} has no migration from version ${version}.`)
  }
  const room = migrate(game, version, old)
  if (typeof room === "string") throw new TypeError(room)
  return room
}

/** For a game with a context, whose migrations need a whole room. It continues `opened` with these players. */
export const migratedRoom = (
  game: AnyGame,
  saved: SavedMatch,
  opened: RoomState,
  players: ReadonlyArray<Omit<EventOf<"seated">, "seq">>
): RoomState => {
  const seated = players.reduce((room: RoomState, one) => withRecord(room, { ...one, seq: room.seq }), opened)
  const seats = seated.seats.map(({ seat }) => seat)
  const timers = (saved.timers ?? []).map(({ inMs, key = null, ...timer }) => ({ ...timer, key, atMs: inMs }))
    .sort((a, b) => a.atMs - b.atMs)
  const round = opened.match === null ? 0 : 1
  const pending = (saved.effects ?? []).map((effect, at) => ({
    _tag: "effect",
    effect,
    key: `saved-${at}`,
    round,
    seq: opened.seq
  }))
  return converted(game, saved.version, {
    ...seated,
    options: saved.options ?? (opened.options && {}),
    match: opened.match && { ...Match.opened, stage: "playing", round, players: seats },
    outbox: { ...opened.outbox, pending },
    time: { ...RoomTime.begun, deadlineMs: timers[0]?.atMs ?? null },
    game: { ...emptyEnvelope(forTest(0), saved.lobby ?? null), [stateKey]: saved.state, seats, timers }
  } as RoomState)
}

export const migrated = (
  game: AnyGame,
  saved: SavedMatch,
  names: ReadonlyArray<string>
): Required<Pick<SavedMatch, "effects" | "state">> & { readonly options: RoomOptions | null } => {
  const room = converted(game, saved.version, roomOf(game, saved, names))
  const effects = room.outbox!.pending.flatMap((one) => one._tag === "effect" ? [one.effect] : [])
  return { state: room.game, options: room.options, effects }
}
