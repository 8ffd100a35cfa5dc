/** Notifies clients while their tab's node is idle, so that they expect no views and send no keepalives. */
import type { ActivityService } from "../../services/node/Activity.ts"
import { encode, type Screen } from "./ClientSession.ts"

/** A client still pings every second, unless the browser throttles its timers. */
const promptAfterMs = 1_200
/** After this long the node wakes, and the usual timeout begins. */
const wakeAfterMs = 2_200

export class RestingClients {
  /** No player is marked as absent for silence before this time. */
  excusedUntilMs = -Infinity
  isResting = false
  private readonly notified = new WeakSet<Screen>()

  constructor(private readonly activity: ActivityService, private readonly screens: ReadonlySet<Screen>) {}

  look(nowMs: number): void {
    const { activity, notified, screens } = this
    const silentMs = ({ feed, heardAtMs, isPresent, seating }: Screen): number =>
      feed?.newest?.view.match != null && seating !== null && isPresent ? nowMs - heardAtMs : 0
    for (const screen of screens) if (silentMs(screen) >= wakeAfterMs) activity.stir()
    const rests = activity.isPatient()
    if (rests || this.isResting) this.excusedUntilMs = nowMs
    this.isResting = rests
    for (const screen of screens) {
      if (!screen.knowsFaults) continue
      const isDue = rests ? !notified.has(screen) || silentMs(screen) >= promptAfterMs : notified.delete(screen)
      if (rests) notified.add(screen)
      if (isDue) screen.send(encode({ _tag: "prompt", ...rests && { rests } }))
    }
  }
}
