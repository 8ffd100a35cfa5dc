/** The storage that a journal needs, one directory of append-only files, and the names of those files. */
import { Effect } from "effect"
import type { RoomState } from "../../../core/room/Room.ts"
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { Recording } from "../../../protocol/Journal.ts"
import { guard } from "../../../protocol/Validation.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"

export interface FileInfo {
  readonly name: string
  readonly bytes: number
  /** Time of the last write, in milliseconds since 1970. */
  readonly atMs: number
}

export interface Disk {
  /** The location to show in messages. */
  readonly place: string
  readonly list: Effect.Effect<ReadonlyArray<FileInfo>, JournalError>
  /** The two halves of `list`, for a large directory. `describe` leaves out the names that are not files. */
  readonly names?: Effect.Effect<ReadonlyArray<string>, JournalError>
  readonly describe?: (names: Iterable<string>) => Effect.Effect<ReadonlyArray<FileInfo>, JournalError>
  /** Replaces a closed file atomically and durably. */
  readonly replace?: (name: string, bytes: Uint8Array) => Effect.Effect<void, JournalError>
  /** Returns no bytes if the file does not exist. */
  readonly read: (name: string) => Effect.Effect<Uint8Array, JournalError>
  /** Creates the file if needed. The bytes then survive the process. Only one append per file may run at a time. */
  readonly append: (name: string, bytes: Uint8Array) => Effect.Effect<void, JournalError>
  /** Makes the appended bytes and the file's name survive a power cut. */
  readonly sync: (name: string) => Effect.Effect<void, JournalError>
  /** Releases the file's handle. A later append reopens it. */
  readonly close: (name: string) => Effect.Effect<void, JournalError>
  /** Removes the file durably. Works on a full disk. */
  readonly remove: (name: string) => Effect.Effect<void, JournalError>
}

/** Appends to a file that will not be needed again soon, and makes the bytes durable. */
export const appendSynced = (disk: Disk, name: string, bytes: Uint8Array): Effect.Effect<void, JournalError> =>
  Effect.ensuring(Effect.zipRight(disk.append(name, bytes), disk.sync(name)), Effect.ignore(disk.close(name)))

/** Atomic if the disk has a `replace` of its own. */
export const replace = (disk: Disk, name: string, bytes: Uint8Array): Effect.Effect<void, JournalError> =>
  disk.replace?.(name, bytes) ?? Effect.zipRight(disk.remove(name), appendSynced(disk, name, bytes))

/**
 * An empty marker file. While it exists, the write-ahead log holds everything that the node has acknowledged. A journal
 * that stops removes it, because removing a file is the one operation that a full disk still allows.
 */
export const wholeName = "whole"

/** Files are numbered in order of creation. */
export const logName = (number: number): string => `${number}.log`
export const archiveName = (number: number, id: string): string => `${number}.${id}.room`

export const idOf = ({ room, seed }: Pick<RoomState, "room" | "seed">): string => `${room}-${wordToHex(seed)}`
/** The id under which the history that ends with this state is kept after another one has replaced it. */
export const undoneIdOf = (state: RoomState): string => `${idOf(state)}-u${state.seq.toString(36).slice(-5)}`
/** The id of the match that an undone history belonged to. Any other id is returned unchanged. */
export const matchOf = (id: string): string => id.replace(/-u[0-9a-z]{1,5}$/, "")
export const roomOf = (id: string): RoomId => matchOf(id).replace(/-[0-9a-f]{8}$/, "") as RoomId

/**
 * Why a file of the write-ahead log was moved out of it:
 * - `aside`: it belongs to an unrelated version of the game, or another cluster or node. It is continued when that one starts again.
 * - `damaged`: it could not be read to its end.
 * - `replaced`: a longer match was continued instead.
 * - `kept`: it was continued, but has a blocked room, or events for replays that only other rules can read.
 */
export type Moved = "aside" | "damaged" | "replaced" | "kept"

/** `ownerTag` records which node and cluster may continue an `aside` file. */
export const movedName = (number: number, kind: Moved, ownerTag: string): string => `${number}.${ownerTag}.${kind}`

const isRecordingId = guard(Recording.fields.id)

export interface Numbered extends FileInfo {
  readonly number: number
  readonly kind: "log" | "room" | Moved
  /** The recording's id for a `room` file, the owner's tag for a moved one, and empty for a `log`. */
  readonly id: string
}

/** The journal's own files, oldest first. */
export const numbered = (files: ReadonlyArray<FileInfo>): ReadonlyArray<Numbered> =>
  files.flatMap((file) => {
    const [, number, id = "", kind = "log"] =
      /^(\d{1,15})\.(?:log|(.+)\.(room|aside|damaged|replaced|kept))$/.exec(file.name.normalize("NFC")) ?? []
    if (number === undefined || (kind !== "log" && !isRecordingId(id))) return []
    return [{ ...file, number: Number(number), kind: kind as Numbered["kind"], id }]
  }).sort((a, b) => a.number - b.number)
