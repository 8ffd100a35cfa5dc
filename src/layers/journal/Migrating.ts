/**
 * Carries the rooms of older versions into a journal at start-up. The old log is only ever moved aside, so starting the
 * old version undoes the update. Its rooms are noted as decided once the new log is on disk; after a crash before that,
 * the next start decides the same again.
 */
import { Effect } from "effect"
import * as Carrying from "../../core/journal/Carrying.ts"
import { outlineOf, unstored } from "../../core/journal/Outlines.ts"
import * as Records from "../../core/journal/Records.ts"
import { recordsOf, type WriteAhead } from "../../core/journal/WriteAhead.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate, migratesFrom } from "../../games/Migrate.ts"
import type { Event } from "../../protocol/Event.ts"
import { mainRoom } from "../../protocol/Ids.ts"
import type { Disk } from "./Disk.ts"
import type * as Reading from "./Reading.ts"
import * as RoomLists from "./RoomLists.ts"

export interface Source extends Carrying.Source {
  /** The file's name once it has been moved aside. */
  readonly name: string
  readonly content: Uint8Array
  /** The rooms that its own version has rejected. */
  readonly waiting: ReadonlySet<string>
}

/** The file as a log to migrate, or null if the game has no migration for it or it has no states. */
export const sourceOf = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, file: Reading.File, name: string) {
  const { content, isOtherFormat, number } = file
  const header = Records.headerIn(content)
  const isOlder = header?.game === game.name && !isOtherFormat && migratesFrom(game, header.version)
  const states = isOlder ? Records.lastStatesIn(content) : null
  if (states === null) return null
  const decided = yield* RoomLists.read(disk, number, "migrated")
  const waiting = yield* RoomLists.read(disk, number, "waiting")
  return { ...states, number, name, content, version: header!.version, decided, waiting } satisfies Source as Source
})

/** A version's newest log supersedes its others, as it would if that version started, except for their waiting rooms. */
const current = (all: ReadonlyArray<Source>): ReadonlyArray<Source> =>
  all.flatMap((source) => {
    const { number, rooms, version, waiting } = source
    if (!all.some((other) => other.version === version && other.number > number)) return [source]
    return waiting.size === 0
      ? []
      : [{ ...source, rooms: rooms.filter(({ room }) => waiting.has(room)), unreadable: [] }]
  })

/** The events of a log that follow each room's last state. Null if the game has another Input schema. */
const lastEventsIn = (game: AnyGame, { content, rooms }: Source): ReadonlyMap<string, Array<Event>> | null => {
  if (Records.headerIn(content)?.codec !== Records.headerOf(game).codec) return null
  const seqs = new Map(rooms.map(({ room, seq }) => [room, seq]))
  const found = new Map(rooms.map(({ room }) => [room, [] as Array<Event>]))
  for (const record of Records.read(game, content, "log").records) {
    for (const { events, room } of record._tag === "runs" ? record.runs : []) {
      found.get(room)?.push(...events.filter(({ seq }) => seq > seqs.get(room)!))
    }
  }
  return found
}

const unmigratedIn = (game: AnyGame, source: Source, open: ReadonlyArray<Carrying.Decision<Source>>) => {
  const events = source.isFinal || open.length === 0 ? null : lastEventsIn(game, source)
  return open.map((one): Carrying.Unmigrated =>
    one._tag === "failed"
      ? { old: one.old, problem: one.problem, events: [] }
      : { old: one.old, events: events?.get(one.old.room) ?? null }
  )
}

/** The rooms that cannot be migrated, with their logs. A failure in the main room has a wait of its own (see `Update`). */
const blockedIn = (sources: ReadonlyArray<Source>, decisions: ReadonlyArray<Carrying.Decision<Source>>) =>
  [
    ...decisions.flatMap(({ _tag, old, source }) =>
      _tag === "failed" ? [{ ...outlineOf(old), log: source.name, reason: "its migration has failed" }] : []
    ),
    ...sources.flatMap(({ decided, name, unreadable }) =>
      unreadable.filter((room) => !decided.has(room))
        .map((room) => ({ ...unstored(room), log: name, reason: "its stored state cannot be read" }))
    )
  ].filter(({ head }) => head.room !== mainRoom)

export const named = (rooms: ReadonlyArray<string>): string =>
  `${rooms.length === 1 ? "room" : "rooms"} ${rooms.slice(0, 8).map((room) => `"${room}"`).join(", ")}`
  + (rooms.length > 8 ? ` and ${rooms.length - 8} more` : "")

const report = Effect.fnUntraced(
  function*(
    place: string,
    game: AnyGame,
    source: Source,
    decisions: ReadonlyArray<Carrying.Decision<Source>>,
    hasTwoSchemas: boolean
  ) {
    const roomsThat = (tag: Carrying.Verdict["_tag"]) =>
      decisions.filter(({ _tag }) => _tag === tag).map(({ old }) => old.room)
    const [old, kept] = [`version ${source.version} of ${game.name}`, `is kept as ${source.name} in ${place}`]
    const unreadable = source.unreadable.filter((room) => !source.decided.has(room))
    const warnings = [
      [
        roomsThat("unfinished"),
        `that version did not stop cleanly, and only its own rules can apply its last events. Its log ${kept}. Other nodes `
        + `supply the match if they can. Otherwise start version ${source.version} once, stop it, and start this one again.`
      ],
      [roomsThat("outranked"), `another match of the same name continues. The old log ${kept}.`],
      [unreadable, `the state could not be stored. The log ${kept}.`]
    ] as const
    for (const [rooms, why] of warnings) {
      if (rooms.length > 0) yield* Effect.logWarning(`Cannot migrate ${named(rooms)} from ${old}: ${why}`)
    }
    for (const one of decisions) {
      if (one._tag !== "failed") continue
      const remedy = hasTwoSchemas
        ? `Because version ${source.version} has run with two different schemas, its migration must accept the states of both.`
        : "Correct the migration and start again to continue it."
      yield* Effect.logWarning(`${one.problem} The match ${kept}. ${remedy}`)
    }
    const rooms = roomsThat("migrated")
    if (rooms.length === 0) return
    yield* Effect.logInfo(`Migrated ${named(rooms)} from ${old} to version ${game.version}. The old log ${kept}.`)
  }
)

/** Adds the migrated rooms to `log`, whose newest file has the number `own`. */
export const into = Effect.fnUntraced(
  function*(log: WriteAhead, own: number, all: ReadonlyArray<Source>, game: AnyGame, place: string) {
    const sources = current(all)
    const before = log.held
    const decisions = Carrying.decide({ ...before, number: own }, sources, (from, old) => migrate(game, from, old))
    const rooms = decisions.flatMap((one) => one._tag === "migrated" ? [one.state] : [])
    const newest = sources.find(({ number }) => number > own && sources.every((other) => other.number <= number))
    const names = new Set([...before.rooms, ...before.ends].map(({ room }) => room))
    log.replay(game, recordsOf({ rooms, ends: newest?.ends.filter(({ room }) => !names.has(room)) ?? [] }))

    const notes: Array<RoomLists.Lines> = []
    const unmigrated: Array<Carrying.Unmigrated> = []
    for (const source of sources) {
      const its = decisions.filter((one) => one.source === source)
      const hasTwoSchemas = sources.filter(({ version }) => version === source.version).length > 1
      yield* report(place, game, source, its, hasTwoSchemas)
      unmigrated.push(...unmigratedIn(game, source, its.filter(Carrying.isOpen)))
      const decided = [...its.filter((one) => !Carrying.isOpen(one)).map(({ old }) => old.room), ...source.unreadable]
      const lines = decided.filter((room) => !source.decided.has(room))
      const dropped = lines.filter((room) =>
        source.unreadable.includes(room) || its.some(({ _tag, old }) => _tag === "outranked" && old.room === room)
      )
      if (dropped.length > 0) notes.push(RoomLists.linesOf(source.number, "dropped", dropped))
      if (lines.length > 0) notes.push(RoomLists.linesOf(source.number, "migrated", lines))
    }
    const open = decisions.filter(Carrying.isOpen)
    return {
      notes,
      unmigrated,
      blocked: blockedIn(sources, decisions),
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
