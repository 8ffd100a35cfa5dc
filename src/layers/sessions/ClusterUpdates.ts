/**
 * Keeps clients informed about the cluster: the whole view once, then its changes, and round-trip times periodically. A client
 * that has not asked for changes gets the whole view each time. An unlisted room appears only in the view of its own clients.
 */
import { Effect, Iterable } from "effect"
import { isOpen } from "../../core/room/Match.ts"
import type { Elsewhere } from "../../protocol/Session.ts"
import type { RoomListOption } from "../../protocol/SessionRequests.ts"
import type { ClusterView } from "../../services/clients/GameClient.ts"
import { NearbyPages } from "../../services/http/NearbyPages.ts"
import { runner } from "../../services/node/Organs.ts"
import type { ClientSession } from "./ClientSession.ts"
import { Edition, type Form, type Sight } from "./ClusterEdition.ts"

/** A change of the list reaches this many clients with each view of the cluster. The others wait for their turn. */
const listUpdatesMax = 1_024
/** News for everybody reaches this many clients at a time. Telling thousands at once would stall the process, which is news too. */
const newsAtOnce = 256
const newsPauseMs = 20
/** A list of this length is not sent to a newcomer at once, because its first message may decline it. */
const longList = 32

interface Reader {
  /** Null until the client has asked for changes. */
  listRequest: RoomListOption | null
  /** Of the latest form, which may still be waiting for a slow client. */
  news: string | null
  sent: Form | null
}

const isPlaying = ({ feed, seating }: ClientSession): boolean => {
  const match = feed?.newest?.view.match ?? null
  return seating !== null && (match === null || !isOpen(match))
}

const sightOf = (session: ClientSession, listRequest: RoomListOption | null, edition: Edition): Sight => {
  const { awaitsAdmission, isNearby, room } = session
  const hasList = listRequest === "lobby" ? !isPlaying(session) : listRequest !== false
  const isExtra = room !== null && !awaitsAdmission && (!hasList || edition.omits(room))
  return { isNearby, hasList, own: isExtra ? room : null }
}

export const make = Effect.fnUntraced(
  function*(sessions: ReadonlySet<ClientSession>, sessionsIn: (room: string) => ReadonlyArray<ClientSession>) {
    const nearbyPages = yield* NearbyPages
    let latest: Edition | null = null
    const nearbySessions = new Set<ClientSession>()
    const listReaders = new Set<ClientSession>()
    /** The readers whose list is out of date, the longest wait first. */
    const waiting = new Set<ClientSession>()

    const uninformed = new Set<ClientSession>()
    const run = yield* runner("cluster news")
    let isPausing = false

    const nearbyOf = ({ deploy, nodes, pages: shared }: ClusterView): Effect.Effect<ReadonlyArray<Elsewhere>> =>
      nodes.length < 2 || nearbySessions.size === 0
        ? Effect.succeed([])
        : Effect.map(nearbyPages, (pages) =>
          nodes.flatMap(({ lacksRules, name, peerId, self }) => {
            const page = deploy?.lacksRules && lacksRules ? undefined : pages.get(peerId)
            return self || page === undefined || shared.some((one) => one.page === page) ? [] : [{ name, page }]
          }))

    const readers = new WeakMap<ClientSession, Reader>()
    const readerOf = (session: ClientSession): Reader =>
      readers.get(session) ?? readers.set(session, { listRequest: null, news: null, sent: null }).get(session)!

    const update = (session: ClientSession): void => {
      if (latest === null || !sessions.has(session)) return
      const reader = readerOf(session)
      const sight = sightOf(session, reader.listRequest, latest)
      waiting.delete(session)
      uninformed.delete(session)
      if (sight.hasList) listReaders.add(session)
      else listReaders.delete(session)
      const news = latest.newsFor(sight)
      if (reader.news === news) return
      reader.news = news
      const form = latest.formFor(sight)
      session.sendCluster(() => {
        const base = reader.listRequest === null ? null : reader.sent
        reader.sent = form
        return form.bodyAfter(base)
      })
    }

    const inform = (): void => {
      Array.from(Iterable.take(uninformed, newsAtOnce)).forEach(update)
      if (uninformed.size === 0 || isPausing) return
      isPausing = true
      run(Effect.map(Effect.sleep(newsPauseMs), () => {
        isPausing = false
        inform()
      }))
    }

    const publish = (edition: Edition): void => {
      const before = latest
      latest = edition
      if (edition.news !== before?.news) {
        for (const session of sessions) uninformed.add(session)
        return inform()
      }
      for (const room of edition.changedSince(before)) sessionsIn(room).forEach(update)
      if (edition.listNews !== before.listNews) { for (const session of listReaders) waiting.add(session) }
      Array.from(Iterable.take(waiting, listUpdatesMax)).forEach(update)
    }

    return {
      /** Call when a client has been added to `sessions`. */
      admit: (session: ClientSession): void => {
        if (session.isNearby) nearbySessions.add(session)
        if (readerOf(session).listRequest === null && (latest?.listLength ?? 0) >= longList) waiting.add(session)
        else update(session)
      },
      /** Call when a client has been removed from `sessions`. */
      forget: (session: ClientSession): void => {
        for (const set of [nearbySessions, listReaders, waiting, uninformed]) set.delete(session)
      },
      /** Call when a client's room, seat or stage has changed. */
      update,
      /** A client asks again if it has lost track, and then gets the whole view. */
      subscribe: (session: ClientSession, listRequest: RoomListOption): void => {
        const reader = readerOf(session)
        if (reader.listRequest !== null) reader.news = reader.sent = null
        reader.listRequest = listRequest
        update(session)
      },
      /** Call periodically, because round-trip times do not count as changes. */
      sendRoundTrips: (session: ClientSession): void => {
        if (latest !== null && sessions.has(session)) session.sendUnlessBusy(latest.roundTrips)
      },
      /** Publishes the current view of the cluster. */
      publish: (view: ClusterView): Effect.Effect<void> =>
        Effect.map(nearbyOf(view), (nearby) => publish(new Edition(view, nearby, latest)))
    }
  }
)
