/** The storage that a journal needs, one directory of append-only files, and the names of those files. */
import type { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { Recording } from "../../protocol/Journal.ts"
import { guard } from "../../protocol/Validation.ts"
import type { JournalError } from "../../services/Journal.ts"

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

/**
 * An empty marker file. While it exists, the write-ahead log holds everything that the node has acknowledged. A journal
 * that stops removes it, because removing a file is the one operation that a full disk still allows.
 */
export const wholeName = "whole"

/** Files are numbered in order of creation. */
export const logName = (number: number): string => `${number}.log`
export const archiveName = (number: number, id: string): string => `${number}.${id}.room`

export const idOf = ({ room, seed }: RoomState): string => `${room}-${(seed >>> 0).toString(16).padStart(8, "0")}`
export const roomOf = (id: string): RoomId => id.slice(0, id.lastIndexOf("-")) as RoomId

const isRecordingId = guard(Recording.fields.id)

export interface Numbered extends FileInfo {
  readonly number: number
  /** The recording's id, or null for a file of the write-ahead log. */
  readonly id: string | null
}

/** The journal's own files, oldest first. */
export const numbered = (files: ReadonlyArray<FileInfo>): ReadonlyArray<Numbered> =>
  files.flatMap((file) => {
    const [, number, id = null] = /^(\d{1,15})\.(?:log|(.+)\.room)$/.exec(file.name.normalize("NFC")) ?? []
    return number === undefined || (id !== null && !isRecordingId(id)) ? [] : [{ ...file, number: Number(number), id }]
  }).sort((a, b) => a.number - b.number)
