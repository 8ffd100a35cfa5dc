/**
 * After a blackout, nodes come back from their journals one by one. Without a quorum, none of them knows whose log is
 * the longest.
 */
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { compare, type ReignRef } from "../../protocol/Reign.ts"

/** How long a restarted node waits for the nodes that it last played with. */
export const othersAwaitedMs = 2_000
/** A late log with a smaller lead than this many events is not worth a jump for the players. */
const leadMin = 60

/** A node's restart from its journal. */
export interface Restart {
  /** How long the node has been running since, excluding stalls: a machine that is busy booting hears nobody. */
  readonly ranMs: () => number
  /** The other participants, whose journals may be further ahead. */
  readonly others: ReadonlyArray<PeerId>
}

/** Whether the sync must keep waiting. It need not once a peer answers that never went down or has resumed play. */
export const waits = (restart: Restart, answers: ReadonlyMap<PeerId, ReadonlyArray<Head>>): boolean =>
  restart.ranMs() < othersAwaitedMs && restart.others.some((peer) => !answers.has(peer))
  && [...answers.values()].flat().every(({ restored }) => restored === true)

/**
 * Whether a log that arrives after the wait replaces the host's. For example, A was switched off at event 1,000 and B
 * played on to 9,000. The next day A starts first, and is at 1,600 when B arrives: B's log wins. Had B stopped at
 * 1,002, A's would.
 */
export const overtakes = (late: Head, own: Head | undefined, reign: ReignRef): boolean =>
  own !== undefined && own.ended !== true && late.ended !== true && late.seed === own.seed
  && late.seq >= own.seq + leadMin && compare(late.reign, reign) < 0
