/** The file of a sleeping room: its `Sleeper` and its state, in the journal's frames. Nodes send it to each other as it is. */
import { originOf } from "../../../core/host/RulesId.ts"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import { compareHeads, type RoomState } from "../../../core/room/Room.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { FrameWriter, readFrames } from "../../../core/storage/journal/Frames.ts"
import { markOf } from "../../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migratesFrom } from "../../../games/Migrate.ts"
import { RoomSnapshot } from "../../../protocol/Event.ts"
import { ExpiredCopy } from "../../../protocol/ExpiredCopy.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { fileBytesMax, type Mark, Sleeper, sleeperFormat } from "../../../protocol/Sleeper.ts"
import { formatOfBody } from "../../../protocol/StoredFormat.ts"
import { upgradeRoom } from "../../../upgrade/Room.ts"

export interface SleeperFile {
  readonly sleeper: Sleeper
  /** Null if the room has ended. Its game state is not validated, because it may be of another version. */
  readonly state: RoomState | null
  readonly bytes: Uint8Array
}

const readSleeper = bodyReader(Sleeper)
const readState = bodyReader(RoomSnapshot)
const readCopy = bodyReader(ExpiredCopy)

export const encode = (...records: ReadonlyArray<unknown>): Uint8Array =>
  new FrameWriter().write(records.map((record) => ({ kind: 1, body: encodeBody(record, "msgpack") })))

/** The file as it was stored. `torn`: it is incomplete, as after a crash during its write. */
export const decode = (bytes: Uint8Array): SleeperFile | "torn" | "damaged" => {
  const { ending, frames: [first, second] } = readFrames(bytes)
  if (ending !== "whole" || first === undefined) return ending === "damaged" ? ending : "torn"
  const sleeper = readSleeper(first.body)
  if (sleeper === null) return "damaged"
  if (sleeper.ended === true) return { sleeper, state: null, bytes }
  if (second === undefined) return "torn"
  const state = readState(second.body)
  return state?.room === sleeper.room && compareHeads(state, sleeper) === 0 ? { sleeper, state, bytes } : "damaged"
}

/** Like `decode`, for a caller that goes on to use the room. */
export const open = (game: AnyGame, bytes: Uint8Array): ReturnType<typeof decode> => {
  const file = decode(bytes)
  if (typeof file === "string" || file.state === null) return file
  return { ...file, state: upgradeRoom(file.state, game, file.sleeper.version) }
}

/** The first record, which may have survived damage to the rest. */
export const sleeperIn = (bytes: Uint8Array): Sleeper | null => {
  const [first] = readFrames(bytes).frames
  return first === undefined ? null : readSleeper(first.body)
}

export const formatOf = (bytes: Uint8Array): number => {
  const [first] = readFrames(bytes).frames
  return first === undefined ? sleeperFormat : formatOfBody(first.body)
}

const sleeperOf = (
  game: AnyGame,
  mark: Mark,
  savedAtMs: number,
  listing: Sleeper["listing"],
  oldest = Infinity
): Sleeper => ({
  ...mark,
  format: sleeperFormat,
  oldestVersion: Math.min(mark.version, oldest, ...Object.keys(game.migrations ?? {}).map(Number)),
  savedAtMs: Math.max(0, Math.round(savedAtMs)),
  listing
})

/** Null if the file could not be read again, because the state is too large or is not plain data. */
export const ofState = (game: AnyGame, state: RoomState, wallMs: number): SleeperFile | null => {
  try {
    const bytes = encode(
      sleeperOf(game, markOf(game.version, state), wallMs, listingOf(game, state), originOf(state)?.oldest),
      state
    )
    const file = bytes.length > fileBytesMax ? "damaged" : decode(bytes)
    return typeof file === "string" ? null : file
  } catch {
    return null
  }
}

export const endOf = (game: AnyGame, mark: Mark, wallMs: number): Sleeper =>
  sleeperOf(game, { ...mark, ended: true, version: game.version }, wallMs, null)

/** Between nodes, the end of an expired room carries the room's copy as a second record. */
export const ofEnd = (sleeper: Sleeper, copy: ExpiredCopy | null = null): SleeperFile => {
  const both = copy && encode(sleeper, copy)
  return { sleeper, state: null, bytes: both !== null && both.length <= fileBytesMax ? both : encode(sleeper) }
}

/** Null unless the record at this position is a valid copy. */
export const copyIn = (bytes: Uint8Array, position: number): ExpiredCopy | null => {
  const frame = readFrames(bytes).frames[position]
  return frame === undefined ? null : readCopy(frame.body)
}

/** Like `copyIn`, for a caller that goes on to use the room. */
export const openCopy = (game: AnyGame, bytes: Uint8Array, position: number): ExpiredCopy | null => {
  const copy = copyIn(bytes, position)
  return copy && { ...copy, state: upgradeRoom(copy.state, game, copy.version) }
}

/** Whether a migration leads from the file's version to the game's, or back. Other versions have separate rooms. */
export const isRelated = (game: AnyGame, { oldestVersion, version }: Pick<Sleeper, "oldestVersion" | "version">) =>
  version >= game.version ? oldestVersion <= game.version : migratesFrom(game, version)

/** Stands for a room in file names, which cannot hold every name on every system. */
export const keyOf = (room: RoomId): string => digest(room).slice(0, 32)

export interface Named {
  readonly name: string
  readonly key: string
  readonly version: number
  /** Counts the files that this node has written. */
  readonly number: number
}

export const named = (key: string, version: number, number: number): Named => (
  { name: `${key}.v${version}.${number}.room`, key, version, number }
)

/** These two are quicker than `parseName`, for a name that is known to be valid. */
export const keyIn = (name: string): string => name.slice(0, 32)
export const numberIn = (name: string): number => Number(name.slice(name.indexOf(".", 33) + 1, -".room".length))

/** Null for any other file. */
export const parseName = (name: string): Named | null => {
  const [, key, version, number] = /^([0-9a-f]{32})\.v(\d{1,15})\.(\d{1,15})\.room$/.exec(name) ?? []
  return key === undefined ? null : { name, key, version: Number(version), number: Number(number) }
}
