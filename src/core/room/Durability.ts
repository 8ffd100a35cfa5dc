/**
 * Decides which events have to be synced before a node acknowledges them. A sync covers the whole log, so a power cut can
 * only remove events that follow the last of these.
 */
import type { Event } from "../../protocol/Event.ts"
import type { RoomState } from "./Room.ts"
import { isDue } from "./RoomTime.ts"

const hasFiredDeadline = ({ time }: RoomState, after: RoomState): boolean =>
  time !== undefined && isDue({ ...time, elapsedMs: after.time?.elapsedMs ?? 0 })

export const hasConsequences = (before: RoomState, after: RoomState): boolean =>
  (after.outbox?.count ?? 0) !== (before.outbox?.count ?? 0) || after.match?.stage !== before.match?.stage
  || after.ended || hasFiredDeadline(before, after)

/** Whether the event only advances the clock and applies inputs. */
export const isPlainTick = (before: RoomState, { _tag }: Event, after: RoomState): boolean =>
  (_tag === "tick" || _tag === "timed") && !hasConsequences(before, after)

/**
 * An epoch's first event lets its log outrank those of all earlier epochs, which may lack its actions (see
 * `Held.isCommitted`). If no epoch was skipped, any log that wins without that event has those actions too. So the usual
 * failover does not wait for a sync.
 */
const skipsEpoch = (before: RoomState, after: RoomState): boolean => after.reign.epoch !== before.reign.epoch + 1

export const needsSync = (before: RoomState, event: Event, after: RoomState): boolean => {
  switch (event._tag) {
    case "tick":
    case "idled":
    case "timed":
    case "away":
      return hasConsequences(before, after)
    case "reigned":
      return skipsEpoch(before, after)
    default:
      return true
  }
}

/** Whether a runner has to store these events before it shows them. Its epochs are in the registry. */
export const hasMove = (before: RoomState, events: ReadonlyArray<Event>, after: RoomState): boolean =>
  events.some((event) => event._tag !== "reigned" && needsSync(before, event, after))

/** Whether these events only pass time and apply inputs, within one reign. */
export const areTicks = (before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState): boolean =>
  before !== null && before.reign.epoch === after.reign.epoch && !hasMove(before, events, after)
