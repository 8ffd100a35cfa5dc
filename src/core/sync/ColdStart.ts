/** Everybody was down, and nodes come back from their journals one by one. Without a quorum none of them knows whose goes furthest. */
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { compare, type ReignRef } from "../../protocol/Reign.ts"

/** How long after its start a node waits for those that it has played with, in milliseconds. */
export const othersAwaitedMs = 2_000
/** By fewer events a log that comes late is not worth what players would lose. */
const leadMin = 60

/** A node's start from its journal. */
export interface Restart {
  /** How long the node has run since, in milliseconds: a machine that is still busy with booting hears nobody meanwhile. */
  readonly ranMs: () => number
  /** Who else took part, and may have a journal that goes further. */
  readonly others: ReadonlyArray<PeerId>
}

/** Whether a sync is still to wait. Not once somebody answers who was never down, or has played on. */
export const waits = (restart: Restart, answers: ReadonlyMap<PeerId, ReadonlyArray<Head>>): boolean =>
  restart.ranMs() < othersAwaitedMs && restart.others.some((peer) => !answers.has(peer))
  && [...answers.values()].flat().every(({ restored }) => restored === true)

/**
 * Whether a log that comes after the wait takes the place of the host's. A was switched off at event 1,000, and B played on to 9,000.
 * The next day A starts first, and is at 1,600 when B comes: B's log goes on. Had B stopped at 1,002, A's would.
 */
export const overtakes = (late: Head, own: Head | undefined, reign: ReignRef): boolean =>
  own !== undefined && own.ended !== true && late.ended !== true && late.seed === own.seed
  && late.seq >= own.seq + leadMin && compare(late.reign, reign) < 0
