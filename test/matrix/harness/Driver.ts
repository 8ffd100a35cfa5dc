/** What an engine provides, so that every story can run on it. */
import type { Context, Layer } from "effect"
import type { ConnectOptions } from "../../../src/browser/client/ConnectOptions.ts"
import type { Endpoint, HostOptions, Room } from "../../../src/browser/client/index.ts"
import type { AnyGame } from "../../../src/entries/games.ts"
import type { VirtualLan } from "../../../src/layers/node/virtual/VirtualLan.ts"
import type { MemoryDisk } from "../../../src/layers/peer/journal/JournalMemory.ts"
import type { Answers, CallName, RequestOf } from "../../../src/protocol/BackupCalls.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import type { ServerHooks } from "../../../src/server/index.ts"
import type { RoomsClient } from "../../../src/services/backend/RoomsClient.ts"
import type { ClusterSettings } from "../../../src/services/node/ClusterConfig.ts"
import type { Server } from "./endpoint.ts"

/** What an operator deploys. */
export interface Release {
  readonly game: AnyGame
  readonly hooks: ServerHooks | null
  /** For nodes: the names of the nodes that are given as `--peer`. */
  readonly peers?: ReadonlyArray<string>
  /** For nodes and runners: `--undo-version`. */
  readonly undoVersion?: number | undefined
  /** For runners: `--journal-sync`, in milliseconds. */
  readonly journalSync?: number | undefined
  /** For nodes and runners: other timeouts and settings. */
  readonly settings?: Partial<ClusterSettings>
  /** For nodes and runners: `--max-rooms`. */
  readonly roomsMax?: number | undefined
  /** For nodes and runners: `--max-screens`. */
  readonly screensMax?: number | undefined
  /** For nodes and runners: services that replace the defaults, as in an Effect app that embeds them. */
  readonly services?: Layer.Layer<never> | undefined
  /** For nodes: whether they run without a data directory, whatever the mode. */
  readonly hasNoJournal?: boolean | undefined
  /** For nodes: whether they run `play`, which continues unsaved on a full disk. */
  readonly isPlayer?: boolean | undefined
  /** For nodes: whether they also serve thin clients over UDP. */
  readonly hasClientPort?: boolean | undefined
  /** For nodes and runners: whether they run inside a span, where Effect wraps each error in a proxy. */
  readonly isTraced?: boolean | undefined
}

export interface JoinOptions extends Partial<ConnectOptions & HostOptions> {
  /** The node that the client tries first. By default, players are spread over the nodes. A tab uses its own. */
  readonly through?: string
  /** The player's IP address. The default is the loopback address, which has no quotas. */
  readonly address?: string
  /** Wraps each connection to a server, so that a story can watch or disturb it. */
  readonly tap?: (endpoint: Endpoint) => Endpoint
}

/** The disk on which a server without runners keeps its sleeping rooms. */
export interface Archive {
  readonly disk: MemoryDisk
  /** How long a sync takes, or null if it fails as on a full disk. */
  syncMs: number | null
}

/** What only nodes and runners have. */
export interface Servers {
  readonly lan: VirtualLan
  /** Gives the node its id if it has none yet. Later ids rank higher. */
  readonly peerIdOf: (node: string) => PeerId
  /** The player's endpoints, beginning with the one that the options ask for. */
  readonly endpoints: (player: string, options: JoinOptions) => ReadonlyArray<Endpoint>
  /** What a client's connection to this node reaches, or null if it is down. */
  readonly listening: (node: string) => Server | null
  readonly archive?: (node: string) => Archive
  readonly operate: <Name extends CallName>(
    node: string,
    name: Name,
    request: RequestOf<Name>
  ) => Promise<Answers[Name]>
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
  /** Stops the node's thread, and leaves its connections open. */
  readonly freeze: (node: string) => void
  readonly wipe: (node: string) => void
  /** The running nodes that hold the room in memory. */
  readonly holders: (room: string) => Promise<ReadonlyArray<{ readonly node: string; readonly isHost: boolean }>>
  /** Whether the running nodes form one cluster, in which all of them are ready. */
  readonly isSettled: () => Promise<boolean>
  readonly join: (player: string, options: JoinOptions & { readonly game: AnyGame }) => Promise<Room>
  readonly servers?: Servers
  /** Tabs have none. */
  readonly backend?: (node: string) => RoomsClient
  /** The journal and the sleeping rooms of a server without runners. */
  readonly disks?: (node: string) => ReadonlyArray<MemoryDisk>
  readonly service: <I, S>(node: string, tag: Context.Tag<I, S>) => S
}

/** A gateway only serves clients, and holds no play. */
export const isGateway = (node: string): boolean => node.startsWith("gateway")
