/** What screens are told of their cluster: all of it when anything is new, and else its round trips now and then. */
import { Effect } from "effect"
import { hash } from "../../core/StateHash.ts"
import type { Elsewhere } from "../../protocol/Session.ts"
import type { ClusterView } from "../../services/GameClient.ts"
import { NearbyPages } from "../../services/NearbyPages.ts"
import { encode, type Screen } from "./Screen.ts"

const roundTripsEveryMs = 5_000

const withoutMeasures = ({ host, nodes, rooms, ...rest }: ClusterView) => ({
  ...rest,
  host: host?.peerId ?? null,
  nodes: nodes.map(({ rttMs: _, ...node }) => node),
  rooms: rooms.map(({ clock: _, ...room }) => room)
})

/** Tells a screen all of it; encoded once, and only when it is needed. */
const telling = ({ pages, ...rest }: ClusterView, nearby: ReadonlyArray<Elsewhere>) => {
  const bodyWith = (elsewhere: ReadonlyArray<Elsewhere>) => encode({ _tag: "cluster", ...rest, elsewhere })
  let [forNearby, forOthers]: Array<Uint8Array | undefined> = []
  return (screen: Screen): void =>
    screen.sendCluster(screen.isNearby ? forNearby ??= bodyWith([...nearby, ...pages]) : forOthers ??= bodyWith(pages))
}

export const make = Effect.fnUntraced(function*(screens: ReadonlySet<Screen>, now: () => number) {
  const nearbyPages = yield* NearbyPages
  let tellAll: ReturnType<typeof telling> | null = null
  let told = { news: 0, atMs: -Infinity }

  const nearbyOf = ({ nodes, pages: shared }: ClusterView): Effect.Effect<ReadonlyArray<Elsewhere>> =>
    nodes.length < 2 || ![...screens].some(({ isNearby }) => isNearby)
      ? Effect.succeed([])
      : Effect.map(nearbyPages, (pages) =>
        nodes.flatMap(({ name, peerId, self }) => {
          const page = pages.get(peerId)
          return self || page === undefined || shared.some((one) => one.page === page) ? [] : [{ name, page }]
        }))

  return {
    /** A screen has come. */
    greet: (screen: Screen): void => tellAll?.(screen),
    /** So the cluster is now. */
    tell: (view: ClusterView): Effect.Effect<void> =>
      Effect.map(nearbyOf(view), (nearby) => {
        tellAll = telling(view, nearby)
        const news = hash([withoutMeasures(view), nearby])
        if (news === told.news && now() - told.atMs < roundTripsEveryMs) return
        const roundTrips = encode({ _tag: "round-trips", host: view.host, nodes: view.nodes })
        screens.forEach(news === told.news ? (screen) => screen.send(roundTrips) : tellAll)
        told = { news, atMs: now() }
      })
  }
})
