/**
 * Carries the rooms of older versions into a journal at start-up. The old log is only ever moved aside, so starting the
 * old version undoes the update. Its rooms are noted as decided once the new log is on disk; after a crash before that,
 * the next start decides the same again.
 */
import { Effect } from "effect"
import * as Carrying from "../../core/journal/Carrying.ts"
import * as Records from "../../core/journal/Records.ts"
import { recordsOf, type WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"
import type { Disk } from "./Disk.ts"
import type * as Reading from "./Reading.ts"

export interface Source extends Carrying.Source {
  /** The file's name once it has been moved aside. */
  readonly name: string
}

/** The file that lists the decided rooms of a log, one per line. */
const notesName = (number: number): string => `${number}.migrated`

/** The number of the log that a file of notes belongs to, or null for any other file. */
export const notedIn = (name: string): number | null => /^\d{1,15}\.migrated$/.test(name) ? parseInt(name) : null

/** The file as a log to migrate, or null if the game has no migration for it or it has no states. */
export const sourceOf = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, file: Reading.File, name: string) {
  const { content, isOtherFormat, number } = file
  const header = Records.headerIn(content)
  const isOlder = header?.game === game.name && !isOtherFormat && migratesFrom(game, header.version)
  const states = isOlder ? Records.lastStatesIn(content) : null
  if (states === null) return null
  const lines = new TextDecoder().decode(yield* disk.read(notesName(number))).split("\n")
  // The full stop tells a whole line from a torn one.
  const decided = new Set(lines.filter((line) => line.endsWith(" .")).map((line) => line.slice(0, -2)))
  return { ...states, number, name, version: header!.version, decided } satisfies Source as Source
})

export const named = (rooms: ReadonlyArray<string>): string =>
  `${rooms.length === 1 ? "room" : "rooms"} ${rooms.slice(0, 8).map((room) => `"${room}"`).join(", ")}`
  + (rooms.length > 8 ? ` and ${rooms.length - 8} more` : "")

const report = Effect.fnUntraced(
  function*(place: string, game: AnyGame, source: Source, decisions: ReadonlyArray<Carrying.Decision<Source>>) {
    const roomsThat = (tag: Carrying.Verdict["_tag"]) =>
      decisions.filter(({ _tag }) => _tag === tag).map(({ old }) => old.room)
    const [old, kept] = [`version ${source.version} of ${game.name}`, `is kept as ${source.name} in ${place}`]
    const unreadable = source.unreadable.filter((room) => !source.decided.has(room))
    const warnings = [
      [
        roomsThat("unfinished"),
        `it did not stop cleanly, and only its own rules can apply its last events. Its log ${kept}. Other nodes `
        + `supply the match if they can. Otherwise start version ${source.version} once, stop it, and start this one again.`
      ],
      [roomsThat("outranked"), `another match of the same name continues. The old one ${kept}.`],
      [unreadable, `its state could not be stored. The log ${kept}.`]
    ] as const
    for (const [rooms, why] of warnings) {
      if (rooms.length > 0) yield* Effect.logWarning(`Cannot migrate ${named(rooms)} from ${old}: ${why}`)
    }
    for (const one of decisions) {
      if (one._tag !== "failed") continue
      yield* Effect.logWarning(
        `${one.problem} The match ${kept}. Correct the migration and start again to continue it.`
      )
    }
    const rooms = roomsThat("migrated")
    if (rooms.length === 0) return
    yield* Effect.logInfo(`Migrated ${named(rooms)} from ${old} to version ${game.version}. The old log ${kept}.`)
  }
)

/**
 * Adds the migrated rooms to `log`, whose newest file has the number `own`. A version's newest log supersedes its others,
 * as it would if that version started.
 */
export const into = Effect.fnUntraced(
  function*(log: WriteAhead, own: number, all: ReadonlyArray<Source>, game: AnyGame, place: string) {
    const sources = [...new Map([...all].sort((a, b) => a.number - b.number).map((one) => [one.version, one])).values()]
    const before = log.held
    const decisions = Carrying.decide({ ...before, number: own }, sources, (from, old) => migrate(game, from, old))
    const rooms = decisions.flatMap((one) => one._tag === "migrated" ? [one.state] : [])
    const newest = sources.find(({ number }) => number > own && sources.every((other) => other.number <= number))
    const names = new Set([...before.rooms, ...before.ends].map(({ room }) => room))
    log.replay(game, recordsOf({ rooms, ends: newest?.ends.filter(({ room }) => !names.has(room)) ?? [] }))

    const notes: Array<{ readonly name: string; readonly bytes: Uint8Array }> = []
    for (const source of sources) {
      const its = decisions.filter((one) => one.source === source)
      yield* report(place, game, source, its)
      const decided = [...its.filter((one) => !Carrying.isOpen(one)).map(({ old }) => old.room), ...source.unreadable]
      const lines = decided.filter((room) => !source.decided.has(room)).map((room) => `\n${room} .`)
      if (lines.length > 0) {
        notes.push({ name: notesName(source.number), bytes: new TextEncoder().encode(lines.join("")) })
      }
    }
    const open = decisions.filter(Carrying.isOpen)
    return {
      notes,
      open,
      /** The logs that still have rooms to migrate. */
      spared: open.map(({ source }) => source.name),
      /** The rooms of the running version that a migrated one has replaced. */
      replaced: rooms.map(({ room }) => room).filter((room) => before.rooms.some((one) => one.room === room)),
      /** Whether the log now holds exactly what the version that ran last had stored. */
      isExact: newest?.isFinal === true && newest.unreadable.length === 0 && names.size === 0
        && newest.rooms.length === rooms.length
        && decisions.every(({ _tag, source }) => source !== newest || _tag === "migrated"),
      /** Set if an older version ran last: its rooms. */
      before: newest?.rooms,
      hasMigrated: rooms.length > 0
    }
  }
)
