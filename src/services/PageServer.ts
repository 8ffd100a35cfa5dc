/**
 * The socket under this node's page: bound early, so that peers can be told the page's address before the game is there
 * to be shown. Until something is attached it answers "starting".
 */
import { Context, type Effect, Schema, type Scope } from "effect"
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http"
import type { Duplex } from "node:stream"
import type { Source } from "../core/admission/Source.ts"
import type { Luggage } from "../protocol/Moving.ts"
import { Told } from "./Told.ts"

export class GatewayError extends Told<GatewayError>()("GatewayError", {
  reason: Schema.Literal("port", "address")
}) {}

/** What is done with requests that name one of the page's own hosts; all others are refused before. */
export interface PageHandlers {
  readonly request: (request: IncomingMessage, response: ServerResponse) => void
  /** A WebSocket's request whose origin and key were checked. */
  readonly upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void
}

export interface PageSocket {
  /** The page's address for this machine's own player, with `ownKey` behind its `#`: no server is sent that part. */
  readonly page: string
  /** With `key`, for other machines, one in each network that this machine is in now; none where the page is not shared. */
  readonly sharedPages: ReadonlyArray<string>
  /** Lets other machines open the page from now on, until the node ends. Changes nothing where they may already. */
  readonly share: Effect.Effect<void, GatewayError>
  /** 128 random bits in hex, made at start: who has it may play here. */
  readonly key: string
  /** The same for who started the node: he decides here besides. */
  readonly ownKey: string
  /** Whether others come by way of a proxy, so that their requests seem to be this machine's own. */
  readonly isProxied: boolean
  /** Keeps what a page will bring along that comes soon. Answers with its ticket, `#ticket=…` behind this page's address: good for once. */
  readonly keep: (luggage: Luggage) => Effect.Effect<string>
  /** What was kept for a ticket; null for one that was used, is too old, or never was. */
  readonly collect: (ticket: string) => Effect.Effect<Luggage | null>
  /** The user's own scene module, or null. */
  readonly scene: string | null
  /** Where the built browser client lies, or null where it was not found. */
  readonly webRoot: string | null
  /** Who asks, for limits. `remote`: the connection's other end. */
  readonly visitor: (remote: string, headers: IncomingHttpHeaders) => Source
  /** Serves until the scope closes; every connection ends then. */
  readonly attach: (handlers: PageHandlers) => Effect.Effect<void, never, Scope.Scope>
  /** WebSocket requests refused for their host, origin or key. */
  readonly refused: Effect.Effect<number>
}

export class PageServer extends Context.Tag("hostless/PageServer")<PageServer, PageSocket>() {}
