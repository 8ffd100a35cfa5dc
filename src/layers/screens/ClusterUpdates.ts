/**
 * Keeps clients informed about the cluster: the whole view once, then its changes, and round-trip times periodically. A client
 * that has not asked for changes gets the whole view each time. An unlisted room appears only in the view of its own clients.
 */
import { Effect } from "effect"
import { isOpen } from "../../core/Match.ts"
import type { Elsewhere } from "../../protocol/Session.ts"
import type { RoomListWish } from "../../protocol/SessionRequests.ts"
import { isUnlisted } from "../../protocol/Unlisted.ts"
import type { ClusterView } from "../../services/GameClient.ts"
import { NearbyPages } from "../../services/NearbyPages.ts"
import { Edition, type Form, type Sight } from "./ClusterEdition.ts"
import { encode, type Screen } from "./Screen.ts"

const roundTripsEveryMs = 5_000

interface Reader {
  /** Null until the client has asked for changes. */
  wish: RoomListWish | null
  /** Of the latest form, which may still be waiting for a slow client. */
  news: string | null
  sent: Form | null
}

const isPlaying = ({ feed, seating }: Screen): boolean => {
  const match = feed?.newest?.view.match ?? null
  return seating !== null && (match === null || !isOpen(match))
}

const sightOf = (screen: Screen, wish: RoomListWish | null): Sight => {
  const { awaitsAdmission, isNearby, room } = screen
  const hasList = wish === "lobby" ? !isPlaying(screen) : wish !== false
  const isExtra = room !== null && !awaitsAdmission && (!hasList || isUnlisted(room))
  return { isNearby, hasList, own: isExtra ? room : null }
}

export const make = Effect.fnUntraced(function*(screens: ReadonlySet<Screen>, now: () => number) {
  const nearbyPages = yield* NearbyPages
  let latest: Edition | null = null
  let sentAtMs = -Infinity

  const nearbyOf = ({ deploy, nodes, pages: shared }: ClusterView): Effect.Effect<ReadonlyArray<Elsewhere>> =>
    nodes.length < 2 || ![...screens].some(({ isNearby }) => isNearby)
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
    const reader = readerOf(screen)
    const sight = sightOf(screen, reader.wish)
    if (latest === null || reader.news === (reader.news = latest.newsFor(sight))) return
    const form = latest.formFor(sight)
    screen.sendCluster(() => {
      const base = reader.wish === null ? null : reader.sent
      reader.sent = form
      return form.bodyAfter(base)
    })
  }

  return {
    /** Call when a client has been admitted, or has begun to watch a room. */
    update,
    /** A client asks again if it has lost track, and then gets the whole view. */
    subscribe: (screen: Screen, wish: RoomListWish): void => {
      const reader = readerOf(screen)
      if (reader.wish !== null) reader.news = reader.sent = null
      reader.wish = wish
      if (screens.has(screen)) update(screen)
    },
    /** Publishes the current view of the cluster. */
    publish: (view: ClusterView): Effect.Effect<void> =>
      Effect.map(nearbyOf(view), (nearby) => {
        latest = new Edition(view, nearby)
        screens.forEach(update)
        if (now() - sentAtMs < roundTripsEveryMs) return
        sentAtMs = now()
        const roundTrips = encode({ _tag: "round-trips", host: view.host, nodes: view.nodes })
        for (const screen of screens) screen.sendUnlessBusy(roundTrips)
      })
  }
})
