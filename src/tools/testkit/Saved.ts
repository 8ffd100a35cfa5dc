/** Puts a state of an older version through the migration that a node would run. */
import { forTest } from "../../core/data/SecretRandom.ts"
import * as Match from "../../core/room/Match.ts"
import { withRecord } from "../../core/room/Players.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as RoomTime from "../../core/room/RoomTime.ts"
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
  /** The timers that were running. */
  readonly timers?: ReadonlyArray<
    { readonly name: string; readonly inMs: number; readonly key?: string | number; readonly arg?: unknown }
  >
  /** The state of its lobby. */
  readonly lobby?: unknown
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

/** Migrations need a whole room, so it continues `opened` with these players. */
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
