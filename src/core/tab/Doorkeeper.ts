/** The admitting side of joining by code (see `CodeCheck`). It only ever answers, so a lost message is asked for again. */
import { utf8ToBytes } from "@noble/hashes/utils.js"
import type { CodeMessage } from "../../protocol/Party.ts"
import * as Envelope from "../network/noise/Envelope.ts"
import { keyBytes, type KeyPair, keyPairOf } from "../network/noise/KeyPair.ts"
import { agree, type Agreement, commitmentOf } from "./CodeCheck.ts"

export const codeLifeMs = 10 * 60_000
/** A code ends after this many attempts that were not admitted, because each is a guess at the pictures. */
export const attemptsMax = 8
/** A guest that waits repeats its message well within this time. */
const guestGoneMs = 12_000

interface Attempt {
  readonly keyPair: KeyPair
  heardAtMs: number
  guest: (Agreement & { readonly name: string | null }) | null
  verdict: CodeMessage | null
}

export interface Guest {
  readonly attempt: string
  readonly name: string | null
  readonly check: string
}

export class Doorkeeper {
  private readonly attempts = new Map<string, Attempt>()
  private isExhausted = false

  constructor(private readonly randomBytes: (length: number) => Uint8Array, private untilMs: number) {}

  /** Why no new attempt is taken, or null. */
  endAt(nowMs: number): "expired" | "attempts" | null {
    return this.isExhausted ? "attempts" : nowMs >= this.untilMs ? "expired" : null
  }

  close(): void {
    this.untilMs = -Infinity
  }

  /** The guests who wait for a decision. */
  guests(nowMs: number): ReadonlyArray<Guest> {
    return [...this.attempts].flatMap(([attempt, { guest, heardAtMs, verdict }]) =>
      guest === null || verdict !== null || nowMs - heardAtMs > guestGoneMs || nowMs >= this.untilMs
        ? []
        : [{ attempt, name: guest.name, check: guest.check }]
    )
  }

  /** Returns the answer to send, if any. */
  hear(message: CodeMessage, nowMs: number): CodeMessage | null {
    if (message._tag !== "knock" && message._tag !== "reveal") return null
    const { attempt } = message
    const known = this.attempts.get(attempt)
    if (known === undefined) return message._tag === "knock" ? this.begin(attempt, nowMs) : null
    if (known.verdict !== null) return known.verdict
    if (nowMs >= this.untilMs) return { _tag: "refused", attempt, reason: "expired" }
    const { publicKey } = known.keyPair
    if (message._tag === "knock") return { _tag: "key", attempt, publicKey }
    if (commitmentOf(message.publicKey, message.name) !== attempt) return null
    const agreement = known.guest ?? agree(known.keyPair, message.publicKey, attempt, publicKey)
    if (agreement === null) return null
    Object.assign(known, { guest: { ...agreement, name: message.name }, heardAtMs: nowMs })
    return { _tag: "pending", attempt }
  }

  /** Admits a waiting guest with this text, or with null declines it. Returns the message to send, if any. */
  decide(attempt: string, invitation: string | null, nowMs: number): CodeMessage | null {
    if (!this.guests(nowMs).some((guest) => guest.attempt === attempt)) return null
    const known = this.attempts.get(attempt)!
    known.verdict = invitation === null
      ? { _tag: "refused", attempt, reason: "declined" }
      : {
        _tag: "admitted",
        attempt,
        sealed: Envelope.seal(known.guest!.key, utf8ToBytes(invitation), this.randomBytes)
      }
    return known.verdict
  }

  private begin(attempt: string, nowMs: number): CodeMessage {
    const open = [...this.attempts.values()].filter(({ verdict }) => verdict?._tag !== "admitted")
    // When a crowd types the code, the rest wait their turn. They get no key yet, so that is no guess.
    const mustWait = open.length >= attemptsMax && !this.isExhausted && this.guests(nowMs).length > 0
    if (mustWait) return { _tag: "pending", attempt }
    this.isExhausted ||= open.length >= attemptsMax
    const reason = this.endAt(nowMs)
    if (reason !== null) return { _tag: "refused", attempt, reason }
    const keyPair = keyPairOf(this.randomBytes(keyBytes))
    this.attempts.set(attempt, { keyPair, heardAtMs: nowMs, guest: null, verdict: null })
    return { _tag: "key", attempt, publicKey: keyPair.publicKey }
  }
}
