/** Serves this node's page: the client's files, status and metrics over HTTP, and play over WebSocket. */
import { Context, type Effect } from "effect"
import type { PageSocket } from "./PageServer.ts"

export { GatewayError } from "./PageServer.ts"

export interface Gateway extends Pick<PageSocket, "page" | "sharedPages"> {
  /** Like `page`, with the players' key. Unlike `page`, it is safe to log. */
  readonly playersPage: string
  /** The number of connected clients. */
  readonly screens: Effect.Effect<number>
  /** The number of invalid messages received from clients. */
  readonly rejected: Effect.Effect<number>
}

export class WebGateway extends Context.Tag("hostless/WebGateway")<WebGateway, Gateway>() {}
