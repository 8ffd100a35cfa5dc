/**
 * Signs events with a throwaway key, and dates them. Relays refuse an event whose date is more than a minute or so
 * off, and many devices' clocks are. So after such a refusal, the date is corrected.
 */
import { schnorr } from "@noble/curves/secp256k1.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js"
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
  private readonly secretKey = schnorr.utils.randomSecretKey()
  /** Derived at the first signature, because it is slow and unsigned events do not need it. */
  private publicKey: string | null = null
  private offsetMs = 0
  /** The corrections that are left to try. Null while the date is not in doubt. */
  private untried: Array<number> | null = null
  private waiting: Array<(isWorthRetrying: boolean) => void> = []

  /** `share` is the fraction of this thread's time that signatures may take. */
  constructor(private readonly clock: Clock, private readonly askDate: AskDate, private readonly share: number) {}

  sign(kind: number, tags: Array<Array<string>>, content: string): { readonly id: string } {
    const beganAtMs = this.clock.nowMs()
    this.publicKey ??= bytesToHex(schnorr.getPublicKey(this.secretKey))
    const event = this.eventOf(this.publicKey, kind, tags, content)
    event.sig = bytesToHex(schnorr.sign(hexToBytes(event.id), this.secretKey))
    const pauseMs = Math.min((this.clock.nowMs() - beganAtMs) / this.share, pauseMsMax)
    this.readyAtMs = Math.max(this.readyAtMs, beganAtMs - burstMs) + pauseMs
    return event
  }

  /** An event with a blank key and signature. Its content must be unique, since that decides its id. */
  unsigned(kind: number, tags: Array<Array<string>>, content: string): { readonly id: string } {
    return this.eventOf("0".repeat(64), kind, tags, content)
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

  /**
   * An event with a blank signature, and its id as NIP-01 defines it. `nostr-tools` would do this too, but it pins its own
   * versions of the curves and hashes, which every player would download beside ours.
   */
  private eventOf(pubkey: string, kind: number, tags: Array<Array<string>>, content: string) {
    const seconds = Math.floor((this.clock.dateMs() + this.offsetMs) / 1_000)
    const id = bytesToHex(sha256(utf8ToBytes(JSON.stringify([0, pubkey, seconds, kind, tags, content]))))
    return { kind, tags, content, created_at: seconds, pubkey, id, sig: "0".repeat(128) }
  }

  private tryNext(): void {
    const offsetMs = this.untried?.shift()
    this.offsetMs = offsetMs ?? 0
    for (const done of this.waiting.splice(0)) done(offsetMs !== undefined)
  }
}
