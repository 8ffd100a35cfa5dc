/**
 * A follower drops its host's messages while it doubts that host, and notices the gap at a room's next event. A suspended
 * room has no next event, so the host sends it again until it is acknowledged.
 */
import { Effect } from "effect"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { SendSnapshot } from "./ChangingRules.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

const firstPauseMs = 1_000
/** A follower whose disk is full never acknowledges. */
const longestPauseMs = 30_000

interface Reminder {
  readonly dueMs: number
  readonly pauseMs: number
}

/** Returns a function to call regularly. */
export const make = (context: HostContext, sendSnapshot: SendSnapshot): (mine: Hosting) => Effect.Effect<void> => {
  let reminders = new Map<`${PeerId} ${RoomId}`, Reminder>()
  return (mine) => {
    const [earlier, nowMs] = [reminders, context.nowMs()]
    const sends: Array<Effect.Effect<unknown>> = []
    reminders = new Map()
    for (const room of context.store.ids()) {
      const { seq, suspended } = context.store.get(room)!.state
      if (suspended === undefined && !context.isOpaque(room)) continue
      for (const peer of mine.followers.behind(room, seq)) {
        const last = earlier.get(`${peer} ${room}`) ?? { dueMs: nowMs + firstPauseMs, pauseMs: firstPauseMs }
        const [isDue, pauseMs] = [nowMs >= last.dueMs, Math.min(2 * last.pauseMs, longestPauseMs)]
        reminders.set(`${peer} ${room}`, isDue ? { dueMs: nowMs + pauseMs, pauseMs } : last)
        if (isDue) sends.push(sendSnapshot(mine, peer, room, "lag"))
      }
    }
    return Effect.all(sends, { discard: true })
  }
}
