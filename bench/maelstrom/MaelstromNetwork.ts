/** One node's view of the network that Maelstrom simulates. */
import { Context, type Effect } from "effect"

/** An unvalidated link frame from another node. */
export interface PeerFrame {
  readonly src: string
  readonly frame: unknown
  /** The size of the line that carried it. */
  readonly bytes: number
}

export interface MaelstromNetworkService {
  /** This node's name. */
  readonly self: string
  /** All nodes of the cluster, this one included. */
  readonly nodes: ReadonlyArray<string>
  /**
   * Sends a JSON `body` over the network, which may drop, delay, duplicate or reorder it. Returns false if it was
   * dropped immediately because the workbench is not reading its backlog.
   */
  readonly send: (dest: string, body: string) => boolean
  /** Waits for at least one frame, and returns all queued frames in arrival order. Supports a single consumer. */
  readonly take: Effect.Effect<ReadonlyArray<PeerFrame>>
}

export class MaelstromNetwork
  extends Context.Tag("hostless/MaelstromNetwork")<MaelstromNetwork, MaelstromNetworkService>()
{}
