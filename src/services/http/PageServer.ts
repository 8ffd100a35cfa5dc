/**
 * The HTTP server for this node's page. It binds early so that peers can learn the page's address before the game is
 * ready, and answers "starting" until handlers are attached.
 */
import { Context, type Effect, Schema, type Scope } from "effect"
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http"
import type { Duplex } from "node:stream"
import type { SeenCluster } from "../../core/network/admission/ClusterOrigins.ts"
import type { Source } from "../../core/network/admission/Source.ts"
import type { PlayerKey } from "../../protocol/Invitation.ts"
import type { PageSession } from "../../protocol/Moving.ts"
import { DetailedError } from "../node/DetailedError.ts"

export class GatewayError extends DetailedError<GatewayError>()("GatewayError", {
  reason: Schema.Literal("port", "address")
}) {}

/** Handlers for requests whose `Host` header names this page. All other requests are refused first. */
export interface PageHandlers {
  readonly request: (request: IncomingMessage, response: ServerResponse) => void
  /** Handles a WebSocket upgrade whose origin and key have been checked. */
  readonly upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void
}

export interface PageSocket {
  /** The page's URL for the local player. `ownKey` is in the fragment, which browsers do not send to servers. */
  readonly page: string
  /**
   * The page's URLs for other machines, with `key`: one per network this machine is on. Empty if the page is not
   * shared.
   */
  readonly sharedPages: ReadonlyArray<string>
  /** The page's URL as the sender of a request knows it. It ends with a slash, and has no key. */
  readonly publicUrl: (headers: IncomingHttpHeaders) => URL
  /** Lets other machines open the page until the node stops. Idempotent. */
  readonly share: Effect.Effect<void, GatewayError>
  /**
   * The key that lets its holder play here: 128 random bits in hex. It is new on each start, unless the node has a data
   * directory. In a private cluster it is derived from the player key.
   */
  readonly key: string
  /** In a private cluster: the player key (`p1-…`), which is accepted in place of `key`. */
  readonly playerKey?: PlayerKey | undefined
  /** The key of the user who started the node. It also grants control of the node. */
  readonly ownKey: string
  /** The status, the metrics and administrative actions require this token or `ownKey`. */
  readonly operatorToken?: string | undefined
  /** The only secret that opens the routes under `/api/backend`. They are off without it. */
  readonly backendToken?: string | undefined
  /** Whether remote requests may arrive through a proxy and therefore appear to be local. */
  readonly isProxied: boolean
  /**
   * Stores the state of a page that is about to move here. Returns a single-use ticket, which the page passes as
   * `#ticket=…` in this node's page URL.
   */
  readonly keep: (session: PageSession) => Effect.Effect<string>
  /**
   * Redeems a ticket for the stored state. Returns null if the ticket is used, expired or unknown. If the first caller names
   * itself as `claimant`, it can repeat the call.
   */
  readonly collect: (ticket: string, claimant?: string) => Effect.Effect<PageSession | null>
  /** The user's custom scene module, or null. */
  readonly scene: string | null
  /** The directory of the user's own app, which is served in place of the built-in page. */
  readonly app?: string | undefined
  /** Other sites that may show the page in a frame. */
  readonly allowEmbed?: ReadonlyArray<string> | undefined
  /** Whether a request with this `Origin` header may open a WebSocket. */
  readonly allowsOrigin?: (origin: string | undefined) => boolean
  /** Allows the origins of this cluster's pages from now on. */
  readonly meet: (cluster: SeenCluster) => void
  /** The directory of the built browser client, or null if it was not found. */
  readonly webRoot: string | null
  /** Identifies a request's source for rate limits and quotas. `remote` is the connection's remote address. */
  readonly visitor: (remote: string, headers: IncomingHttpHeaders) => Source
  /** Serves requests until the scope closes, then closes all connections. */
  readonly attach: (handlers: PageHandlers) => Effect.Effect<void, never, Scope.Scope>
  /** The number of WebSocket requests refused because of their host, origin or key. */
  readonly refused: Effect.Effect<number>
}

export class PageServer extends Context.Tag("hostless/PageServer")<PageServer, PageSocket>() {}
