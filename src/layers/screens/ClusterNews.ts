/**
 * Keeps clients informed about the cluster: the full view when it changes, and otherwise only round-trip times,
 * periodically.
 */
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

/** Returns a function that sends the full view to a client. The message is encoded lazily, and only once. */
const viewSender = ({ pages, ...rest }: ClusterView, nearby: ReadonlyArray<Elsewhere>) => {
  const bodyWith = (elsewhere: ReadonlyArray<Elsewhere>) => encode({ _tag: "cluster", ...rest, elsewhere })
  let [forNearby, forOthers]: Array<Uint8Array | undefined> = []
  return (screen: Screen): void =>
    screen.sendCluster(screen.isNearby ? forNearby ??= bodyWith([...nearby, ...pages]) : forOthers ??= bodyWith(pages))
}

export const make = Effect.fnUntraced(function*(screens: ReadonlySet<Screen>, now: () => number) {
  const nearbyPages = yield* NearbyPages
  let sendFull: ReturnType<typeof viewSender> | null = null
  let sent = { news: 0, atMs: -Infinity }

  const nearbyOf = ({ nodes, pages: shared }: ClusterView): Effect.Effect<ReadonlyArray<Elsewhere>> =>
    nodes.length < 2 || ![...screens].some(({ isNearby }) => isNearby)
      ? Effect.succeed([])
      : Effect.map(nearbyPages, (pages) =>
        nodes.flatMap(({ name, peerId, self }) => {
          const page = pages.get(peerId)
          return self || page === undefined || shared.some((one) => one.page === page) ? [] : [{ name, page }]
        }))

  return {
    /** Sends the latest view to a client that has just connected. */
    greet: (screen: Screen): void => sendFull?.(screen),
    /** Publishes the current view of the cluster. */
    tell: (view: ClusterView): Effect.Effect<void> =>
      Effect.map(nearbyOf(view), (nearby) => {
        sendFull = viewSender(view, nearby)
        const news = hash([withoutMeasures(view), nearby])
        if (news === sent.news && now() - sent.atMs < roundTripsEveryMs) return
        const roundTrips = encode({ _tag: "round-trips", host: view.host, nodes: view.nodes })
        screens.forEach(news === sent.news ? (screen) => screen.send(roundTrips) : sendFull)
        sent = { news, atMs: now() }
      })
  }
})
