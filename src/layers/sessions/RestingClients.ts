/** Notifies clients while their tab's node is idle, so that they expect no views and send no keepalives. */
import type { ActivityService } from "../../services/node/Activity.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

/** A client still pings every second, unless the browser throttles its timers. */
const promptAfterMs = 1_200
/** After this long the node wakes, and the usual timeout begins. */
const wakeAfterMs = 2_200

export class RestingClients {
  /** No player is marked as absent for silence before this time. */
  excusedUntilMs = -Infinity
  isResting = false
  private readonly notified = new WeakSet<ClientSession>()

  constructor(private readonly activity: ActivityService, private readonly sessions: ReadonlySet<ClientSession>) {}

  look(nowMs: number): void {
    const { activity, notified, sessions } = this
    const silentMs = ({ feed, heardAtMs, isPresent, seating }: ClientSession): number =>
      feed?.newest?.view.match != null && seating !== null && isPresent ? nowMs - heardAtMs : 0
    for (const session of sessions) if (silentMs(session) >= wakeAfterMs) activity.stir()
    const rests = activity.isPatient()
    if (rests || this.isResting) this.excusedUntilMs = nowMs
    this.isResting = rests
    for (const session of sessions) {
      if (!session.knowsFaults) continue
      const isDue = rests ? !notified.has(session) || silentMs(session) >= promptAfterMs : notified.delete(session)
      if (rests) notified.add(session)
      if (isDue) session.send(encode({ _tag: "prompt", ...rests && { rests } }))
    }
  }
}
