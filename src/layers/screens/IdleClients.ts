/** Serves the clients that depend on a steady flow of views, which an idle room does not have. */
import type { Effect } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Client } from "../../services/GameClient.ts"
import { encode, type Screen } from "./Screen.ts"

/** A player in a match sends a keepalive every 100 ms, unless the browser throttles the timers of a hidden tab. */
const promptAfterMs = 150
/** A new host has to hear of a client before that reports a stall. */
const requestEveryMs = 200

/** Returns a function to call with each check for silent players. */
export const make = (client: Client, screens: ReadonlySet<Screen>, run: (effect: Effect.Effect<void>) => void) => {
  const prompt = encode({ _tag: "prompt" })
  let requestedAtMs = -Infinity
  return (nowMs: number): void => {
    const ticking = new Set<RoomId>()
    for (const screen of screens) {
      const view = screen.feed?.newest?.view
      if (view === undefined) continue
      const isAwaited = view.match !== null && screen.seating !== null && screen.isPresent
      // A client that does not know of faults does not know of idle rooms either.
      if (!screen.knowsFaults) ticking.add(view.room)
      else if (isAwaited && screen.silentMs(nowMs) >= promptAfterMs) screen.send(prompt)
    }
    if (ticking.size === 0 || client.keepTicking === undefined) return
    if (Math.abs(nowMs - requestedAtMs) < requestEveryMs) return
    requestedAtMs = nowMs
    for (const room of ticking) run(client.keepTicking(room))
  }
}
