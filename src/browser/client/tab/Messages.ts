/** The messages between a page and the Worker that runs its node. Both come from one build, so none is validated. */
import type { Facts, OwnSeat } from "../../../core/tab/Joining.ts"
import type { ReplicaCount } from "../../../core/tab/ReplicaCount.ts"
import type { TabState } from "../../../protocol/Heartbeat.ts"
import type { Visitor } from "../../../protocol/Party.ts"

/** The name of a Worker that will probably run the game, and so loads its engine at once. */
export const foundersWorker = "hostless founder"

export interface Start {
  readonly _tag: "start"
  readonly invitation: string
  readonly isFounder: boolean
  readonly label: string
  /** The name of the node's IndexedDB database. */
  readonly database: string
  /** Whether the node has played on while its database could not be written. */
  readonly isOutdated: boolean
  readonly fingerprint: string | undefined
  readonly codeHash?: string | undefined
  readonly tab: TabState
  readonly visitor: Visitor
  readonly replicas?: ReplicaCount | undefined
  readonly timeouts: Readonly<Record<string, number>>
  /** Leads to the WebRTC connections, which only the main thread can make. */
  readonly bridge: MessagePort
}

/** An operator's request. `path` and `body` are those of the HTTP request to a Node process. */
export interface Order {
  readonly path: string
  readonly body: string
}

/** `text` is the result as JSON, or the reason why the order failed. */
export interface Answer {
  readonly isDone: boolean
  readonly text: string
  /** Set if a removal has failed because the member is older than the moderator. */
  readonly isOlderMember?: boolean
}

export type ToWorker =
  | Start
  | { readonly _tag: "tab"; readonly tab: TabState }
  | { readonly _tag: "visitor"; readonly visitor: Visitor }
  | { readonly _tag: "seat"; readonly seat: OwnSeat }
  /** A client's connection. It carries `PortMessage`s. */
  | { readonly _tag: "client"; readonly port: MessagePort }
  /** The port receives the `Answer`. */
  | Order & { readonly _tag: "order"; readonly port: MessagePort }
  /** The page has its first view. */
  | { readonly _tag: "viewed" }
  /** Continue without the absent players. */
  | { readonly _tag: "continue" }
  /** Hand over, save and stop. */
  | { readonly _tag: "stop" }

/** A request from the Worker. It comes with a port for the reply. */
export type Question =
  /** Asks the page to probe the network. The reply is a `NetworkReport`. */
  | { readonly _tag: "probe" }
  /** See `PageThread`. */
  | { readonly _tag: "echo" }
  | { readonly _tag: "isSlow" }
  /** Asks the page to record whether the node's database is outdated. */
  | { readonly _tag: "outdated"; readonly isOutdated: boolean }
  /** Asks the page to record that the node has moved to a new invitation. */
  | { readonly _tag: "moved"; readonly invitation: string }

export type FromWorker =
  /** Sent once the node runs, and on every change. */
  | { readonly _tag: "facts"; readonly facts: Facts; readonly isSaved: boolean }
  | Question & { readonly port: MessagePort }
  | { readonly _tag: "stopped"; readonly failure: string | null; readonly isRefused: boolean }
