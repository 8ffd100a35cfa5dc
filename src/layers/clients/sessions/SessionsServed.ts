/** Serves a node's or gateway's clients, which are browser pages and thin clients. */
import { Layer } from "effect"
import { Sessions } from "../../../services/clients/Sessions.ts"
import * as Reception from "./Reception.ts"
import * as SessionServer from "./SessionServer.ts"

/** Provides `Sessions`. Gateways attach their connections to it. It uses `Accounts` and `RoomFinder` if they are there. */
export const layer = Layer.scoped(Sessions, SessionServer.make(Reception.make))
