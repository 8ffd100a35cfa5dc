/**
 * Decides at start-up whether each room of a journal is absent, ready or blocked. The log of a blocked room is kept, and
 * every start tries it again.
 */
import { Effect } from "effect"
import { mayRun } from "../../../core/host/RulesId.ts"
import { staysClosed } from "../../../core/replication/replica/BlockedRooms.ts"
import { compareHeads } from "../../../core/room/Room.ts"
import * as LogReader from "../../../core/storage/journal/LogReader.ts"
import type { Outline } from "../../../core/storage/journal/Outlines.ts"
import * as Records from "../../../core/storage/journal/Records.ts"
import type { Restoring } from "../../../core/storage/journal/Restoring.ts"
import type { WriteAhead } from "../../../core/storage/journal/WriteAhead.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { blocked, load, type Loaded } from "../../../games/Load.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import * as Earlier from "../../../upgrade/Journal.ts"
import { encode, type Entry, nameOf } from "./BlockedFiles.ts"
import type { Disk } from "./Disk.ts"

/** A room of other rules is ready as it is, because its host decides what becomes of it. */
const loadFrom = (game: AnyGame, restored: Restoring, room: RoomId): Loaded => {
  const { failures, log, outlines, rules } = restored
  if (!outlines.has(room)) return blocked("its log is missing or damaged")
  const { file, problem } = outlines.get(room)!
  const state = log.newestOf(room)
  if (problem !== undefined) return blocked(problem)
  if (failures.has(room)) return blocked(`the rules fail at its stored events with ${failures.get(room)}`)
  if (state === undefined) return { _tag: "absent" }
  const gap = restored.gapIn(file)
  if (gap !== null) return blocked(gap)
  if (!mayRun(rules, state)) return { _tag: "ready", state }
  return Records.readsBack(game, state)
    ? load(game, state)
    : blocked("its events lead to a state that cannot be stored")
}

/** Takes the blocked rooms out of the restored log. Returns those that may have been played in, each with its last file. */
export const removeBlocked = <File extends LogReader.Log>(game: AnyGame, restored: Restoring<File>) =>
  [...restored.outlines].flatMap(([room, { file, hasMatch, head }]) => {
    const loaded = loadFrom(game, restored, room)
    if (loaded._tag !== "blocked") return []
    restored.log.release(room)
    return hasMatch || restored.gapIn(file) !== null ? [{ file, head, reason: loaded.reason }] : []
  })

/** Whether the log has the blocked match after all, or its end. */
const isSupplied = (log: WriteAhead, { head }: Entry): boolean =>
  [log.newestOf(head.room), log.held.ends.find(({ room }) => room === head.room)].some((own) =>
    own !== undefined && own.seed === (head.seed ?? own.seed) && compareHeads(own, head) >= 0
  )

const wayOut = ({ head, log, name }: Entry, place: string, hasQuorum: boolean): string =>
  (log === undefined ? "" : `It is kept in ${log}. `)
  + "It continues when a node starts with rules that can load it, or when a peer supplies it. "
  + (staysClosed(head.room, hasQuorum)
    ? `To give up the match, stop all nodes, and move ${name} out of ${place}. Do the same on every node.`
    : "A new main room stands in for it.")

/** A room that this start has found blocked. */
export interface Unloadable extends Pick<Outline, "head"> {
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
  const reasons = new Map<RoomId, string>()
  const textOf = (entry: Entry, reason: string): string =>
    `Room "${entry.head.room}" cannot be continued: ${reason.replace(/\.$/, "")}. ${
      wayOut(entry, disk.place, hasQuorum)
    }`
  const open = earlier.filter((entry) => !isSupplied(log, entry))
  for (const name of new Set(open.map((entry) => entry.log))) {
    const entries = open.filter((entry) => entry.log === name)
    const kept = name === undefined ? null : Earlier.restore(game, [LogReader.open(yield* disk.read(name))])
    for (const entry of entries) {
      const { room, seed, seq } = entry.head
      const loaded = kept === null
        ? blocked("another node holds it in a state that this one could not load")
        : loadFrom(game, kept, room)
      const standIn = log.newestOf(room)
      if (
        !staysClosed(room, hasQuorum) && standIn && standIn.seed !== seed && standIn.nextSeat > 1 && standIn.seq > seq
      ) {
        yield* Effect.logWarning(`Room "${room}" in ${name} is given up, because a longer match has taken its name.`)
      } else if (loaded._tag === "ready" && compareHeads(loaded.state, entry.head) >= 0) {
        log.adopt(kept!.log, room)
        yield* Effect.logInfo("continuing a room that was blocked", { room, file: name })
      } else {
        const reason = loaded._tag === "blocked" ? loaded.reason : "its log lacks the latest play"
        remaining.set(entry.name, entry)
        reasons.set(room, reason)
        yield* Effect.logInfo(textOf(entry, reason))
      }
    }
  }
  for (const { head, log: kept, reason } of unloadable) {
    const entry = { head, log: kept, name: nameOf(head.room, game.version, ownTag) }
    const known = remaining.get(entry.name)?.head
    const isKnown = known !== undefined &&
      (known.seed === head.seed ? compareHeads(known, head) : known.seq - head.seq) > 0
    if (isKnown || isSupplied(log, entry)) continue
    remaining.set(entry.name, entry)
    reasons.set(head.room, reason)
    yield* Effect.logWarning(textOf(entry, reason))
  }
  const entries = [...remaining.values()]
  return {
    entries,
    reasons,
    writes: entries.filter((entry) => !earlier.includes(entry)).map((entry) => ({
      name: entry.name,
      bytes: encode(entry)
    })),
    spared: entries.flatMap(({ log: kept, name }) => [name, kept ?? name]),
    lifted: earlier.filter(({ name }) => !remaining.has(name))
  }
})
