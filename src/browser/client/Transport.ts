/** The interface between a client and whatever carries its messages, such as a WebSocket. */
import type { Door } from "../../core/client/session/NodeLink.ts"

/** How long a nearby node may take to answer an HTTP request. */
export const answerMsMax = 1_500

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

/** Whether a node would accept this client, or why not. `address` and `memory` are kinds of `full`. Null if it does not answer. */
export type Admission = Door | "origin" | "address" | "memory" | null

export interface NodeRequest {
  /** @default "GET" */
  readonly method?: "GET" | "POST" | undefined
  readonly body?: string | Blob | undefined
}

/** One node. */
export interface Endpoint {
  /** Identifies the node in error messages. It contains no key. */
  readonly address: string
  /** Opens a connection. Events must not be reported before it returns. */
  readonly open: (events: SocketEvents) => Socket
  /** Never rejects. It resolves to null if the node has not answered after `timeoutMs`. */
  readonly probe: (timeoutMs?: number) => Promise<Admission>
  /** Sends a request to the node's HTTP interface. Without it, a room cannot be moderated or recovered. */
  readonly request?: (path: string, init?: NodeRequest) => Promise<Response>
  /** The URL of the node's page, with its key. */
  readonly link?: string
}

/** Finds the nodes of a cluster. */
export interface Transport {
  /** The nodes to try, in order of preference. `advertised` has the URLs that the cluster last reported. */
  readonly endpoints: (advertised: ReadonlyArray<string>) => Promise<ReadonlyArray<Endpoint>>
}
