// Two nodes as the README composes them, with a discovery layer written against this release's `Discovery`.
import { Effect, Layer, Schedule, Stream } from "effect"
import { Gather } from "hostless/games"
import { BeatChannelNone, Engine, MessageQueuesBounded, NodeIdentityFresh, PeerLinksTcp } from "hostless/layers"
import type { Discovery as Calls } from "hostless/protocol"
import { ClusterConfig, CurrentGame, Discovery, NodeIdentity } from "hostless/services"
import { report } from "./report.js"

const address = process.env["GAME_IP"] ?? "127.0.0.1"
const board = new Set<Calls.Announcement>()

const discovery = Layer.effect(
  Discovery,
  Effect.map(Effect.all([NodeIdentity, ClusterConfig]), ([{ name, peerId }, { cluster }]) => ({
    announce: (place) =>
      Effect.sync(() => {
        board.add({ hostless: 1, kind: "announce", cluster, game: "gather", peerId, name, ...place, clientPort: null })
      }),
    announcements: Stream.repeatEffectWithSchedule(
      Effect.sync(() => [...board].filter((one) => one.peerId !== peerId)),
      Schedule.spaced("100 millis")
    ).pipe(Stream.flattenIterables),
    places: Stream.empty,
    otherGames: Effect.succeed([]),
    rejected: Effect.succeed(0)
  }))
)

const Node = Engine.layer.pipe(
  Layer.provideMerge(PeerLinksTcp.layer({ address, port: 0 })),
  Layer.provideMerge(Layer.mergeAll(discovery, BeatChannelNone.layer, MessageQueuesBounded.layer)),
  Layer.provideMerge(NodeIdentityFresh.layer({ name: "Ada" })),
  Layer.provideMerge(ClusterConfig.layer({ cluster: "class 7b" })),
  Layer.provideMerge(CurrentGame.layer(Gather))
)

await Effect.runPromise(Effect.all([1, 2].map(() => Effect.provide(report, Layer.fresh(Node))), { concurrency: 2 }))
