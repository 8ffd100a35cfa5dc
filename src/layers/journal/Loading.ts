/**
 * Decides at start-up whether each room of a journal is absent, ready or blocked. The log of a blocked room is kept, and
 * every start tries it again.
 */
import { Effect } from "effect"
import { type Outline, outlinesIn } from "../../core/journal/Outlines.ts"
import * as Records from "../../core/journal/Records.ts"
import { WriteAhead } from "../../core/journal/WriteAhead.ts"
import { staysClosed } from "../../core/replica/BlockedRooms.ts"
import { compareHeads, type RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { blocked, load, type Loaded } from "../../games/Load.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { encode, type Entry, nameOf } from "./BlockedFiles.ts"
import type { Disk } from "./Disk.ts"
import type * as Reading from "./Reading.ts"

/** `log` has replayed the records that the outline describes. */
const loadFrom = (game: AnyGame, log: WriteAhead, { head: { room }, problem }: Outline): Loaded => {
  if (problem !== undefined) return blocked(problem)
  if (log.failures.has(room)) return blocked(`the rules fail at its stored events with ${log.failures.get(room)}`)
  const state = log.newestOf(room)
  if (state === undefined) return { _tag: "absent" }
  return Records.readsBack(game, state)
    ? load(game, state)
    : blocked("its events lead to a state that cannot be stored")
}

/** Takes the blocked rooms out of a log that has replayed these files. Returns them, each with its last file. */
export const removeBlocked = (game: AnyGame, log: WriteAhead, files: ReadonlyArray<Reading.File>) => {
  const last = new Map(
    files.flatMap((file) =>
      [...outlinesIn(file.records)].map(([room, outline]) => [room, { ...outline, file }] as const)
    )
  )
  return [...last].flatMap(([room, outline]) => {
    const loaded = loadFrom(game, log, outline)
    if (loaded._tag !== "blocked") return []
    log.release(room)
    return [{ ...outline, reason: loaded.reason }]
  })
}

const snapshotsOf = (rooms: ReadonlyArray<RoomState>): ReadonlyArray<Records.Record> =>
  rooms.map((state) => ({ _tag: "snapshot", state }))

/** The rooms of a log of this version that the game rejects as a whole. */
export const outlinesOfMisfit = (game: AnyGame, { content }: Reading.File): ReadonlyArray<Outline> => {
  const records = recordsIn(game, content)
  const snapshots = () => snapshotsOf(Records.lastStatesIn(content)?.rooms ?? [])
  return [...outlinesIn(typeof records === "string" ? snapshots() : records).values()]
}

/** A log's records, or why the game cannot read them. */
const recordsIn = (game: AnyGame, content: Uint8Array): ReadonlyArray<Records.Record> | string => {
  const header = Records.headerIn(content)
  const misfit = header === null ? "is missing" : Records.misfitOf(game, header)
  return misfit === null ? Records.read(game, content, "log").records : `its log ${misfit}`
}

const recordsOf = (rooms: ReadonlySet<RoomId>, all: ReadonlyArray<Records.Record>): ReadonlyArray<Records.Record> =>
  all.flatMap((one): ReadonlyArray<Records.Record> => {
    if (one._tag === "runs") return [{ ...one, runs: one.runs.filter(({ room }) => rooms.has(room)) }]
    const room = one._tag === "snapshot" ? one.state.room : one._tag === "unreadable" ? one.room : null
    return room !== null && rooms.has(room) ? [one] : []
  })

/** Replays these rooms of a kept log, and returns a function that loads one of them. */
const reopen = (
  game: AnyGame,
  all: ReturnType<typeof recordsIn>,
  rooms: ReadonlySet<RoomId>
): (room: RoomId) => Loaded => {
  if (typeof all === "string") return () => blocked(all)
  const [log, outlines] = [new WriteAhead(), outlinesIn(all)]
  log.replay(game, recordsOf(rooms, all))
  return (room) => outlines.has(room) ? loadFrom(game, log, outlines.get(room)!) : blocked("its log is damaged")
}

/** Whether the log has the blocked match after all, or its end. A tab's migration may have dropped the last ticks. */
const isSupplied = (game: AnyGame, log: WriteAhead, { head, log: kept, version }: Entry): boolean =>
  [log.newestOf(head.room), log.held.ends.find(({ room }) => room === head.room)].some((own) =>
    own !== undefined && own.seed === (head.seed ?? own.seed)
    && (compareHeads(own, head) >= 0 || (kept !== undefined && version < game.version))
  )

const wayOut = ({ head, log, name }: Entry, place: string, hasQuorum: boolean): string =>
  (log === undefined ? "" : `It is kept in ${log}. `)
  + "It continues when a node starts with rules that can load it, or when a peer supplies it. "
  + (staysClosed(head.room, hasQuorum)
    ? `To give up the match, stop all nodes, and move ${
      log?.endsWith(".aside") ? `${name} and ${log}` : name
    } out of ${place}. Do the same on every node.`
    : "A new main room stands in for it.")

/** A room that this start has found blocked. */
export interface Unloadable extends Outline {
  /** The name under which its log is kept. */
  readonly log: string
  readonly reason: string
}

interface Start {
  readonly earlier: ReadonlyArray<Entry>
  readonly unloadable: ReadonlyArray<Unloadable>
  readonly ownTag: string
  readonly hasQuorum: boolean
}

/** Adds the rooms that earlier starts have blocked to the log, if they load now. Returns the rest, and the changes to the disk. */
export const settle = Effect.fnUntraced(function*(
  disk: Disk,
  game: AnyGame,
  log: WriteAhead,
  { earlier, hasQuorum, ownTag, unloadable }: Start
) {
  const remaining = new Map<string, Entry>()
  const textOf = (entry: Entry, reason: string): string =>
    `Room "${entry.head.room}" cannot be continued: ${reason.replace(/\.$/, "")}. ${
      wayOut(entry, disk.place, hasQuorum)
    }`
  const open = earlier.filter((entry) => !isSupplied(game, log, entry))
  for (const name of new Set(open.map((entry) => entry.log))) {
    const entries = open.filter((entry) => entry.log === name)
    const records = name === undefined
      ? "another node holds it in a state that this one could not load"
      : recordsIn(game, yield* disk.read(name))
    const loadRoom = reopen(game, records, new Set(entries.map(({ head }) => head.room)))
    const ready: Array<RoomState> = []
    for (const entry of entries) {
      const { room, seed, seq } = entry.head
      const [loaded, standIn] = [loadRoom(room), log.newestOf(room)]
      if (
        !staysClosed(room, hasQuorum) && standIn && standIn.seed !== seed && standIn.nextSeat > 1 && standIn.seq > seq
      ) {
        yield* Effect.logWarning(`Room "${room}" in ${name} is given up, because a longer match has taken its name.`)
      } else if (loaded._tag === "ready" && compareHeads(loaded.state, entry.head) >= 0) {
        ready.push(loaded.state)
        yield* Effect.logInfo("continuing a room that was blocked", { room, file: name })
      } else {
        remaining.set(entry.name, entry)
        yield* Effect.logInfo(
          textOf(entry, loaded._tag === "blocked" ? loaded.reason : "its log lacks the latest play")
        )
      }
    }
    // The events are only for the archive.
    if (typeof records !== "string") log.replay(game, recordsOf(new Set(ready.map(({ room }) => room)), records))
    log.replay(game, snapshotsOf(ready))
  }
  const { version } = game
  for (const { head, log: kept, reason } of unloadable.filter(({ hasMatch }) => hasMatch)) {
    const entry = { head, log: kept, version, name: nameOf(head.room, version, ownTag) }
    const known = remaining.get(entry.name)?.head
    const isKnown = known !== undefined &&
      (known.seed === head.seed ? compareHeads(known, head) : known.seq - head.seq) > 0
    if (isKnown || isSupplied(game, log, entry)) continue
    remaining.set(entry.name, entry)
    yield* Effect.logWarning(textOf(entry, reason))
  }
  const entries = [...remaining.values()]
  return {
    entries,
    writes: entries.filter((entry) => !earlier.includes(entry)).map((entry) => ({
      name: entry.name,
      bytes: encode(entry)
    })),
    spared: entries.flatMap(({ log: kept, name }) => [name, kept ?? name]),
    lifted: earlier.filter(({ name }) => !remaining.has(name))
  }
})
