/** Connects this tab's page to the replica that serves it, and other tabs' pages to this tab's engine. */
import { Context, type Effect, type Scope, type Stream } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import type { FromReplica } from "../../protocol/Tunnel.ts"
import type { ClusterView } from "../../services/clients/GameClient.ts"
import type { Watch } from "../../services/node/Watch.ts"
import type { ServedTabs } from "./tunnel/ServedTabs.ts"

export interface Engine {
  readonly tabs: ServedTabs
  readonly cluster: Stream.Stream<ClusterView>
  /** Whether the log still has a present player at this node. */
  readonly hasSeats: Effect.Effect<boolean>
}

export class Tunnels extends Context.Tag("hostless/tab/Tunnels")<Tunnels, {
  /** Serves a connection of this tab's page, which carries `PortMessage`s. */
  readonly attach: (port: MessagePort) => void
  /** The replica that serves the page, which may be this tab. */
  readonly server: () => PeerId | null
  /** Reports the replica that serves the page or is about to, at once and after every change. */
  readonly watch: Watch<PeerId | null>
  /** This tab has received a checkpoint. */
  readonly copied: () => void
  /** Before a demotion: moves all pages and bots to other replicas. It gives up after a few seconds. */
  readonly vacate: Effect.Effect<void>
  /** Before the tab stops: sends the light clients to other replicas. */
  readonly farewell: () => void
  /** Serves pages with this engine until the scope closes. */
  readonly serveWith: (engine: Engine) => Effect.Effect<void, never, Scope.Scope>
  readonly toTab: (id: PeerId, message: FromReplica) => void
}>() {}
