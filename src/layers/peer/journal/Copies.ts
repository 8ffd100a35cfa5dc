/** Plans the copies of logs that a start keeps, and reports them. It writes nothing. */
import { Effect } from "effect"
import { matchesIn } from "../../../core/storage/journal/LogReader.ts"
import type { Restoring } from "../../../core/storage/journal/Restoring.ts"
import { idOf, type Moved, movedName } from "./Disk.ts"
import type { StoredLog } from "./StoredLog.ts"

/** Replaces any file of its name. `from` is removed once the copy is synced. */
export interface Write {
  readonly name: string
  readonly bytes: Uint8Array
  readonly from?: string
}

export interface Unusable {
  readonly why: string
  readonly remedy: string
}

const exportIt = "\"hostless replay list\" shows it, and \"hostless replay export\" saves what is readable."

export const named = (rooms: ReadonlyArray<string>): string =>
  `${rooms.length === 1 ? "room" : "rooms"} ${rooms.slice(0, 8).map((room) => `"${room}"`).join(", ")}`
  + (rooms.length > 8 ? ` and ${rooms.length - 8} more` : "")

export class Copies {
  readonly writes: Array<Write> = []
  readonly damaged: Array<string> = []
  /** Whether some of the stored play does not continue. */
  hasLoss = false
  private readonly kept = new Map<StoredLog, string>()

  /** `number` is that of the newest file. */
  constructor(private readonly place: string, private readonly ownerTag: string, public number: number) {}

  /** Returns the copy's name. Its new number places it after the archive's files so far. */
  keep(file: StoredLog): string {
    if (!this.kept.has(file)) {
      this.kept.set(file, movedName(++this.number, "kept", this.ownerTag))
      this.writes.push({ name: this.kept.get(file)!, bytes: file.content })
    }
    return this.kept.get(file)!
  }

  /** A file that is not set aside is partly in use, so it stays until the first checkpoint has replaced it. */
  move(file: StoredLog, kind: Moved, { remedy, why }: Unusable, ownerTag: string = this.ownerTag): Effect.Effect<void> {
    const name = movedName(file.number, kind, ownerTag)
    this.hasLoss = true
    if (kind === "damaged") this.damaged.push(file.name)
    this.writes.push({ name, bytes: file.content, ...(kind === "aside" && { from: file.name }) })
    return Effect.annotateLogs(
      Effect.logWarning(`${file.name} in ${this.place} ${why}. It is kept there as ${name}. ${remedy}`),
      { matches: matchesIn(file).slice(0, 8).map(idOf).join(", ") || "none readable" }
    )
  }

  replaced(file: StoredLog, rooms: ReadonlyArray<string>): Effect.Effect<void> {
    const why = `holds ${named(rooms)}, where another match of the same name continues`
    return rooms.length === 0 ? Effect.void : this.move(file, "replaced", { why, remedy: exportIt })
  }

  /** Keeps a file that was continued if it is damaged, or if only other rules can read its events. */
  continued(file: StoredLog, restored: Restoring<StoredLog>, lacksCheckpoint: boolean): Effect.Effect<void> {
    if (file.hasEvents && restored.writerOf(file) === null) this.keep(file)
    const valid = restored.damaged.get(file) ?? (lacksCheckpoint ? file.frames.length : null)
    const rooms = [...restored.cut].flatMap(([room, where]) => where === file ? [room] : [])
    return valid === null && rooms.length === 0 ? Effect.void : this.move(file, "damaged", {
      why: valid === null
        ? `is damaged in ${named(rooms)}, but not in any other room`
        : `is damaged after its first ${valid} records`,
      remedy: `Other nodes fill in the rest if they can. ${exportIt}`
    })
  }
}
