/** The oracles' global view of a run, which no node has. */
import type { ElectionBy } from "../../../layers/peer/engine/Engine.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, type Reign } from "../../../protocol/Reign.ts"
import type { Cables } from "../Cables.ts"
import type { Disturbances } from "../faults/Disturbances.ts"
import type { PromiseName } from "../Violation.ts"
import type { Known } from "./Known.ts"
import type { Memory } from "./Memory.ts"
import type { Splits } from "./Splits.ts"

export interface World {
  readonly nowMs: () => number
  readonly election: ElectionBy
  readonly quorum: boolean
  /** Whether Raft commits the game's events, so that every applied event is in a majority's logs. */
  readonly isCommitted: boolean
  /** Whether nodes keep their disks across restarts. */
  readonly isKept: boolean
  /** The latest process of every node that ever ran, by id. */
  readonly known: ReadonlyMap<PeerId, Known>
  /** Every reign with this epoch that any node accepted. */
  readonly reignsOf: (epoch: number) => ReadonlyArray<Reign>
  /** The nodes that are running or paused. */
  readonly alive: () => ReadonlyArray<Known>
  /** Whether a fault could be making a live node unresponsive now. */
  readonly isSilenced: () => boolean
  /** Tracks when the cluster may have had two histories. */
  readonly splits: Splits
  /** The seeds of rooms that ended while they had players. No node keeps their state. */
  readonly endedRooms: Set<number>
  /** Tracks what the members of each reign still remember. */
  readonly memory: Memory
  readonly cables: () => Cables
  /** The history of faults. */
  readonly disturbances: Disturbances
  /** Records the first violation. It never throws, because it is called from inside nodes. */
  readonly fail: (promise: PromiseName, detail: string) => void
}

/**
 * Whether everything that this node showed to its clients must survive. That is the case if the cluster has not been
 * split since or, with a quorum, if a majority holds it. Two lines of reigns that started separately share no
 * majority, so one is lost when they meet. A majority that restarted without disks has forgotten its state.
 */
export const isLossless = (world: World, known: Known): boolean =>
  world.quorum
    ? known.shownLine === null
      || (equals(known.standing?.reign?.root ?? null, known.shownLine)
        && world.memory.holds(known.shownLine, known.shownAtMs))
    : !world.splits.since(known.shownAtMs)
