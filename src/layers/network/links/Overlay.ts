/** Lets a node's engine start and stop above links that outlive it, as in a browser tab. */
import { Context, type Effect, type Scope } from "effect"
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { DiscoveryService } from "../../../services/Discovery.ts"
import type { Offered } from "../../../services/MessageQueues.ts"
import type { Incoming, Refusal } from "./LinkProtocol.ts"

export interface OverlayService {
  /** Wraps the discovery that the links use, to control when the node announces itself and whom it dials. */
  readonly discovery: (inner: DiscoveryService) => Effect.Effect<DiscoveryService, never, Scope.Scope>
  /** What the node adds to its introduction. */
  readonly introduce: () => Pick<Introduction, "engineRun" | "undoes">
  readonly judge: (other: Introduction) => Refusal | null
  /** Takes a message, or returns null to leave it to the mesh's own queues. */
  readonly offer: (from: PeerId, incoming: Incoming, bytes: number) => Offered | null
  /** Called after the messages that arrived together. */
  readonly deliver: () => void
}

export class Overlay extends Context.Reference<Overlay>()("hostless/Overlay", {
  defaultValue: (): OverlayService | null => null
}) {}
