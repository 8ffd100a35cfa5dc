/**
 * After a blackout, nodes come back from their journals one by one. Without a quorum, none of them knows whose log is
 * the longest.
 */
import type { Head } from "../../protocol/Event.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { compare, type ReignCause, type ReignRef } from "../../protocol/Reign.ts"

/** How long a restarted node waits for the nodes that it last played with. */
const othersAwaitedMs = 2_000
/** A late log with a smaller lead than this many events is not worth a jump for the players. */
export const leadMin = 60

/** A match that has run for at most this long has only just begun, and yields to a longer stored one. */
export const justBegunMs = 120_000

/** The same in events. */
export const justBegunSeq = (tickRate: number): number => Math.round(justBegunMs * tickRate / 1_000)

/** A log's length, in which the ticks that an idle room has skipped count as events. */
export const lengthOf = ({ clock, seq }: Pick<Head, "clock" | "seq">): number => Math.max(seq, clock ?? 0)

/** Idle time alone is no lead: a new host does not inherit it, and neither does the next room of a name. */
export const isClearlyLonger = (log: Pick<Head, "clock" | "seq">, other: Pick<Head, "clock" | "seq">): boolean =>
  log.seq >= other.seq + leadMin || (log.seq > other.seq && lengthOf(log) >= lengthOf(other) + leadMin)

/** A node's restart from its journal. */
export interface Restart {
  /** How long the node has been running since, excluding stalls: a machine that is busy booting hears nobody. */
  readonly ranMs: () => number
  /** The other participants, whose journals may be further ahead. */
  readonly others: ReadonlyArray<PeerId>
  /** Whether the node has not applied any event since. */
  readonly isIdle?: () => boolean
  /** Whether the head is this node's stored log, unchanged since the restart, and should replace a peer's. */
  readonly prevailsOver?: (head: Head) => boolean
  /** See `mayBeAbandoned`. */
  readonly abandonedTicks?: number
}

/**
 * Light clients that lose all their replicas continue from a checkpoint, and give up the play after it. So the log of a
 * replica that returns is longer at first, and a lead of less than `ticks` must not undo what they have played since.
 */
export const mayBeAbandoned = (stored: Head, other: Head | undefined, ticks: number = 0): boolean =>
  ticks > 0 && other !== undefined && other.seed === stored.seed && lengthOf(stored) < lengthOf(other) + ticks

/** Whether every peer that has answered still has its log as it found it. */
export const areRestored = (answers: ReadonlyMap<PeerId, ReadonlyArray<Head>>): boolean =>
  [...answers.values()].flat().every(({ restored }) => restored === true)

/**
 * The cause to record for a new reign. The election sees a blackout as a lost host or a healed partition. It was a
 * blackout if neither the host nor any peer that answered has played since restarting.
 */
export const causeOf = (
  elected: ReignCause,
  restart: Restart | null,
  answers: ReadonlyMap<PeerId, ReadonlyArray<Head>>
): ReignCause =>
  restart?.isIdle?.() === true && areRestored(answers)
    ? "start"
    : elected

/** Whether the sync must keep waiting. It need not once a peer answers that never went down or has resumed play. */
export const waits = (restart: Restart, answers: ReadonlyMap<PeerId, ReadonlyArray<Head>>): boolean =>
  restart.ranMs() < othersAwaitedMs && restart.others.some((peer) => !answers.has(peer))
  && areRestored(answers)

/**
 * Whether a log that arrives after the wait replaces the host's. For example, A was switched off at event 1,000 and B
 * played on to 9,000. The next day A starts first, and is at 1,600 when B arrives: B's log wins. Had B stopped at
 * 1,002, A's would.
 */
export const overtakes = (late: Head, own: Head | undefined, reign: ReignRef): boolean =>
  own !== undefined && leads(late, own) && late.seed === own.seed && compare(late.reign, reign) < 0

const leads = (stored: Head, other: Head): boolean =>
  other.ended !== true && stored.ended !== true && isClearlyLonger(stored, other)

/**
 * Whether a stored match replaces a different one that has only just begun, as when a node with an empty directory was
 * the first to start after a blackout.
 */
export const displaces = (stored: Head, other: Head | undefined, justBegunSeq: number): boolean =>
  other !== undefined && leads(stored, other) && stored.seed !== other.seed && lengthOf(other) <= justBegunSeq

/**
 * Whether a node's own stored log wins over a peer's in a sync, even if the peer's has the newer epoch. This mirrors
 * `overtakes` and `displaces`, so that the result does not depend on which of the two nodes hosts.
 */
export const prevails = (stored: Head, other: Head, justBegunSeq: number): boolean =>
  displaces(stored, other, justBegunSeq) ||
  (other.restored === true && other.seed === stored.seed && leads(stored, other))

/**
 * When two hosts meet, one that has just resumed a stored match of `seq` events wins over a match of at most this many,
 * however many members that has.
 */
export const outranksUpTo = (seq: number, justBegunSeq: number): number => Math.min(seq - leadMin, justBegunSeq)
