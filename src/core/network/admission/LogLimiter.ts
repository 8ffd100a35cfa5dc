/** Bounds the log lines of errors that players can provoke. A frequent error does not crowd out a rare one. */
import { setBounded } from "../../data/BoundedMap.ts"
import { TokenBucket } from "./TokenBucket.ts"

const linesPerSecond = 1
const burstMax = 20
const repeatAfterMs = 10_000
const textsMax = burstMax + linesPerSecond * repeatAfterMs / 1_000

export class LogLimiter {
  private readonly lines = new TokenBucket(linesPerSecond, burstMax, 0)
  private readonly loggedAtMs = new Map<string, number>()
  private skipped = 0

  /** Null if this error must not be logged. Otherwise the annotation that counts those skipped since the last line. */
  admit(text: string, nowMs: number): { readonly skipped?: number } | null {
    const isRepeat = Math.abs(nowMs - (this.loggedAtMs.get(text) ?? Infinity)) < repeatAfterMs
    if (isRepeat || !this.lines.take(1, nowMs)) {
      this.skipped++
      return null
    }
    setBounded(this.loggedAtMs, text, nowMs, textsMax)
    const { skipped } = this
    this.skipped = 0
    return skipped === 0 ? {} : { skipped }
  }
}
