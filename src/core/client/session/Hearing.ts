/**
 * Finds the announced events that are new to a client. It remembers only how far in the room's log the client has got, so
 * it needs neither every view nor the same node. Pure.
 */
import type { Announced, Announcement } from "../../../protocol/Announced.ts"
import { announcementAt } from "../../../protocol/AnnouncedPages.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { isShowing } from "../../../protocol/RoomName.ts"
import { equals } from "../../../protocol/SameReign.ts"
import { continues, type Position, type ReceivedView } from "./Views.ts"

export interface Listener {
  /** The client's seat in the view. It is `awaited` while the client wants a seat that the view does not show yet. */
  readonly seat: SeatId | null | "awaited"
  /** Whether the seat has had no client before. Its events are then all new, even in the first view. */
  readonly isNewSeat?: boolean
}

/** The furthest view whose events the client has had. */
export interface Heard extends Pick<ReceivedView, "epoch" | "view"> {
  /** Set until a new seat has had its events. */
  readonly isNewSeat?: boolean | undefined
}

export interface Hearing {
  readonly heard: Heard
  /** Oldest first. */
  readonly events: ReadonlyArray<Announcement>
  /** Whether events before these may have been missed. */
  readonly isGap: boolean
}

/** The last event that two logs have in common, or null if their lineages show none. */
const commonSeq = (a: Position, b: Position): number | null => {
  for (let at = a.lineage.length - 1; at >= 0; at--) {
    const { reign, seq } = a.lineage[at]!
    const other = b.lineage.findIndex((entry) => entry.seq === seq && equals(entry.reign, reign))
    if (other >= 0) return Math.min(a.seq, b.seq, ...[a.lineage[at + 1], b.lineage[other + 1]].map(seqBefore))
  }
  return null
}

const seqBefore = (entry: Position["lineage"][number] | undefined): number => (entry?.seq ?? Infinity) - 1

/** A list's events after `seq`, each with a key that orders it among those of the other list. */
const newIn = (list: Announced | undefined, seq: number): Array<readonly [number, Announcement]> => {
  const found: Array<readonly [number, Announcement]> = []
  for (let number = list?.last ?? 0; number > 0; number--) {
    const one = announcementAt(list!, number)
    if (one === undefined || one.seq <= seq) break
    found.unshift([one.after ?? number, one])
  }
  return found
}

/** Call it with each view that the client shows, and again when its seat changes. `before` is null at first. */
export const hear = (before: Heard | null, shown: ReceivedView, { isNewSeat, seat }: Listener): Hearing => {
  const { epoch, own, view } = shown
  // A replay has a new epoch after each seek.
  const isContinuous = before?.view.room === view.room && (epoch === before.epoch || !isShowing(view.room))
  const heard = isContinuous ? before : { epoch, view, isNewSeat }
  const upTo = commonSeq(heard.view, view)
  // The events for everyone wait with those for the seat, to stay in order. An older view may yet continue the same log.
  if (seat === "awaited" || (view.seq < heard.view.seq && upTo !== null && continues(view, heard.view))) {
    return { heard, events: [], isGap: false }
  }
  // This is another room of the same name, or many hosts have passed.
  if (upTo === null) return { heard: { epoch, view }, events: [], isGap: true }
  const ownList = seat === null ? undefined : own?.events ?? view.seatEvents?.[seat]
  const ownUpTo = heard.isNewSeat === true ? 0 : upTo
  return {
    heard: { epoch, view },
    events: [...newIn(view.events, upTo), ...newIn(ownList, ownUpTo)].sort(([a], [b]) => a - b).map(([, one]) => one),
    isGap: (view.events?.forgottenUpTo ?? 0) > upTo || (ownList?.forgottenUpTo ?? 0) > ownUpTo
  }
}
