/** Serves a node's or gateway's clients, which are browser pages and thin clients. */
import { Layer } from "effect"
import { ofPlayer } from "../../../services/clients/Capacity.ts"
import { Sessions } from "../../../services/clients/Sessions.ts"
import * as Reception from "./Reception.ts"
import * as SessionServer from "./SessionServer.ts"

/**
 * The default limit on the clients that a player's node serves.
 * @deprecated Read or set the limit with the `Capacity` service.
 */
export const screensMax: number = ofPlayer.screens

/** Provides `Sessions`. Gateways attach their connections to it. It uses `Accounts` and `RoomFinder` if they are there. */
export const layer = Layer.scoped(Sessions, SessionServer.make(Reception.make))
