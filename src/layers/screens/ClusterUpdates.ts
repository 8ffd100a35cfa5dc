/**
 * Keeps clients informed about the cluster: the full view when it changes, and otherwise only round-trip times,
 * periodically. An unlisted room appears only in the view of its own clients.
 */
import { Effect } from "effect"
import { hash } from "../../core/StateHash.ts"
import type { Elsewhere, RoomSummary } from "../../protocol/Session.ts"
import { isUnlisted } from "../../protocol/Unlisted.ts"
import type { ClusterView } from "../../services/GameClient.ts"
import { NearbyPages } from "../../services/NearbyPages.ts"
import { encode, type Screen } from "./Screen.ts"

const roundTripsEveryMs = 5_000

const withoutClock = ({ clock: _, ...room }: RoomSummary) => room

const withoutMeasures = ({ host, nodes, rooms, ...rest }: ClusterView) => ({
  ...rest,
  host: host?.peerId ?? null,
  nodes: nodes.map(({ rttMs: _, ...node }) => node),
  rooms: rooms.map(withoutClock)
})

const unlistedRoomOf = ({ awaitsAdmission, room }: Screen): string | null =>
  room !== null && isUnlisted(room) && !awaitsAdmission ? room : null

/** Leaves out all unlisted rooms but `own`. */
const seenFrom = (own: string | null, { rooms, unavailableRooms = [], ...rest }: ClusterView): ClusterView => {
  const isShown = (room: string): boolean => room === own || !isUnlisted(room)
  const unavailable = unavailableRooms.filter(isShown)
  return {
    ...rest,
    rooms: rooms.filter(({ room }) => isShown(room)),
    ...(unavailable.length > 0 && { unavailableRooms: unavailable })
  }
}

/** One view of the cluster. Each form of it is encoded lazily, and only once. */
class Edition {
  readonly news: number
  private readonly bodies = new Map<string, Uint8Array>()
  private readonly unlistedNews: ReadonlyMap<string | null, number>

  constructor(private readonly view: ClusterView, private readonly nearby: ReadonlyArray<Elsewhere>) {
    const { rooms, unavailableRooms = [] } = view
    this.news = hash([withoutMeasures(seenFrom(null, view)), nearby])
    const unlisted = rooms.filter(({ room }) => isUnlisted(room))
    this.unlistedNews = new Map([
      ...unlisted.map((one) => [one.room, hash(withoutClock(one))] as const),
      ...unavailableRooms.map((room) => [room, -1] as const)
    ])
  }

  isNewsFor(screen: Screen, before: Edition | null): boolean {
    const own = unlistedRoomOf(screen)
    return this.news !== before?.news || this.unlistedNews.get(own) !== before.unlistedNews.get(own)
  }

  send(screen: Screen): void {
    const own = unlistedRoomOf(screen)
    const form = `${screen.isNearby} ${own}`
    if (!this.bodies.has(form)) {
      const { pages, ...rest } = seenFrom(own, this.view)
      const elsewhere = screen.isNearby ? [...this.nearby, ...pages] : pages
      this.bodies.set(form, encode({ _tag: "cluster", ...rest, elsewhere }))
    }
    screen.sendCluster(this.bodies.get(form)!)
  }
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

  return {
    /** Sends the latest view to a client that has just connected. */
    greet: (screen: Screen): void => latest?.send(screen),
    /** Call when a client has begun to watch a room. */
    entered: (screen: Screen): void => unlistedRoomOf(screen) === null ? undefined : latest?.send(screen),
    /** Publishes the current view of the cluster. */
    publish: (view: ClusterView): Effect.Effect<void> =>
      Effect.map(nearbyOf(view), (nearby) => {
        const [before, edition] = [latest, latest = new Edition(view, nearby)]
        const isDue = edition.news === before?.news && now() - sentAtMs >= roundTripsEveryMs
        const roundTrips = isDue ? encode({ _tag: "round-trips", host: view.host, nodes: view.nodes }) : null
        if (isDue || edition.news !== before?.news) sentAtMs = now()
        for (const screen of screens) {
          if (edition.isNewsFor(screen, before)) edition.send(screen)
          else if (roundTrips !== null) screen.send(roundTrips)
        }
      })
  }
})
