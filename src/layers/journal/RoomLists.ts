/**
 * The lists of rooms beside a log that was set aside, one room per line:
 * - `migrated`: the rooms that need no migration any more.
 * - `dropped`: those of them whose match does not continue.
 * - `waiting`: the rooms that the log's own version could not continue (see `Misfits`).
 */
import { Effect } from "effect"
import type { Disk } from "./Disk.ts"

type Kind = "migrated" | "dropped" | "waiting"

export interface Lines {
  readonly name: string
  readonly bytes: Uint8Array
}

/** The full stop tells a whole line from a torn one. */
export const linesOf = (number: number, kind: Kind, rooms: ReadonlyArray<string>): Lines => (
  { name: `${number}.${kind}`, bytes: new TextEncoder().encode(rooms.map((room) => `\n${room} .`).join("")) }
)

export const read = (disk: Disk, number: number, kind: Kind) =>
  Effect.map(disk.read(`${number}.${kind}`), (bytes): ReadonlySet<string> => {
    const lines = new TextDecoder().decode(bytes).split("\n")
    return new Set(lines.filter((line) => line.endsWith(" .")).map((line) => line.slice(0, -2)))
  })

/** The rooms of a log whose matches a later version has continued. */
export const continued = (disk: Disk, number: number) =>
  Effect.zipWith(
    read(disk, number, "migrated"),
    read(disk, number, "dropped"),
    (decided, dropped): ReadonlySet<string> => new Set([...decided].filter((room) => !dropped.has(room)))
  )

/** The number of the log that a list belongs to, or null for any other file. */
export const logOf = (name: string): number | null =>
  /^\d{1,15}\.(migrated|dropped|waiting)$/.test(name) ? parseInt(name) : null
