/**
 * Decides when a client pings. A ping measures the round trip once a second, and travels with an input if it can. In a
 * match, pings also show that a player who sends nothing else is still there. In a game without `step`, the node may let a
 * waiting client rest, which means that it pings only every few seconds.
 */
import type { Match } from "../../../protocol/Match.ts"
import type { Inputs, Ping, Welcome } from "../../../protocol/Session.ts"
import { isOpen } from "../../room/Match.ts"

/** How often to call `periodic`. */
export const pingEveryMs = 1_000

/** How late a timer may be without shortening a rest by a whole period. */
const lateMs = 100

export type Resting = NonNullable<typeof Welcome.Type["resting"]>

/** Whether a client may rest in a room with this match. */
export const mayRest = ({ pauses }: Resting, match: Pick<Match, "stage"> | null | undefined): boolean =>
  !pauses || match == null || isOpen(match)

export class Pings {
  /** Whether an input has carried the current period's ping. */
  private isCarried = false
  private sentAtMs = -Infinity
  /** When the rest that the node knows of ends. */
  private restsUntilMs = -Infinity

  /** Call with each `inputs` message, and send the result. */
  withInputs(message: typeof Inputs.Type, nowMs: number): typeof Inputs.Type {
    this.sentAtMs = nowMs
    if (this.isCarried) return message
    this.isCarried = true
    return { ...message, at: nowMs }
  }

  /** Ends a period. Returns a ping unless an input has carried it. */
  periodic(nowMs: number): typeof Ping.Type | null {
    const { isCarried } = this
    this.isCarried = false
    return isCarried ? null : this.ping(nowMs, "later")
  }

  /** Returns a ping that needs no answer, if no input or ping has been sent for `silentMsMax`. */
  keepAlive(nowMs: number, silentMsMax: number): typeof Ping.Type | null {
    return nowMs - this.sentAtMs >= silentMsMax ? this.ping(nowMs, "never") : null
  }

  /** Returns a ping that announces a rest, unless the current one lasts for `horizonMs` more. */
  rest(nowMs: number, { restMs }: Resting, horizonMs: number): typeof Ping.Type | null {
    if (nowMs + horizonMs <= this.restsUntilMs + lateMs) return null
    this.sentAtMs = nowMs
    this.restsUntilMs = nowMs + restMs
    return { _tag: "ping", at: nowMs, rests: true }
  }

  /** Makes the next `rest` return a ping. */
  endRest(): void {
    this.restsUntilMs = -Infinity
  }

  private ping(nowMs: number, answer: "later" | "never"): typeof Ping.Type {
    this.sentAtMs = nowMs
    return { _tag: "ping", at: nowMs, answer }
  }
}
