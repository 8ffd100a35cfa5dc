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
import { Edition, type Form, type Sight } from "./ClusterEdition.ts"
import type { Screen } from "./ClientSession.ts"

/** A change of the list reaches this many clients with each view of the cluster. The others wait for their turn. */
const listUpdatesMax = 1_024
/** News for everybody reaches this many clients at a time. Telling thousands at once would stall the process, which is news too. */
const newsAtOnce = 256
const newsPauseMs = 20
/** A list of this length is not sent to a newcomer at once, because its first message may decline it. */
const longList = 32

interface Reader {
  /** Null until the client has asked for changes. */
  wish: RoomListOption | null
  /** Of the latest form, which may still be waiting for a slow client. */
  news: string | null
  sent: Form | null
}

const isPlaying = ({ feed, seating }: Screen): boolean => {
  const match = feed?.newest?.view.match ?? null
  return seating !== null && (match === null || !isOpen(match))
}

const sightOf = (screen: Screen, wish: RoomListOption | null, edition: Edition): Sight => {
  const { awaitsAdmission, isNearby, room } = screen
  const hasList = wish === "lobby" ? !isPlaying(screen) : wish !== false
  const isExtra = room !== null && !awaitsAdmission && (!hasList || edition.omits(room))
  return { isNearby, hasList, own: isExtra ? room : null }
}

export const make = Effect.fnUntraced(
  function*(screens: ReadonlySet<Screen>, screensIn: (room: string) => ReadonlyArray<Screen>) {
    const nearbyPages = yield* NearbyPages
    let latest: Edition | null = null
    const nearbyScreens = new Set<Screen>()
    const listReaders = new Set<Screen>()
    /** The readers whose list is out of date, the longest wait first. */
    const waiting = new Set<Screen>()

    const uninformed = new Set<Screen>()
    const run = yield* runner("cluster news")
    let isPausing = false

    const nearbyOf = ({ deploy, nodes, pages: shared }: ClusterView): Effect.Effect<ReadonlyArray<Elsewhere>> =>
      nodes.length < 2 || nearbyScreens.size === 0
        ? Effect.succeed([])
        : Effect.map(nearbyPages, (pages) =>
          nodes.flatMap(({ lacksRules, name, peerId, self }) => {
            const page = deploy?.lacksRules && lacksRules ? undefined : pages.get(peerId)
            return self || page === undefined || shared.some((one) => one.page === page) ? [] : [{ name, page }]
          }))

    const readers = new WeakMap<Screen, Reader>()
    const readerOf = (screen: Screen): Reader =>
      readers.get(screen) ?? readers.set(screen, { wish: null, news: null, sent: null }).get(screen)!

    const update = (screen: Screen): void => {
      if (latest === null || !screens.has(screen)) return
      const reader = readerOf(screen)
      const sight = sightOf(screen, reader.wish, latest)
      waiting.delete(screen)
      uninformed.delete(screen)
      if (sight.hasList) listReaders.add(screen)
      else listReaders.delete(screen)
      const news = latest.newsFor(sight)
      if (reader.news === news) return
      reader.news = news
      const form = latest.formFor(sight)
      screen.sendCluster(() => {
        const base = reader.wish === null ? null : reader.sent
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
        for (const screen of screens) uninformed.add(screen)
        return inform()
      }
      for (const room of edition.changedSince(before)) screensIn(room).forEach(update)
      if (edition.listNews !== before.listNews) { for (const screen of listReaders) waiting.add(screen) }
      Array.from(Iterable.take(waiting, listUpdatesMax)).forEach(update)
    }

    return {
      /** Call when a client has been added to `screens`. */
      admit: (screen: Screen): void => {
        if (screen.isNearby) nearbyScreens.add(screen)
        if (readerOf(screen).wish === null && (latest?.listLength ?? 0) >= longList) waiting.add(screen)
        else update(screen)
      },
      /** Call when a client has been removed from `screens`. */
      forget: (screen: Screen): void => {
        for (const set of [nearbyScreens, listReaders, waiting, uninformed]) set.delete(screen)
      },
      /** Call when a client's room, seat or stage has changed. */
      update,
      /** A client asks again if it has lost track, and then gets the whole view. */
      subscribe: (screen: Screen, wish: RoomListOption): void => {
        const reader = readerOf(screen)
        if (reader.wish !== null) reader.news = reader.sent = null
        reader.wish = wish
        update(screen)
      },
      /** Call periodically, because round-trip times do not count as changes. */
      sendRoundTrips: (screen: Screen): void => {
        if (latest !== null && screens.has(screen)) screen.sendUnlessBusy(latest.roundTrips)
      },
      /** Publishes the current view of the cluster. */
      publish: (view: ClusterView): Effect.Effect<void> =>
        Effect.map(nearbyOf(view), (nearby) => publish(new Edition(view, nearby, latest)))
    }
  }
)
