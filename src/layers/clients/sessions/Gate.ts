/** What stands between clients' messages and their handler: `Reception` on a server, and nothing in a tab. */
import { Effect, type Scope } from "effect"
import type { ClientMessage, Welcome } from "../../../protocol/Session.ts"
import type { ServedClient } from "../../../services/clients/ServedClient.ts"
import type { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import type { ClientSession } from "./ClientSession.ts"

export interface Gate {
  readonly offers: Pick<typeof Welcome.Type, "accounts" | "finds" | "guests">
  /** Calls `handle` now, later or never. */
  readonly pass: (
    session: ClientSession,
    message: ClientMessage,
    handle: (session: ClientSession, message: ClientMessage) => void
  ) => void
  readonly arrived?: (session: ClientSession) => void
  /** The cluster has changed, which may take these clients' access away. */
  readonly review?: (sessions: Iterable<ClientSession>) => void
  /** The client has begun to watch a room. */
  readonly entered: (session: ClientSession) => void
  readonly gone: (session: ClientSession) => void
}

/** What a gate can do with a client. */
export interface GateContext {
  readonly quotas: AddressQuotas
  /** Starts sending it the cluster's rooms and notices. */
  readonly admit: (session: ClientSession) => void
  /** Holds the cluster's rooms back until the returned function is called. */
  readonly pause: (session: ClientSession) => () => void
  /** Stops sending it anything, and releases its seat. */
  readonly expel: (session: ClientSession) => void
}

export type GateMaker = (context: GateContext) => Effect.Effect<Gate, never, CurrentGame | ServedClient | Scope.Scope>

/** Lets everything through, as a tab does for its own page. */
export const noGate: GateMaker = () =>
  Effect.succeed({ offers: {}, pass: (session, message, handle) => handle(session, message), entered() {}, gone() {} })
