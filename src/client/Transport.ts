/** The interface between a client and whatever carries its messages, such as a WebSocket. */
import type { Door } from "../core/screen/NodeLink.ts"

export interface SocketEvents {
  readonly opened: () => void
  readonly message: (body: Uint8Array) => void
  /** The connection failed or ended. `hasLeft` is whether the node announced its shutdown. */
  readonly closed: (hasLeft: boolean) => void
}

/** A reliable, ordered connection that carries whole messages. */
export interface Socket {
  readonly send: (body: Uint8Array) => void
  readonly close: () => void
}

/** Whether a node would accept this client, or why not. Null if it does not answer. */
export type Admission = Door | "origin" | null

/** One node. */
export interface Endpoint {
  /** Identifies the node in error messages. It contains no key. */
  readonly address: string
  /** Opens a connection. Events must not be reported before it returns. */
  readonly open: (events: SocketEvents) => Socket
  /** Never rejects. */
  readonly probe: () => Promise<Admission>
}

/** Finds the nodes of a cluster. */
export interface Transport {
  /** The nodes to try, in order of preference. `advertised` has the URLs that the cluster last reported. */
  readonly endpoints: (advertised: ReadonlyArray<string>) => Promise<ReadonlyArray<Endpoint>>
}
