/** For a node that has no peers, and so opens no port. */
import { Effect, Layer, Stream } from "effect"
import type { Place } from "../../../services/Discovery.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"

/** `place` only names the node. */
export const layer = (place: Place): Layer.Layer<PeerLinks> =>
  Layer.succeed(
    PeerLinks,
    PeerLinks.make({
      place,
      peers: Effect.succeed([]),
      changes: Stream.never,
      watch: () => Effect.void,
      send: () => Effect.succeed(false),
      sendNow: () => false,
      broadcast: () => Effect.void,
      reach: () => Effect.void,
      renew: () => Effect.void,
      disconnect: () => Effect.void,
      reject: () => Effect.void,
      counters: Effect.succeed({ framesIn: 0, framesOut: 0, framesRejected: 0 })
    })
  )
