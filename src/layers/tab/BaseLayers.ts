/** The layers that a tab runs above its links in either role. Nothing here may import the engine's code. */
import { Layer } from "effect"
import * as MembersLinks from "../links/MembersLinks.ts"
import * as CheckpointLinks from "./CheckpointLinks.ts"
import * as Company from "./Company.ts"
import * as Directory from "./Directory.ts"
import * as DirectoryExchange from "./DirectoryExchange.ts"
import * as PartyLinks from "./PartyLinks.ts"
import * as PartyMoves from "./PartyMoves.ts"
import * as Roles from "./Roles.ts"
import * as RoomOrders from "./RoomOrders.ts"
import * as SpeedCheck from "./SpeedCheck.ts"
import * as StoredCheckpoint from "./StoredCheckpoint.ts"
import * as TunnelsLinks from "./tunnel/TunnelsLinks.ts"

export const layer = Roles.layer.pipe(
  Layer.provideMerge(CheckpointLinks.layer),
  Layer.provideMerge(RoomOrders.layer),
  Layer.provideMerge(TunnelsLinks.layer),
  Layer.provideMerge(DirectoryExchange.layer),
  Layer.provideMerge(Company.layer),
  Layer.provideMerge(StoredCheckpoint.layer),
  Layer.provideMerge(PartyLinks.layer),
  Layer.provideMerge(PartyMoves.layer),
  Layer.provideMerge(SpeedCheck.layer),
  Layer.provideMerge(Directory.layer),
  Layer.provideMerge(MembersLinks.layerPrivate)
)
