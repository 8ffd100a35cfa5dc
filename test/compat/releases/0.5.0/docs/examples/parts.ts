import { NodeRuntime } from "@effect/platform-node"
import { Console, Effect, Layer, Stream } from "effect"
import { Gather } from "hostless/games"
import { Engine, NodeIdentityFresh, NodeTransport } from "hostless/layers"
import { ClusterConfig, CurrentGame, Election } from "hostless/services"

const Node = Engine.layer.pipe(
  Layer.provideMerge(NodeTransport.layer({ address: process.env["GAME_IP"] ?? "0.0.0.0" })),
  Layer.provideMerge(NodeIdentityFresh.layer({ name: "Ada" })),
  Layer.provideMerge(ClusterConfig.layer({ cluster: "class 7b" })),
  Layer.provideMerge(CurrentGame.layer(Gather))
)

/** Logs each host change, for example `peer: epoch 2, handover`. */
const program = Effect.flatMap(
  Election,
  ({ changes }) =>
    Stream.runForEach(
      changes,
      ({ cause, reign, role }) => Console.log(`${role}: epoch ${reign?.epoch ?? "none"}, ${cause}`)
    )
)

NodeRuntime.runMain(Effect.provide(program, Node))
