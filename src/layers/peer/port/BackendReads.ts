/** The host's answers to a backend's reads. They wake no room. */
import { Effect } from "effect"
import { originOf } from "../../../core/host/RulesId.ts"
import { listingOf } from "../../../core/host/sequencer/Sleep.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { failed } from "../../../protocol/PortMessage.ts"
import type { FailureQuery } from "../../../protocol/SavedFailure.ts"
import type { FoundRoom, PortEntry, PortQuery } from "../../../services/clients/RoomPort.ts"
import type { ArchiveError } from "../../../services/storage/RoomArchive.ts"
import * as ArchiveFiles from "../sleeping/ArchiveFiles.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { DeletionExchange } from "./DeletionExchange.ts"
import { blockedEntry, pageOf } from "./Pages.ts"
import { type Parts, unreadable, untilSafe } from "./Parts.ts"
import type { RoomDeletion } from "./RoomDeletion.ts"

export const foundRoom = (game: AnyGame, state: RoomState | null | undefined, isAwake: boolean): FoundRoom | null =>
  state?.ended === false ? { state, version: (originOf(state) ?? game).version, isAwake } : null

export const awakeEntries = (game: AnyGame, states: ReadonlyArray<RoomState>): ReadonlyArray<PortEntry> =>
  states.flatMap((state) => state.ended ? [] : { room: state.room, listing: listingOf(game, state), isAwake: true })

/** Like a suspended room, one that these rules have failed to wake waits for a fix. */
const closedEntries = ({ stored }: Parts): ReadonlyArray<PortEntry> =>
  [...stored?.closed ?? []].flatMap(([room, sleeper]) =>
    sleeper.listing === null || stored!.index.get(room) !== sleeper
      ? []
      : { room, listing: { ...sleeper.listing, deadlineAtMs: null, status: "suspended" }, isAwake: false }
  )

const fromArchive = Effect.mapError(({ detail, reason }: ArchiveError) =>
  failed(reason === "away" ? "unavailable" : reason, detail)
)

export const make = (parts: Parts, deletionExchange: DeletionExchange, roomDeletion: RoomDeletion) => {
  const { calls, context, deletions, stored } = parts
  const { recorder } = context.ruleRunner
  const { game, rooms, store } = context
  const archive = stored && ArchiveFiles.make(stored)

  return {
    read: Effect.fnUntraced(function*(hosting: Hosting, room: RoomId) {
      yield* deletionExchange.confirm(hosting)
      const awake = store.get(room)?.state
      const problem = unreadable(parts, room)
      if (problem !== null) return yield* Effect.fail(problem)
      if (awake !== undefined && !context.isOpaque(room)) yield* untilSafe(parts, hosting, awake)
      const state = awake ?? (archive && (yield* fromArchive(archive.read(room))))
      return state !== null && deletions.set.has(state) ? null : foundRoom(game, state, awake !== undefined)
    }),

    recent: (room: RoomId): Effect.Effect<Uint8Array | null> =>
      Effect.sync(() => {
        const state = store.get(room)?.state
        return state === undefined ? null : recorder.recent(state)
      }),

    failures: Effect.fnUntraced(function*(hosting: Hosting, query: FailureQuery) {
      const theirs = deletionExchange.peers(hosting).map((peer) =>
        calls.call(peer, hosting.reign, { _tag: "own-failures", query })
      )
      const all = [
        ...(yield* Effect.all(theirs, { concurrency: "unbounded" })).flat(),
        ...recorder.failures.find(query)
      ]
      // The reply has space for only one recording.
      return query.key === undefined ? all : all.sort((a, b) => a.atMs - b.atMs).slice(0, 1)
    }),

    list: Effect.fnUntraced(function*(hosting: Hosting, query: PortQuery) {
      const { status, ...rest } = query
      const visited = query.pastAccount === undefined
        ? yield* Effect.as(deletionExchange.confirm(hosting), new Set<RoomId>())
        : yield* roomDeletion.roomsOf(hosting, query.pastAccount)
      // The awake rooms come first, because one that leaves the memory meanwhile is in the archive by then.
      const held = [
        ...[...visited].flatMap((room) => {
          const listing = stored?.index.get(room)?.listing
          return listing == null ? [] : { room, listing, isAwake: false }
        }),
        ...closedEntries(parts),
        ...(rooms.blocking.rooms.heads ?? []).map(({ room }) => blockedEntry(room)),
        ...(rooms.blocking.reservations.rooms ?? []).filter((room) => context.isClosed(room)).map(blockedEntry),
        ...awakeEntries(game, store.ids().map((room) => store.get(room)!.state))
      ]
      const listed = archive === null || status === "playing" ?
        { rooms: [], next: null }
        : yield* fromArchive(archive.list({ ...rest, ...(status && { status }) }))
      return pageOf(query, {
        held,
        visited,
        asleep: { ...listed, rooms: listed.rooms.map(({ listing, room }) => ({ room, listing, isAwake: false })) }
      })
    })
  }
}
