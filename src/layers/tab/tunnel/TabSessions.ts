/** The engine's side of `Tunnels`. */
import { Effect, Layer } from "effect"
import { AddressLimits, type PerAddress, usual } from "../../../services/clients/AddressLimits.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { Screens } from "../../../services/clients/Screens.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { noGate } from "../../sessions/Gate.ts"
import { PageStore, type Store } from "../../sessions/PageStore.ts"
import * as Serving from "../../sessions/Serving.ts"
import { Tunnels } from "../Tunnels.ts"
import { moveMsOf } from "./SeatMoves.ts"
import { ServedTabs } from "./ServedTabs.ts"

/** The node has no bots of its own, because each tab brings its own along. */
const noBots: Store = { found: { access: null, bots: [] }, save: () => Effect.void }

/** A replica's own page has no quotas, so an app should not meet these in ordinary play. */
const perTab: PerAddress = { ...usual, seats: 64, rooms: 32 }

export const layer = Layer.scoped(
  Screens,
  Effect.gen(function*() {
    const [{ cluster }, { peerId }, replica, tunnels] = yield* Effect.all([GameClient, NodeIdentity, Replica, Tunnels])
    const screens = yield* Serving.make(noGate).pipe(
      Effect.provideService(PageStore, noBots),
      Effect.provideService(AddressLimits, perTab)
    )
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
