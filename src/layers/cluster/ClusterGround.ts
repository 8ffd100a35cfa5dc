/** What runners and gateways stand on, whatever their links run over. */
import { Layer } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import { Application } from "../../services/Application.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Organs } from "../../services/Organs.ts"
import { Rejections } from "../../services/Rejections.ts"
import * as FailureDetectorBeats from "../health/FailureDetectorBeats.ts"
import * as StallsWatch from "../health/StallsWatch.ts"
import { Calls } from "../links/Calls.ts"
import * as MessageQueuesBounded from "../queues/MessageQueuesBounded.ts"
import { KnownRegistry } from "./KnownRegistry.ts"

/** Below the links. All versions of a game are linked with each other, and with no node of a LAN, whose versions begin at 1. */
export const below = (game: AnyGame) =>
  Layer.mergeAll(
    Layer.succeed(CurrentGame, game),
    Application.layer({ name: game.name, version: 0 }),
    KnownRegistry.layer,
    MessageQueuesBounded.layer,
    Rejections.layer,
    Organs.layer
  )

/** Above them. */
export const above = Layer.merge(Calls.layer, Layer.provide(FailureDetectorBeats.layer, StallsWatch.layer))

/** Shares no part with a node beside it, and is built once: `Layer.provideMerge` would build a merely fresh layer twice. */
export const apart = <A, E, R>(node: Layer.Layer<A, E, R>): Layer.Layer<A, E, R> =>
  Layer.suspend(() => Layer.fresh(node))
