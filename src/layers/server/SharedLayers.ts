/** The layers that runners and gateways share, independent of the transport. */
import { Layer } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import { Rejections } from "../../services/clients/Rejections.ts"
import type { Place } from "../../services/Discovery.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Application } from "../../services/node/Application.ts"
import { Supervisor } from "../../services/node/Supervisor.ts"
import * as ClusterActivity from "../hosting/ClusterActivity.ts"
import * as FailureDetectorBeats from "../network/health/FailureDetectorBeats.ts"
import * as FailureDetectorNone from "../network/health/FailureDetectorNone.ts"
import * as StallsWatch from "../network/health/StallsWatch.ts"
import { Calls } from "../network/links/Calls.ts"
import * as PeerLinksNone from "../network/links/PeerLinksNone.ts"
import * as MessageQueuesBounded from "../network/queues/MessageQueuesBounded.ts"
import { KnownRegistry } from "./placement/KnownRegistry.ts"
import * as OwnLink from "./placement/OwnLink.ts"
import { Routes } from "./placement/Routes.ts"

/**
 * Layers that the links depend on. Application version 0 lets all versions of a game link with each other, but not with
 * LAN nodes, whose versions start at 1.
 */
export const below = (game: AnyGame) =>
  Layer.mergeAll(
    CurrentGame.prepared(game),
    Application.layer({ name: game.name, version: 0 }),
    KnownRegistry.layer,
    MessageQueuesBounded.layer,
    Rejections.layer,
    Layer.provideMerge(ClusterActivity.layer, Supervisor.layer)
  )

/** Layers that depend on the links. */
export const above = Layer.merge(Calls.layer, Routes.layer).pipe(
  Layer.provideMerge(OwnLink.layer),
  Layer.provideMerge(Layer.provide(FailureDetectorBeats.layer, StallsWatch.layer))
)

/** Takes the place of the links and of `above` if the `OwnLink` is the node's only one. `place` only names the node. */
export const alone = (place: Place) =>
  Layer.mergeAll(Calls.layer, Routes.layerNone, ClusterActivity.layerAlone).pipe(
    Layer.provideMerge(OwnLink.layer),
    Layer.provide([PeerLinksNone.layer(place), FailureDetectorNone.layer])
  )

/**
 * Isolates a node from others in the same process and builds it once. With `Layer.fresh` alone, `Layer.provideMerge`
 * would build it twice.
 */
export const apart = <A, E, R>(node: Layer.Layer<A, E, R>): Layer.Layer<A, E, R> =>
  Layer.suspend(() => Layer.fresh(node))
