/**
 * A follower drops its host's messages while it doubts that host, and notices the gap at a room's next event. A suspended
 * room has no next event, so the host sends it again until it is acknowledged. An idle room is given one.
 */
import { Effect } from "effect"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { SendSnapshot } from "./ChangingRules.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

const firstPauseMs = 1_000
/** An event costs less than a snapshot, and a move may be waiting. */
const firstIdlePauseMs = 200
/** A follower whose disk is full never acknowledges. */
const longestPauseMs = 30_000

interface Reminder {
  /** How much the follower had acknowledged. */
  readonly held: number
  readonly dueMs: number
  readonly pauseMs: number
}

/** Returns a function to call regularly. */
export const make = (context: HostContext, sendSnapshot: SendSnapshot): (mine: Hosting) => Effect.Effect<void> => {
  const { idle } = context.sequencer
  let reminders = new Map<`${PeerId} ${RoomId}`, Reminder>()
  return (mine) => {
    if (mine.followers.size === 0) return Effect.void
    const [earlier, nowMs] = [reminders, context.nowMs()]
    const sends: Array<Effect.Effect<unknown>> = []
    reminders = new Map()
    for (const room of context.store.ids()) {
      const { state } = context.store.get(room)!
      const isStopped = state.suspended !== undefined || context.isOpaque(room)
      if (!isStopped && idle === null) continue
      for (const peer of mine.followers.behind(room, state.seq)) {
        const [known, held] = [earlier.get(`${peer} ${room}`), mine.followers.heldBy(peer, room)]
        const firstMs = isStopped ? firstPauseMs : firstIdlePauseMs
        const last = known?.held === held ? known : { held, dueMs: nowMs + firstMs, pauseMs: firstMs }
        const [isDue, pauseMs] = [nowMs >= last.dueMs, Math.min(2 * last.pauseMs, longestPauseMs)]
        reminders.set(`${peer} ${room}`, isDue ? { held, dueMs: nowMs + pauseMs, pauseMs } : last)
        if (isDue && isStopped) sends.push(sendSnapshot(mine, peer, room, "lag"))
        else if (isDue) idle?.nudge(state)
      }
    }
    return Effect.all(sends, { discard: true })
  }
}
