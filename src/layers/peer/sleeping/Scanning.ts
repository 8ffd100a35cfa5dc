/** Reads the files of sleeping rooms at start-up, and finds each room's latest. It removes only what a crash left behind. */
import { Effect } from "effect"
import { type Reservation, reservationFor } from "../../../core/replication/updates/Namesakes.ts"
import { eventsLost, type Outranks } from "../../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migratesFrom } from "../../../games/Migrate.ts"
import { type Mark, type Sleeper, sleeperFormat } from "../../../protocol/Sleeper.ts"
import { tooNew } from "../../../protocol/StoredFormat.ts"
import { JournalError } from "../../../services/storage/Journal.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"
import * as SleeperFile from "./SleeperFile.ts"

/** A room's files. */
export interface Files {
  /** Null if the latest file cannot be read. */
  readonly sleeper: Sleeper | null
  readonly name: string
  /** Its outdated files of other versions, which release 0.4.0 kept for an undo. */
  readonly others: ReadonlyArray<string>
}

const readsAtOnce = 16
/** Several times as many files as a node writes at once. */
const unsyncedMax = 64

export const damaged = (disk: Disk, name: string): string =>
  `${name} in ${disk.place} is damaged. Its room stays closed until another node supplies it, or you remove the file.`

/** Whether a match that has not ended gives way to another one, rather than to its own successor. */
export const isDisplaced = (loser: Mark | null, winner: Mark | null): boolean =>
  loser !== null && winner !== null && loser.ended !== true && loser.seed !== winner.seed &&
  eventsLost(loser, winner, null) > 0

/** `journaled` are the keys of the rooms that the journal knows. */
export const scan = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, outranks: Outranks, journaled: ReadonlySet<string>) {
    const names = (yield* disk.list).map(({ name }) => name)
    const all = names.flatMap((name) => SleeperFile.parseName(name) ?? []).sort((a, b) => a.number - b.number)
    const read = yield* Effect.forEach(all, (file) =>
      Effect.flatMap(disk.read(file.name), (bytes) => {
        const found = SleeperFile.decode(bytes)
        if (typeof found !== "string") return Effect.succeed(found.sleeper)
        const detail = tooNew(`${file.name} in ${disk.place}`, SleeperFile.formatOf(bytes), sleeperFormat)
        return detail === null
          ? Effect.succeed<Sleeper | typeof found>(found)
          : new JournalError({ reason: "format", detail })
      }), { concurrency: readsAtOnce })

    // A killed process may have left its last files in the page cache, and they are about to replace synced copies.
    yield* Effect.forEach(all.slice(-unsyncedMax), ({ name }) =>
      Effect.catchAll(
        appendSynced(disk, name, new Uint8Array(0)),
        ({ detail }) => Effect.logWarning(`${name} may not survive a power cut: ${detail}`)
      ), { concurrency: readsAtOnce })

    const files = new Map<string, Files>()
    const aside = new Map<number, number>()
    /** The files that have lost to another match of the same name. */
    const losers: Array<string> = []
    const reserved = new Map<string, Reservation | null>()
    for (const [at, { key, name, version }] of all.entries()) {
      const found = read[at]!
      const before = files.get(key)
      const isRelated = typeof found === "string"
        ? version === game.version || migratesFrom(game, version)
        : SleeperFile.isRelated(game, found)
      if (!isRelated) {
        if (typeof found === "string") continue
        if (found.ended !== true) aside.set(version, (aside.get(version) ?? 0) + 1)
        reserved.set(key, found.listing && reservationFor(game, found, found.listing, found.savedAtMs))
        continue
      }
      // A room leaves the journal, and its previous file is removed, only once the next file is complete.
      if (found === "torn" && (before !== undefined || journaled.has(key))) {
        yield* disk.remove(name)
        continue
      }
      const sleeper = typeof found === "string" ? null : found
      if (before === undefined) files.set(key, { sleeper, name, others: [] })
      else if (before.sleeper?.version === version && sleeper !== null) {
        yield* disk.remove(before.name)
        files.set(key, { ...before, sleeper, name })
      } else {
        const given = { sleeper, name }
        const [winner, loser] = before.sleeper !== null && sleeper !== null && outranks(before.sleeper, sleeper)
          ? [before, given]
          : [given, before]
        if (isDisplaced(loser.sleeper, winner.sleeper)) losers.push(loser.name)
        files.set(key, { ...winner, others: [...before.others, loser.name] })
      }
    }

    for (const { name, sleeper } of files.values()) if (sleeper === null) yield* Effect.logError(damaged(disk, name))
    for (const [version, rooms] of aside) {
      yield* Effect.logWarning(
        `${disk.place} holds ${rooms} sleeping ${
          rooms === 1 ? "room" : "rooms"
        } of version ${version} of ${game.name}, `
          + `which this version ${game.version} cannot continue. The files *.v${version}.* are kept. `
          + `Start version ${version}, or one with migrations from it, to continue them.`
      )
    }
    return {
      files,
      names,
      losers,
      reserved: [...reserved.values()].filter((one) => one !== null),
      lastNumber: all.at(-1)?.number ?? 0
    }
  }
)
