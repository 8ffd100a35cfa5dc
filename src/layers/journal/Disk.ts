/** What a journal needs of a disk: one directory of files that are only appended to. And what those files are called. */
import type { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { JournalError } from "../../services/Journal.ts"

export interface FileInfo {
  readonly name: string
  readonly bytes: number
  /** When it was last written to, in milliseconds since 1970. */
  readonly atMs: number
}

export interface Disk {
  /** Where it is, for people. */
  readonly place: string
  readonly list: Effect.Effect<ReadonlyArray<FileInfo>, JournalError>
  /** No bytes where there is no such file. */
  readonly read: (name: string) => Effect.Effect<Uint8Array, JournalError>
  /** Makes the file if need be. Afterwards the bytes outlive the process. One at a time for each file. */
  readonly append: (name: string, bytes: Uint8Array) => Effect.Effect<void, JournalError>
  /** Afterwards what had been appended outlives a power cut, and so does the file's name. */
  readonly sync: (name: string) => Effect.Effect<void, JournalError>
  /** Nothing will be appended for a while. */
  readonly close: (name: string) => Effect.Effect<void, JournalError>
  /** For good, and also on a disk that is full. */
  readonly remove: (name: string) => Effect.Effect<void, JournalError>
}

/**
 * An empty file. While it is there, the write-ahead log has all that the node has acknowledged. A journal that stops removes it, since
 * that is all that a full disk still allows.
 */
export const wholeName = "whole"

/** Files are numbered in the order in which they were begun. */
export const logName = (number: number): string => `${number}.log`
export const archiveName = (number: number, id: string): string => `${number}.${id}.room`

export const idOf = ({ room, seed }: RoomState): string => `${room}-${(seed >>> 0).toString(16).padStart(8, "0")}`
export const roomOf = (id: string): RoomId => id.slice(0, id.lastIndexOf("-")) as RoomId

export interface Numbered extends FileInfo {
  readonly number: number
  /** Of the recording; null: it is of the write-ahead log. */
  readonly id: string | null
}

/** The journal's own files, the oldest first. */
export const numbered = (files: ReadonlyArray<FileInfo>): ReadonlyArray<Numbered> =>
  files.flatMap((file) => {
    const [, number, id = null] = /^(\d{1,15})\.(?:log|([a-z0-9-]{1,48})\.room)$/.exec(file.name) ?? []
    return number === undefined ? [] : [{ ...file, number: Number(number), id }]
  }).sort((a, b) => a.number - b.number)
