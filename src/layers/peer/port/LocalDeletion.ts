/** A node's own part in a deletion: it drops the match at once, stores the record, and then sweeps up the bytes. */
import { Effect } from "effect"
import { accountsIn } from "../../../core/room/BackendRecord.ts"
import { compareHeads } from "../../../core/room/Room.ts"
import { distinct } from "../../../core/storage/journal/Mentions.ts"
import type { Deletion, MatchRef } from "../../../protocol/Deletion.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { accountsOf } from "../../../protocol/Listing.ts"
import { failed, type Search } from "../../../protocol/PortMessage.ts"
import * as SleeperFile from "../sleeping/SleeperFile.ts"
import { blockedHead, diskFailure, type Parts } from "./Parts.ts"
import type { Remains } from "./Remains.ts"

/** A sweep needs a checkpoint of the journal, so one serves all deletions of this period. */
const sweepAfterMs = 2_000

/** The matches of this name that the node has in memory, asleep or blocked, or remembers as ended. */
export const knownAs = (parts: Parts, room: RoomId) => {
  const { context: { store }, stored } = parts
  return [store.head(room), stored?.index.get(room), blockedHead(parts, room)].flatMap((one) => one ?? [])
}

/** The accounts of a match that this node has awake or asleep, in its latest safe state. Otherwise undefined. */
export const accountsNow = (
  { context, stored }: Parts,
  { room, seed }: MatchRef
): ReadonlyArray<string> | undefined => {
  const awake = context.store.get(room)
  if (awake !== undefined) {
    return awake.shown !== null && awake.shown.seed === seed
      ? accountsIn(awake.shown)
      : undefined
  }
  const sleeper = stored?.index.get(room)
  return sleeper?.listing != null && sleeper.seed === seed ? accountsOf(sleeper.listing) : undefined
}

/** A room that has woken keeps its old file until it sleeps again, which may be never. */
const renewSleeping = ({ context, stored }: Parts, { room }: MatchRef) => {
  const state = context.store.get(room)?.shown
  const hasFile = state != null && stored?.index.get(room)?.seed === state.seed
  const file = hasFile ? SleeperFile.ofState(context.game, state, context.wallMs()) : null
  return file === null ? Effect.void : stored!.keep(file)
}

const drop = (parts: Parts, { end, room, seed }: Deletion): void => {
  const { context, deletions: { set }, stored } = parts
  const { journal, rooms, store } = context
  const isIt = (match: MatchRef | undefined): boolean => match?.room === room && match.seed === seed
  const awake = store.get(room)?.state
  const head = store.head(room)
  const isKnown = knownAs(parts, room).some(isIt)
  if (isIt(blockedHead(parts, room))) rooms.blocking.lift(room)
  else if (journal.found.blocked?.some(isIt)) parts.run(journal.keepBlocked(room, () => blockedHead(parts, room)))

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

export type LocalDeletion = ReturnType<typeof make>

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
      if (result._tag === "Right" || result.left.detail === reported) continue
      reported = result.left.detail
      yield* Effect.annotateLogs(Effect.logWarning("cannot remove deleted matches, retrying"), { reason: reported })
    }
    isSweeping = false
  })

  const begin = (news: ReadonlyArray<Deletion>): ReadonlyArray<Deletion> => {
    for (const deletion of news) {
      drop(parts, deletion)
      parts.context.ruleRunner.recorder.failures.deleteMatch(deletion)
      undropped.add(deletion)
    }
    if (!isSweeping && news.length > 0) {
      isSweeping = true
      run(keepSweeping)
    }
    return news
  }
  begin(deletions.unswept())

  return {
    /** Call it with the lock held. Returns the deletions that are news. */
    apply: (all: ReadonlyArray<Deletion>): ReadonlyArray<Deletion> => begin(all.filter(deletions.add)),
    /** Makes the deletions so far durable. */
    save: Effect.mapError(save, diskFailure),
    /** Removes the history of matches that have erased the account, and go on. */
    forget: Effect.fnUntraced(function*(account: string, matches: ReadonlyArray<MatchRef>) {
      if (matches.some((match) => accountsNow(parts, match)?.includes(account))) {
        return yield* Effect.fail(failed("unavailable", "A server has not caught up with the erasure yet."))
      }
      const rooms = new Set(matches.map(({ room }) => room))
      const isMeant = ({ room, seed }: MatchRef): boolean =>
        matches.some((one) => one.room === room && one.seed === seed)
      for (const match of matches) yield* Effect.mapError(renewSleeping(parts, match), diskFailure)
      for (const place of places) yield* Effect.mapError(place.remove(rooms, isMeant), diskFailure)
      return null
    }),
    /** The matches of which this node has anything, and which are not deleted yet. */
    find: Effect.fnUntraced(function*(search: Search) {
      const trouble = journal.trouble()
      if ("account" in search && trouble?.what === "stopped") {
        return yield* Effect.fail(failed("unavailable", trouble.detail))
      }
      const found = (yield* Effect.mapError(Effect.forEach(places, (place) => place.find(search)), diskFailure)).flat()
      if ("room" in search) {
        const { room } = search
        const before = store.get(search.room)?.state.predecessor
        found.push(...knownAs(parts, room).filter(({ ended, seed }) => !ended || seed !== undefined))
        if (before !== undefined) found.push({ room, seed: before.seed })
        if (stored?.gapIn(room) != null) found.push({ room })
      } else {
        const asleep = stored?.index.list({ pastAccount: search.account, after: null, limit: Infinity }) ?? []
        found.push(...asleep.flatMap(({ room }) => stored?.index.get(room) ?? []))
      }
      return distinct(found).filter((match) => !deletions.set.has(match))
    })
  }
}
