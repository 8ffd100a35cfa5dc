/** Decides when to connect to a relay again. Pure. */
import type { RefusalKind } from "../Driver.ts"
import { blockedMs } from "./Outbox.ts"

/** The delay between attempts doubles from `least`. Its cap is `soon` if the relay has just worked, and grows to `most`. */
const retryMs = { least: 250, soon: 2_000, unknown: 15_000, most: 60_000 }
/** The cap is this fraction of the time for which the relay has been down. */
const capPerDowntime = 1 / 30
/** After a refusal, the delay doubles from the first value to the second. */
const refusedMs: Readonly<Record<RefusalKind, readonly [least: number, most: number]>> = {
  "rate-limited": [4_000, 300_000],
  full: [4_000, 30_000],
  clock: [4_000, 60_000],
  other: [1_000, 120_000],
  blocked: [blockedMs, blockedMs]
}
/** A connection that lasts this long makes up for earlier ones that the relay has ended. */
const stableMs = 60_000

export class Retries {
  /** The relay has ended or refused a connection, so not even a change of network justifies an earlier attempt. */
  notBeforeMs = -Infinity
  private attempts = 0
  private drops = 0
  private hasWorked = false

  /** `downSinceMs` is the time at which the client starts. */
  constructor(private downSinceMs: number, private readonly random: () => number) {}

  worked(nowMs: number): void {
    this.hasWorked = true
    this.downSinceMs = nowMs
    this.attempts = 0
  }

  /** Counts an attempt, and returns the delay until the next. */
  nextDelayMs(nowMs: number): number {
    const capMs = Math.max(this.hasWorked ? retryMs.soon : retryMs.unknown, (nowMs - this.downSinceMs) * capPerDowntime)
    return this.jittered(Math.min(retryMs.least * 2 ** this.attempts++, capMs, retryMs.most))
  }

  /** A connection has ended. `openedAtMs` is null if it never opened. */
  ended(openedAtMs: number | null, refusal: RefusalKind | null, nowMs: number): void {
    if (openedAtMs === null && refusal === null) return
    if (nowMs - (openedAtMs ?? nowMs) >= stableMs) this.drops = 0
    const [leastMs, mostMs] = refusal === null ? [retryMs.least, retryMs.most] : refusedMs[refusal]
    this.notBeforeMs = nowMs + this.jittered(Math.min(leastMs * 2 ** this.drops++, mostMs))
  }

  private jittered(delayMs: number): number {
    return delayMs * (0.5 + this.random() / 2)
  }
}
