/**
 * Signs events with a throwaway key, and dates them. Relays refuse an event whose date is more than a minute or so
 * off, and many devices' clocks are. So after such a refusal, the date is corrected.
 */
import { finalizeEvent, generateSecretKey, getEventHash } from "nostr-tools/pure"
import type { Clock } from "../Clock.ts"

/** Finds out the time from a server. Calls `answer` once, with null if it cannot. */
export type AskDate = (answer: (dateMs: number | null) => void) => void

const minuteMs = 60_000
/**
 * The corrections to try if no server's time helps: for a clock that has drifted, and for one that is an hour off.
 * They err towards the future, where relays allow 15 minutes.
 */
const guessesMs = { behind: [10 * minuteMs, 65 * minuteMs], ahead: [-15 * minuteMs, -55 * minuteMs] }

/** How far signing may run ahead of its share of the time, so that a burst of events leaves at once. */
const burstMs = 1_000
/** The longest pause for one signature. One that seems to cost more was interrupted, as when a tab is frozen. */
const pauseMsMax = 2_000

export class Signer {
  /** When the next event may be signed. */
  readyAtMs = -Infinity
  private readonly secretKey = generateSecretKey()
  private offsetMs = 0
  /** The corrections that are left to try. Null while the date is not in doubt. */
  private untried: Array<number> | null = null
  private waiting: Array<(isWorthRetrying: boolean) => void> = []

  /** `share` is the fraction of this thread's time that signatures may take. */
  constructor(private readonly clock: Clock, private readonly askDate: AskDate, private readonly share: number) {}

  sign(kind: number, tags: Array<Array<string>>, content: string): { readonly id: string } {
    const beganAtMs = this.clock.nowMs()
    const event = finalizeEvent({ kind, tags, content, created_at: this.seconds }, this.secretKey)
    const pauseMs = Math.min((this.clock.nowMs() - beganAtMs) / this.share, pauseMsMax)
    this.readyAtMs = Math.max(this.readyAtMs, beganAtMs - burstMs) + pauseMs
    return event
  }

  /** An event with a blank key and signature. Its content must be unique, since that decides its id. */
  unsigned(kind: number, tags: Array<Array<string>>, content: string): { readonly id: string } {
    const event = { kind, tags, content, created_at: this.seconds, pubkey: "0".repeat(64), sig: "0".repeat(128) }
    return { ...event, id: getEventHash(event) }
  }

  accepted(): void {
    this.untried = null
  }

  /** Moves to the next correction. When none is left, it returns to the device's date, which its owner may fix. */
  correct(reason: string, done: (isWorthRetrying: boolean) => void): void {
    if (this.waiting.push(done) > 1) return
    if (this.untried !== null) return this.tryNext()
    this.askDate((dateMs) => {
      const measured = dateMs === null ? [] : [dateMs - this.clock.dateMs()]
      const guesses = /future|too late|\(\+/i.test(reason) ? guessesMs.ahead : guessesMs.behind
      this.untried = [...measured, 0, ...guesses].filter((offsetMs) => Math.abs(offsetMs - this.offsetMs) > 5_000)
      this.tryNext()
    })
  }

  private get seconds(): number {
    return Math.floor((this.clock.dateMs() + this.offsetMs) / 1_000)
  }

  private tryNext(): void {
    const offsetMs = this.untried?.shift()
    this.offsetMs = offsetMs ?? 0
    for (const done of this.waiting.splice(0)) done(offsetMs !== undefined)
  }
}
