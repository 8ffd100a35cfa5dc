/**
 * The archive of a runner: the rooms in the cluster storage, of all related versions. Listings are its index. A room
 * without one is read from its journal, so a game that keeps no time needs no further table.
 */
import { Array as Arr, Effect } from "effect"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import { matches } from "../../../core/storage/sleep/Listings.ts"
import type { ArchiveQuery } from "../../../protocol/ArchiveQuery.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Listing } from "../../../protocol/Listing.ts"
import type { ListedRoom, Search, SearchPage } from "../../../protocol/Registry.ts"
import { ClusterStorage } from "../../../services/cluster/ClusterStorage.ts"
import { ArchiveError, type RoomArchive } from "../../../services/storage/RoomArchive.ts"
import * as Mentions from "../backend/Mentions.ts"
import { ranked, wholeStateOf } from "../deploys/Namesakes.ts"
import { answered, type Transfers } from "../deploys/Transfers.ts"
import type { Versions } from "../deploys/Versions.ts"
import { versionOf } from "../placement/Ring.ts"
import { isReserved, listingAt } from "../rooms/RoomJournal.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"

const namesPerSearch = 500
/** A page ends early after this long, so that its call is answered in time. */
export const pageWithinMs = 500

type Rows = SearchPage["found"]

export interface Page<A> {
  readonly rooms: ReadonlyArray<A>
  readonly next: RoomId | null
}

const unanswered = (storing: Storing): ArchiveError =>
  new ArchiveError({ reason: "away", detail: storing.trouble() ?? "the storage did not respond" })

export const dueIn = (storing: Storing, group: string): RoomArchive["due"] => (query) =>
  Effect.filterOrFail(
    storing.rooms("journal", (all) => all.due({ ...query, group })),
    (due) => due !== null,
    () => unanswered(storing)
  )

export type ArchiveRows = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(
  { game, group, nowMs }: RunnerContext,
  storing: Storing,
  { transfers, versions }: { readonly transfers: Transfers; readonly versions: Versions }
) {
  const { rooms: storage } = yield* ClusterStorage
  /** Not through `Storing`: a slow search is no storage problem. */
  const search = (request: Search): Effect.Effect<SearchPage, ArchiveError> =>
    Effect.mapError(storage.search(request), ({ detail }) => new ArchiveError({ reason: "away", detail }))

  /** Visits the names that a search finds, until it has `limit` results or has used up its time. */
  const walk = Effect.fnUntraced(function*<A, E>(
    request: Search,
    limit: number,
    visit: (room: RoomId, rows: Rows) => Effect.Effect<ReadonlyArray<A>, E>
  ): Effect.fn.Return<Page<A>, E | ArchiveError> {
    const rooms: Array<A> = []
    const untilMs = nowMs() + pageWithinMs
    for (let { after } = request;;) {
      const { found, next } = yield* search({ ...request, after })
      for (const rows of Arr.isNonEmptyReadonlyArray(found) ? Arr.groupWith(found, (a, b) => a.room === b.room) : []) {
        const results = yield* visit(rows[0].room, rows)
        // Looking one room ahead spares the caller an empty last page.
        if (results.length > 0 && rooms.length >= limit) return { rooms, next: after }
        rooms.push(...results)
        after = rows[0].room
        if (nowMs() > untilMs) return { rooms, next: after }
      }
      if (next === null || nowMs() > untilMs) return { rooms, next }
      after = next
    }
  })

  /** The room that has the name, if any. A search misses one that moves meanwhile, but then sees its mark. */
  const find = Effect.fnUntraced(function*(room: RoomId) {
    const all = yield* transfers.search(room)
    const [best] = ranked(all, group)
    return best ?? (all.some(({ isMoved }) => isMoved) ? ranked(yield* transfers.search(room), group)[0] : undefined)
  })

  /** A room that cannot be loaded counts as suspended. If it is damaged, `account` is looked for in its bytes. */
  const describe = Effect.fnUntraced(function*(room: RoomId, account?: string) {
    const one = yield* find(room)
    if (one === undefined) return null
    const listing: Listing = one.state === null ? listingAt(null) : listingOf(game, one.state)
    if (one.problem === null && one.state!.stranded === undefined) return listing
    const isNamed = one.state === null && account !== undefined &&
      Mentions.hadSeat(yield* answered(storing.journal(one.group, room)), account)
    return {
      ...listing,
      status: "suspended",
      ...(isNamed && { former: { ids: [account] } })
    } satisfies Listing as Listing
  })

  const list = Effect.fnUntraced(function*(query: ArchiveQuery, skips?: (room: RoomId) => boolean) {
    const { account, after, limit, pastAccount, status } = query
    const related = [group, ...yield* answered(versions.others)]
    const groups = [...related, ...yield* answered(versions.unmigrated)]
    const named = account ?? pastAccount
    const filter = account !== undefined && game.lifetime !== undefined
      ? { account }
      : named !== undefined && { containing: Mentions.bytesOf(named) }
    const names = (named ?? status) === undefined ? Math.min(2 * limit + 16, namesPerSearch) : namesPerSearch
    const visit = Effect.fnUntraced(function*(room: RoomId, rows: Rows) {
      if (isReserved(room) || skips?.(room)) return []
      const [first, second] = rows.filter(({ listing }) => listing !== undefined)
      // A newer version may be unrelated, and the Raft storage of 0.4.0 has dropped the past accounts from its listings.
      const isKnown = first !== undefined && second === undefined && related.includes(first.group) &&
        versionOf(first.group) <= game.version &&
        (pastAccount === undefined || matches(first.listing!, query))
      const listing = isKnown ? first.listing! : yield* describe(room, pastAccount)
      return listing !== null && matches(listing, query) ? [{ room, listing } satisfies ListedRoom] : []
    })
    return yield* walk({ groups, after, limit: names, ...filter }, limit, visit)
  }, Effect.mapError((error) => error instanceof ArchiveError ? error : unanswered(storing)))

  /** It returns a state even if these rules cannot load it, so that a backend can export and repair it. */
  const read: RoomArchive["read"] = Effect.fnUntraced(function*(room) {
    const one = yield* Effect.orElseFail(find(room), () => unanswered(storing))
    if (one === undefined) return null
    return wholeStateOf(one)
      ?? (yield* new ArchiveError({ reason: "unreadable", detail: `The room cannot be read: ${one.problem}.` }))
  })

  /** Unrelated versions too. */
  const allGroups = answered(Effect.suspend(() => storing.rooms("journal", (all) => all.groups)))

  /** The rooms whose rows or copies mention the account. A damaged copy goes by its own name. */
  const mentions = Effect.fnUntraced(function*(account: string, after: RoomId | null) {
    const roomOf = ({ group: from, room }: Rows[number]) =>
      Effect.map(answered(storing.journal(from, room)), (rows) => Mentions.stateIn(rows)?.room ?? room)
    return yield* walk(
      { groups: yield* allGroups, after, limit: namesPerSearch, containing: Mentions.bytesOf(account) },
      namesPerSearch,
      (room, rows) => isReserved(room) ? Effect.forEach(rows, roomOf) : Effect.succeed([room])
    )
  })

  const archive = { list, read, due: dueIn(storing, group) } satisfies RoomArchive
  return { ...archive, allGroups, search, find, describe, mentions }
})
