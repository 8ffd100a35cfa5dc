/** A node's copies of expired rooms (see `core/host/Expiry`): one file each, beside those of the sleeping rooms. */
import { Effect } from "effect"
import * as Expiry from "../../../core/host/Expiry.ts"
import { compareHeads, type RoomState } from "../../../core/room/Room.ts"
import { sleepersMax } from "../../../core/storage/sleep/SleeperIndex.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migratesFrom } from "../../../games/Migrate.ts"
import type { ExpiredCopy } from "../../../protocol/ExpiredCopy.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { JournalError } from "../../../services/storage/Journal.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"
import * as SleeperFile from "./SleeperFile.ts"

export interface Entry extends Expiry.Times, Pick<RoomState, "reign" | "room" | "seed" | "seq"> {
  readonly name: string
}

const entryOf = ({ state: { reign, room, seed, seq }, version, ...times }: ExpiredCopy): Entry => {
  const name = `${SleeperFile.keyOf(room)}.v${version}.${seed >>> 0}-${reign.epoch}-${seq}.expired`
  return { ...times, reign, room, seed, seq, name }
}

/** `names` are the directory's files. The caller changes one room's copies at a time. */
export const open = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, names: ReadonlyArray<string>) {
  const entries = new Map<RoomId, ReadonlyArray<Entry>>()
  const of = (room: RoomId): ReadonlyArray<Entry> => entries.get(room) ?? []
  const find = ({ room, seed }: Pick<Entry, "room" | "seed">) => of(room).find((one) => one.seed === seed)
  const all = (): ReadonlyArray<Entry> => [...entries.values()].flat()
  let latestDueMs = 0
  let wereOld = new Set<Entry>()

  const read = (name: string): Effect.Effect<ExpiredCopy | null, JournalError> =>
    Effect.tap(
      Effect.map(disk.read(name), (bytes) => SleeperFile.openCopy(game, bytes, 0)),
      (copy) => copy ? Effect.void : Effect.annotateLogs(Effect.logError(Expiry.messages.damaged), { file: name })
    )

  const remove = Effect.fnUntraced(function*(entry: Entry) {
    yield* disk.remove(entry.name)
    const rest = of(entry.room).filter((one) => one !== entry)
    if (rest.length === 0) entries.delete(entry.room)
    else entries.set(entry.room, rest)
  })

  const add = (entry: Entry): Effect.Effect<void, JournalError> => {
    const other = find(entry)
    entries.set(entry.room, [entry, ...of(entry.room)])
    latestDueMs = Math.max(latestDueMs, entry.dueAtMs)
    return other === undefined ? Effect.void : remove(compareHeads(entry, other) > 0 ? other : entry)
  }

  for (const name of names.filter((one) => one.endsWith(".expired"))) {
    const copy = yield* read(name)
    if (copy && (copy.version === game.version || migratesFrom(game, copy.version))) {
      yield* add({ ...entryOf(copy), name })
    }
  }

  return {
    of,
    find,
    read,
    remove,
    /** Stores the copy durably, unless this node has one that is as new. */
    keep: Effect.fnUntraced(function*(copy: ExpiredCopy) {
      const entry = entryOf(copy)
      const other = find(copy.state)
      if (other !== undefined && compareHeads(entry, other) <= 0) return
      // An earlier attempt may have left a part of the file.
      yield* disk.remove(entry.name)
      yield* appendSynced(disk, entry.name, SleeperFile.encode(copy))
      yield* add(entry)
    }),
    /** The copies of the rooms that were not due. */
    early: (wallMs: number): ReadonlyArray<Entry> =>
      wallMs >= latestDueMs ? [] : all().filter((entry) => Expiry.wasEarly(entry, wallMs)),
    /** The copies to delete. Call it every `Expiry.checkEveryMs`. */
    outdated: (wallMs: number): ReadonlyArray<Entry> => {
      const before = wereOld
      const sorted = all().toSorted((a, b) => b.dueAtMs - a.dueAtMs)
      wereOld = new Set(sorted.filter((entry, at) => at >= sleepersMax || Expiry.isOld(entry, wallMs)))
      return [...wereOld].filter((entry) => before.has(entry))
    }
  }
})
