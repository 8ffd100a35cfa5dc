/** Labels a node's logs, spans and metrics with `node` and `cluster`, since one program can run several nodes. */
import { Effect, FiberRef, HashMap, Layer, MetricLabel, Option } from "effect"
import { NodeIdentity } from "../network/NodeIdentity.ts"
import { ClusterConfig } from "./ClusterConfig.ts"

/** Adds the labels to a layer's logs and spans, and makes them available to `ofMetrics`. */
export const labelled = <A, E, R>(layer: Layer.Layer<A, E, R>): Layer.Layer<A, E, R | NodeIdentity | ClusterConfig> =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const { name: node } = yield* NodeIdentity
    const { cluster } = yield* ClusterConfig
    return layer.pipe(Layer.annotateLogs({ node, cluster }), Layer.annotateSpans({ node, cluster }))
  }))

/**
 * The labels for metrics, or none outside a node. Effect's `tagMetrics` is avoided because it would make every fiber of
 * the node look up its metrics again.
 */
export const ofMetrics: Effect.Effect<ReadonlyArray<MetricLabel.MetricLabel>> = Effect.map(
  FiberRef.get(FiberRef.currentLogAnnotations),
  (notes) =>
    ["node", "cluster"].flatMap((key) =>
      Option.match(HashMap.get(notes, key), {
        onNone: () => [],
        onSome: (value) => [MetricLabel.make(key, String(value))]
      })
    )
)
