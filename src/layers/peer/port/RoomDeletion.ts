/** The host's side of a deletion: it asks every node what it has of a room or an account, and deletes those matches. */
import { Effect } from "effect"
import { distinct } from "../../../core/storage/journal/Mentions.ts"
import type { Deletion, MatchRef } from "../../../protocol/Deletion.ts"
import type { RoomId, Seq } from "../../../protocol/Ids.ts"
import type { Search } from "../../../protocol/PortMessage.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { DeletionExchange } from "./DeletionExchange.ts"
import { accountsNow, knownAs, type LocalDeletion } from "./LocalDeletion.ts"
import { hostChanged, isReady, type Parts } from "./Parts.ts"

export type RoomDeletion = ReturnType<typeof make>

export const make = (parts: Parts, localDeletion: LocalDeletion, deletionExchange: DeletionExchange) => {
  const { alone, calls, context: { links, store }, deletions: { set } } = parts

  /** A host that has lost its majority fails here, so it records no deletion that would take effect much later. */
  const find = Effect.fnUntraced(function*(hosting: Hosting, search: Search) {
    const theirs = deletionExchange.peers(hosting).map((peer) =>
      calls.call(peer, hosting.reign, { _tag: "search", search })
    )
    const found = yield* Effect.all([localDeletion.find(search), ...theirs], { concurrency: "unbounded" })
    yield* deletionExchange.confirm(hosting)
    return distinct(found.flat())
  })

  /** Whether the match is in play, asleep or blocked. */
  const isLive = ({ room, seed }: MatchRef): boolean =>
    knownAs(parts, room).some((one) => one.ended !== true && (one.seed ?? seed) === (seed ?? one.seed))

  /** Tabs keep no deletions, so they get an ordinary end. */
  const endInTabs = (hosting: Hosting, room: RoomId): Effect.Effect<void> => {
    const state = store.get(room)?.state
    const others = deletionExchange.peers(hosting)
    const tabs = [...hosting.followers.peers].filter((peer) => !others.includes(peer))
    if (state === undefined || tabs.length === 0) return Effect.void
    const seq = state.seq + 1 as Seq
    const log = {
      room,
      after: state.reign,
      events: [{ _tag: "ended", seq, why: "closed" } as const],
      shown: seq,
      digest: null
    }
    return links.broadcast(tabs, "replication", { _tag: "events", reign: hosting.reign, logs: [log] })
  }

  /** `choose` runs with the lock held. Even without a new deletion, those of an earlier attempt have to be stored. */
  const record = Effect.fnUntraced(
    function*(hosting: Hosting, choose: Effect.Effect<ReadonlyArray<Omit<Deletion, "number">>>) {
      const published = yield* alone(Effect.gen(function*() {
        if (!(yield* isReady(parts, hosting))) return null
        const all = (yield* choose).filter((one) => !set.has(one)).map((one) => ({ ...one, number: set.nextNumber }))
        return { all, round: deletionExchange.publish(hosting, all) }
      }))
      if (published === null) return yield* Effect.fail(hostChanged)
      yield* deletionExchange.untilStored(hosting, published.round)
      return published.all
    }
  )

  const forget = (hosting: Hosting, account: string, matches: ReadonlyArray<MatchRef>) => {
    const request = { _tag: "forget", account, matches } as const
    const theirs = deletionExchange.peers(hosting).map((peer) => calls.call(peer, hosting.reign, request))
    return Effect.all([localDeletion.forget(account, matches), ...theirs], { concurrency: "unbounded" })
  }

  return {
    /** The existing rooms whose history shows the account. The state of a blocked room, or one from 0.4.0, may not. */
    roomsOf: (hosting: Hosting, account: string) =>
      Effect.map(find(hosting, { account }), (found) => new Set(found.filter(isLive).map(({ room }) => room))),

    purge: Effect.fnUntraced(function*(hosting: Hosting, room: RoomId) {
      const found = yield* find(hosting, { room })
      const choose = Effect.suspend(() => {
        const known = knownAs(parts, room)
        const end = { reign: hosting.reign, seq: Math.max(0, ...known.map(({ seq }) => seq)) + 1 as Seq }
        const matches = distinct([...found, ...known.filter(({ ended }) => ended !== true)])
        return Effect.as(endInTabs(hosting, room), matches.map((match) => ({ ...match, end })))
      })
      return { existed: (yield* record(hosting, choose)).length > 0 }
    }),

    purgeHistory: Effect.fnUntraced(function*(hosting: Hosting, account: string, dryRun: boolean) {
      const found = yield* find(hosting, { account })
      const choose = Effect.sync(() => found.filter((match) => !isLive(match)))
      const past: ReadonlyArray<MatchRef> = dryRun ? yield* choose : yield* record(hosting, choose)
      const kept = found.filter((match) => isLive(match) && accountsNow(parts, match)?.includes(account) === false)
      if (kept.length > 0 && !dryRun) yield* forget(hosting, account, kept)
      return [...new Set([...past, ...kept].map(({ room }) => room))].sort()
    })
  }
}
