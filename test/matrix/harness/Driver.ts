/** What an engine provides, so that every story can run on it. */
import type { Context } from "effect"
import type { ConnectOptions } from "../../../src/client/connect.ts"
import type { HostOptions, Room } from "../../../src/client/index.ts"
import type { AnyGame } from "../../../src/games/index.ts"
import type { MemoryDisk } from "../../../src/layers/journal/JournalMemory.ts"
import type { ServerHooks } from "../../../src/server/index.ts"
import type { RoomsClient } from "../../../src/server/RoomsClient.ts"
import type { Timeouts } from "../../../src/services/ClusterConfig.ts"

/** What an operator deploys. */
export interface Release {
  readonly game: AnyGame
  readonly hooks: ServerHooks | null
  /** For nodes: the names of the nodes that are given as `--peer`. */
  readonly peers?: ReadonlyArray<string>
  /** For nodes and runners: `--undo-version`. */
  readonly undoVersion?: number | undefined
  /** For nodes and runners: other timeouts. */
  readonly settings?: Partial<Timeouts>
  /** For nodes and runners: `--max-rooms`. */
  readonly roomsMax?: number | undefined
}

export interface JoinOptions extends Partial<ConnectOptions & HostOptions> {
  /** The node that the client tries first. By default, players are spread over the nodes. A tab uses its own. */
  readonly through?: string
}

export type Ending = "stop" | "kill" | "power cut"

export interface Driver {
  /** The nodes that a story starts with. */
  readonly founders: ReadonlyArray<string>
  readonly isUp: (node: string) => boolean
  /** Null between tabs, where a node is a page and starts with `join`. */
  readonly start: ((node: string, release: Release) => Promise<void>) | null
  /** Only a clean stop takes time. */
  readonly end: (node: string, how: Ending) => Promise<void>
  readonly wipe: (node: string) => void
  /** The running nodes that hold the room in memory. */
  readonly holders: (room: string) => Promise<ReadonlyArray<{ readonly node: string; readonly isHost: boolean }>>
  /** Whether the running nodes form one cluster, in which all of them are ready. */
  readonly isSettled: () => Promise<boolean>
  readonly join: (player: string, options: JoinOptions & { readonly game: AnyGame }) => Promise<Room>
  /** Tabs have none. */
  readonly backend?: (node: string) => RoomsClient
  /** The journal and the sleeping rooms of a server without runners. */
  readonly disks?: (node: string) => ReadonlyArray<MemoryDisk>
  readonly service: <I, S>(node: string, tag: Context.Tag<I, S>) => S
}

/** A gateway only serves clients, and holds no play. */
export const isGateway = (node: string): boolean => node.startsWith("gateway")
