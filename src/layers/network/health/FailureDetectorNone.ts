/** For a node that has no peers, and so sends no heartbeats. */
import { Effect, Layer, Stream } from "effect"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"

export const layer: Layer.Layer<FailureDetector> = Layer.succeed(FailureDetector, {
  health: Effect.succeed(new Map()),
  tooSlow: Effect.succeed([]),
  well: Effect.succeed([]),
  reach: Effect.succeed(null),
  cutOffMs: Effect.succeed(0),
  changes: Stream.never,
  watch: () => Effect.void,
  behind: Effect.succeed(null),
  heldCounts: () => null,
  storers: () => new Map(),
  restWhileAlone: () => null,
  tellReign: () => Effect.void,
  tellLeaving: Effect.void,
  tellHeld: () => Effect.void,
  excuseStall: () => Effect.void
})
