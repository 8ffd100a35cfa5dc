/** Peer links over a custom transport. */
import { Effect, Layer, type Scope } from "effect"
import { type LinkError, PeerLinks } from "../../../services/PeerLinks.ts"
import type { LinkNeeds } from "./LinkPlace.ts"
import { make, type Options, type Transport } from "./Transport.ts"

export type { LinkEnd, Wire } from "./Link.ts"
export type { LinkNeeds, Options, Transport }

/**
 * Provides `PeerLinks` over your own transport, which stays open for the lifetime of the layer. Test the result with
 * `peerLinksSuite` from `hostless/testing`.
 */
export const layer = <Connection, R>(
  transport: Effect.Effect<Transport<Connection>, LinkError, R>,
  options: Pick<Options, "format"> = {}
): Layer.Layer<PeerLinks, LinkError, LinkNeeds | Exclude<R, Scope.Scope>> =>
  Layer.scoped(
    PeerLinks,
    Effect.flatMap(transport, (transport) => Effect.map(make(transport, options), (mesh) => mesh.service()))
  )
