/**
 * Decides when a client pings. A ping measures the round trip once a second, and travels with an input if it can. In a
 * match, pings also show that a player who sends nothing else is still there.
 */
import type { Inputs, Ping } from "../../protocol/Session.ts"

/** How often to call `periodic`. */
export const pingEveryMs = 1_000

export class Pings {
  /** Whether the node answers a ping that is part of an `inputs` message. */
  inInputs = false

  /** Whether an input has carried the current period's ping. */
  private isCarried = false
  private sentAtMs = -Infinity

  /** Call with each `inputs` message, and send the result. */
  withInputs(message: typeof Inputs.Type, nowMs: number): typeof Inputs.Type {
    this.sentAtMs = nowMs
    if (!this.inInputs || this.isCarried) return message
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

  private ping(nowMs: number, answer: "later" | "never"): typeof Ping.Type {
    this.sentAtMs = nowMs
    return { _tag: "ping", at: nowMs, answer }
  }
}
