/** A node's own part in a deletion: it drops the match at once, stores the record, and then sweeps up the bytes. */
import { Effect } from "effect"
import { distinct } from "../../core/journal/Mentions.ts"
import { compareHeads } from "../../core/Room.ts"
import type { Deletion, MatchRef } from "../../protocol/Deletion.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { failed, type Search } from "../../protocol/PortMessage.ts"
import { blockedHead, diskFailure, type Parts } from "./Parts.ts"
import type { Remains } from "./Remains.ts"

/** A sweep needs a checkpoint of the journal, so one serves all deletions of this period. */
const sweepAfterMs = 2_000

/** The matches of this name that the node has in memory, asleep or blocked, or remembers as ended. */
export const knownAs = (parts: Parts, room: RoomId) => {
  const { context: { store }, stored } = parts
  return [store.head(room), stored?.index.get(room), blockedHead(parts, room)].flatMap((one) => one ?? [])
}

const drop = (parts: Parts, { end, room, seed }: Deletion): void => {
  const { context, deletions: { set }, stored } = parts
  const { journal, rooms, store } = context
  const isIt = (match: MatchRef | undefined): boolean => match?.room === room && match.seed === seed
  const [awake, head, isKnown] = [store.get(room)?.state, store.head(room), knownAs(parts, room).some(isIt)]
  if (isIt(blockedHead(parts, room))) rooms.blocking!.lift(room)
  else if (journal.found.blocked?.some(isIt)) parts.run(journal.keepBlocked!(room, () => blockedHead(parts, room)))

  // A node that has played on must not keep its own position, which could outrank the next room of this name.
  const position = end ?? awake?.lineage[0]
  if (!isKnown || position === undefined) return
  if (head !== undefined && !set.has(head) && (awake !== undefined || compareHeads(head, position) >= 0)) return
  rooms.conclude({ room, reign: position.reign, seq: position.seq, ...(seed !== undefined && { seed }), why: "closed" })
  stored?.unexpired.delete(room)
  context.hosting?.followers.forget(room)
}

const dropSleeping = Effect.fnUntraced(function*({ stored }: Parts, { end, room, seed }: Deletion) {
  if (stored === null) return
  yield* stored.remove(room, (sleeper) => sleeper === null ? end !== undefined : sleeper.seed === seed)
  for (const copy of stored.expired.of(room)) if (copy.seed === seed) yield* stored.expired.remove(copy)
})

export type Deleting = ReturnType<typeof make>

export const make = (parts: Parts, places: ReadonlyArray<Remains>) => {
  const { context: { journal, store }, deletions, run, stored } = parts
  /** The deletions whose rooms may still be asleep on this node. */
  const undropped = new Set<Deletion>()
  let isSweeping = false

  const save = Effect.unsafeMakeSemaphore(1).withPermits(1)(Effect.gen(function*() {
    // A full disk takes no record, but still lets files go.
    const flushed = yield* Effect.either(deletions.flush)
    for (const deletion of undropped) {
      yield* dropSleeping(parts, deletion)
      undropped.delete(deletion)
    }
    yield* flushed
  }))

  const sweep = Effect.gen(function*() {
    const due = deletions.unswept()
    const freed = new Set(due.filter(({ end }) => end !== undefined).map(({ room }) => room))
    const isDeleted = (match: MatchRef): boolean =>
      match.seed === undefined ? freed.has(match.room) : deletions.set.has(match)
    yield* save
    for (const place of places) yield* place.remove(new Set(due.map(({ room }) => room)), isDeleted)
    due.forEach(deletions.swept)
    yield* deletions.flush
    yield* Effect.annotateLogs(Effect.logInfo("deleted matches removed from this node"), { matches: due.length })
  })

  const keepSweeping = Effect.gen(function*() {
    for (let reported = ""; deletions.unswept().length > 0;) {
      const result = yield* Effect.either(Effect.delay(sweep, sweepAfterMs))
      if (result._tag === "Right" || reported === (reported = result.left.detail)) continue
      yield* Effect.annotateLogs(Effect.logWarning("cannot remove deleted matches, retrying"), { reason: reported })
    }
    isSweeping = false
  })

  const begin = (news: ReadonlyArray<Deletion>): ReadonlyArray<Deletion> => {
    for (const deletion of news) {
      drop(parts, deletion)
      parts.context.supervisor.recorder.failures.deleteMatch(deletion)
      undropped.add(deletion)
    }
    if (!isSweeping && (isSweeping = news.length > 0)) run(keepSweeping)
    return news
  }
  begin(deletions.unswept())

  return {
    /** Call it with the lock held. Returns the deletions that are news. */
    apply: (all: ReadonlyArray<Deletion>): ReadonlyArray<Deletion> => begin(all.filter(deletions.add)),
    /** Makes the deletions so far durable. */
    save: Effect.mapError(save, diskFailure),
    /** The matches of which this node has anything, and which are not deleted yet. */
    find: Effect.fnUntraced(function*(search: Search) {
      const trouble = journal.trouble()
      if ("account" in search && trouble?.what === "stopped") {
        return yield* Effect.fail(failed("unavailable", trouble.detail))
      }
      const found = (yield* Effect.mapError(Effect.forEach(places, (place) => place.find(search)), diskFailure)).flat()
      if ("room" in search) {
        const [{ room }, before] = [search, store.get(search.room)?.state.predecessor]
        found.push(...knownAs(parts, room).filter(({ ended, seed }) => !ended || seed !== undefined))
        if (before !== undefined) found.push({ room, seed: before.seed })
        if (stored?.gapIn(room) != null) found.push({ room })
      }
      return distinct(found).filter((match) => !deletions.set.has(match))
    })
  }
}
