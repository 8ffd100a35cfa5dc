/** Sends an `Outbox` to a relay, and acts on the relay's verdicts. */
import { Alarm, type Clock } from "../Clock.ts"
import type { Publish } from "../Driver.ts"
import { authWaitMs, eventKind } from "./Connection.ts"
import { kindOf, needsAuth, type Problem, refusalOf } from "./Messages.ts"
import { Outbox } from "./Outbox.ts"
import type { Signer } from "./Signer.ts"

interface Owner {
  readonly clock: Clock
  readonly signer: Signer
  readonly topic: string
  /** `hostless meet` checks no signatures, and signing would limit how fast a replica can answer a crowd. */
  readonly isMeet: () => boolean
  readonly send: (event: object) => void
  /** `refusal` may have changed. */
  readonly changed: () => void
}

/** How often an event is sent again because the relay asks for authentication, before that counts as a refusal. */
const authTriesMax = 3

export class Publisher {
  private readonly outbox = new Outbox()
  private readonly alarm: Alarm
  private isCorrectingDate = false
  private authDueAtMs = -Infinity
  private authTries = 0
  /** A notice that arrived while an event was unanswered. Some relays explain a refusal only that way. */
  private suspicion: string | null = null
  private isClosed = false

  constructor(private readonly owner: Owner) {
    this.alarm = new Alarm(owner.clock, () => this.ring())
  }

  get refusal(): Problem | null {
    return this.outbox.refusal
  }

  publish({ bytes, key, purpose = "signal" }: Publish): void {
    this.outbox.add({ bytes, key, purpose, postedAtMs: this.owner.clock.nowMs() })
    this.flush()
  }

  /** `reason` is null if the relay has accepted or delivered the event. */
  verdict(id: string, reason: string | null): void {
    if (reason !== null) this.refused(id, reason)
    else if (this.outbox.accepted(id)) {
      this.owner.signer.accepted()
      this.authTries = 0
      this.suspicion = null
    }
    this.flush()
  }

  notice(text: string): void {
    const isComplaint = kindOf(text) !== null || needsAuth(text) || /error|invalid|reject|too (?:large|big)/i.test(text)
    if (isComplaint && this.outbox.unanswered(Infinity).length > 0) this.suspicion = text
  }

  authenticated(): void {
    this.authDueAtMs = -Infinity
    this.flush()
  }

  disconnected(): void {
    this.outbox.clear()
    this.authTries = 0
    this.suspicion = null
  }

  close(): void {
    this.isClosed = true
    this.alarm.set(Infinity)
  }

  private ring(): void {
    const { suspicion } = this
    for (const id of this.outbox.unanswered(this.owner.clock.nowMs())) {
      this.suspicion = null
      this.verdict(id, suspicion)
    }
    this.flush()
  }

  private refused(id: string, reason: string): void {
    const { clock, signer } = this.owner
    const refusal = refusalOf(reason)
    if (!this.outbox.refused(id, refusal.kind === "other" && !needsAuth(reason))) return
    if (needsAuth(reason) && this.authTries++ < authTriesMax) this.authDueAtMs = clock.nowMs() + authWaitMs
    else if (refusal.kind !== "clock") this.outbox.pause(refusal, clock.nowMs())
    else if (!this.isCorrectingDate) {
      this.isCorrectingDate = true
      signer.correct(reason, (isWorthRetrying) => {
        this.isCorrectingDate = false
        if (!isWorthRetrying) this.outbox.pause(refusal, clock.nowMs())
        this.flush()
      })
    }
  }

  private flush(): void {
    const { outbox, owner: { changed, clock, isMeet, send, signer, topic } } = this
    if (this.isClosed || this.isCorrectingDate) return
    if (clock.nowMs() < this.authDueAtMs) return this.alarm.set(this.authDueAtMs)
    while (clock.nowMs() >= signer.readyAtMs) {
      const post = outbox.take(clock.nowMs())
      if (post === null) break
      const [tags, content] = [[["x", topic]], btoa(String.fromCharCode(...post.bytes))]
      const event = isMeet() ? signer.unsigned(eventKind, tags, content) : signer.sign(eventKind, tags, content)
      outbox.sending(event.id, post, clock.nowMs())
      send(event)
    }
    this.alarm.set(Math.max(outbox.dueAtMs(), signer.readyAtMs))
    changed()
  }
}
