/** The endpoint for thin clients: programs, such as the terminal client, that play without being nodes. */
import { Context, type Effect } from "effect"
import { type Place, unbound } from "../Discovery.ts"
import { DetailedError } from "../node/DetailedError.ts"

/** The gateway could not start listening. `detail` names the port or address and says what to do. */
export class ClientGatewayError extends DetailedError<ClientGatewayError>()("ClientGatewayError", unbound) {}

export interface ThinClients {
  readonly place: Place
  /** The number of connected thin clients. */
  readonly count: Effect.Effect<number>
  /** The number of datagrams that were malformed or belonged to no connection. */
  readonly rejected: Effect.Effect<number>
}

export class ClientGateway extends Context.Tag("hostless/ClientGateway")<ClientGateway, ThinClients>() {}
