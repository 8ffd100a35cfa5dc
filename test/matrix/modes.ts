/** Every way to run a game. This imports none of the code under test. */

export interface Mode {
  readonly engine: "nodes" | "runners" | "tabs"
  /** Whether play waits for a majority, or for the runners' storage, instead of continuing on both sides of a split. */
  readonly hasMajority: boolean
  /** Where matches outlive their processes. A tab's disk is its browser's storage. */
  readonly storage: "none" | "disks" | "database"
  /** Whether one server has the storage to itself, so that nobody takes over from it. */
  readonly isAlone?: boolean
  readonly election?: "raft"
  readonly transport?: "broker"
  /** The ordering of the ledger's game. A story with a game of its own chooses for itself. */
  readonly ordering?: "committed"
  /** Whether the ledger's game has a `lifetime`. */
  readonly hasLifetime?: boolean
}

const table = {
  "embedded": { engine: "runners", hasMajority: true, storage: "database", isAlone: true },
  "LAN": { engine: "nodes", hasMajority: false, storage: "none" },
  "peers": { engine: "nodes", hasMajority: false, storage: "disks" },
  "broker": { engine: "nodes", hasMajority: false, storage: "disks", transport: "broker" },
  "quorum": { engine: "nodes", hasMajority: true, storage: "disks" },
  "Raft": { engine: "nodes", hasMajority: true, storage: "disks", election: "raft" },
  "committed": { engine: "nodes", hasMajority: true, storage: "disks", ordering: "committed" },
  "runners": { engine: "runners", hasMajority: true, storage: "database" },
  "committed runners": { engine: "runners", hasMajority: true, storage: "database", ordering: "committed" },
  "tabs": { engine: "tabs", hasMajority: false, storage: "disks" },
  "committed tabs": { engine: "tabs", hasMajority: true, storage: "disks", ordering: "committed" }
} satisfies Record<string, Mode>

export type Way = keyof typeof table

export const modes: Readonly<Record<Way, Mode>> = table

export const allWays = Object.keys(modes) as ReadonlyArray<Way>

/** The modes with several nodes. */
export const ways = allWays.filter((way) => !modes[way].isAlone)

/** The modes that people run most. The long suite has the others. */
export const waysInCi: ReadonlyArray<Way> = ["embedded", "runners", "tabs", "LAN", "Raft", "committed"]
