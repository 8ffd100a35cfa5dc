/** The engine's side of `Tunnels`. */
import { Effect, Layer } from "effect"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { GameClient } from "../../services/GameClient.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { Replica } from "../../services/Replica.ts"
import { Screens } from "../../services/Screens.ts"
import { noGate } from "../screens/Gate.ts"
import { PageStore, type Store } from "../screens/PageStore.ts"
import * as Serving from "../screens/Serving.ts"
import { Tunnels } from "../tab/Tunnels.ts"
import { moveMsOf } from "./SeatMoves.ts"
import { ServedTabs } from "./ServedTabs.ts"

/** The node has no bots of its own, because each tab brings its own along. */
const noBots: Store = { found: { access: null, bots: [] }, save: () => Effect.void }

export const layer = Layer.scoped(
  Screens,
  Effect.gen(function*() {
    const [{ cluster }, { peerId }, replica, tunnels] = yield* Effect.all([GameClient, NodeIdentity, Replica, Tunnels])
    const screens = yield* Effect.provideService(Serving.make(noGate), PageStore, noBots)
    yield* tunnels.serveWith({
      cluster,
      tabs: new ServedTabs(screens, peerId, moveMsOf(yield* ClusterConfig), tunnels.toTab),
      hasSeats: Effect.map(
        replica.rooms,
        (rooms) => rooms.some(({ seats }) => seats.some(({ awaySince, node }) => node === peerId && awaySince === null))
      )
    })
    return screens
  })
)
