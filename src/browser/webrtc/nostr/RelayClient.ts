/**
 * Keeps a connection to one relay. After a change of network, a WebSocket stays open but delivers nothing. A lost
 * packet looks the same at first. So a connection that does not answer stays in use while another is opened, and the
 * first of them to answer is kept.
 */
import { backoffMs } from "../../../core/data/Backoff.ts"
import { Alarm, type Clock } from "../Clock.ts"
import type { MeetingCommand, MeetingEvent, Publish, RefusalKind, RelayStatus } from "../Driver.ts"
import { authWaitMs, Connection, type ConnectionEvent, eventKind, type Site } from "./Connection.ts"
import { kindOf, needsAuth, type Problem, refusalOf } from "./Messages.ts"
import { blockedMs, Outbox } from "./Outbox.ts"
import type { Signer } from "./Signer.ts"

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

/** Decides when to connect to a relay again. Pure. */
class Retries {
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
    return this.jittered(backoffMs({ firstMs: retryMs.least, maxMs: Math.min(capMs, retryMs.most) }, this.attempts++))
  }

  /** A connection has ended. `openedAtMs` is null if it never opened. */
  ended(openedAtMs: number | null, refusal: RefusalKind | null, nowMs: number): void {
    if (openedAtMs === null && refusal === null) return
    if (nowMs - (openedAtMs ?? nowMs) >= stableMs) this.drops = 0
    const [leastMs, mostMs] = refusal === null ? [retryMs.least, retryMs.most] : refusedMs[refusal]
    this.notBeforeMs = nowMs + this.jittered(backoffMs({ firstMs: leastMs, maxMs: mostMs }, this.drops++))
  }

  private jittered(delayMs: number): number {
    return delayMs * (0.5 + this.random() / 2)
  }
}

interface PublisherOwner {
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

/** Sends an `Outbox` to a relay, and acts on the relay's verdicts. */
class Publisher {
  private readonly outbox = new Outbox()
  private readonly alarm: Alarm
  private isCorrectingDate = false
  private authDueAtMs = -Infinity
  private authTries = 0
  /** A notice that arrived while an event was unanswered. Some relays explain a refusal only that way. */
  private suspicion: string | null = null
  private isClosed = false

  constructor(private readonly owner: PublisherOwner) {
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
      const tags = [["x", topic]]
      const content = btoa(String.fromCharCode(...post.bytes))
      const event = isMeet() ? signer.unsigned(eventKind, tags, content) : signer.sign(eventKind, tags, content)
      outbox.sending(event.id, post, clock.nowMs())
      send(event)
    }
    this.alarm.set(Math.max(outbox.dueAtMs(), signer.readyAtMs))
    changed()
  }
}

/** An attempt that has taken this long may have started on a network that is gone, so another may run beside it. */
const overlapMs = 1_000
/** How long a relay may be silent before it is pinged: if it carries game traffic or was sent an event, and otherwise. */
const idleMs = { busy: 5_000, usual: 30_000 }
/**
 * How long a ping may go unanswered before a second connection is opened, normally and if the network may have changed,
 * before the relay is reported as silent, and before the first connection is given up.
 */
const pingMs = { usual: 2_000, urgent: 500, silent: 3_000, fail: 10_000 }
/** Checks come every second while a peer is cut off. The interval between their pings grows by `step`, up to `most`. */
const checkMs = { step: 500, most: 5_000 }

export class RelayClient {
  private readonly attempts = new Set<Connection>()
  private readonly alarm: Alarm
  private readonly retries: Retries
  private readonly publisher: Publisher
  private current: Connection | null = null
  private status: RelayStatus | null = null
  private attemptedAtMs = -Infinity
  private pingDueAtMs = Infinity
  private pingedAtMs = -Infinity
  private isPinging = false
  private isUrgent = false
  /** From an overdue ping until the relay is heard again, on any connection. */
  private isSilent = false
  private checkEveryMs = 0
  private isClosed = false

  constructor(private readonly site: Site, private readonly emit: (event: MeetingEvent) => void) {
    const { clock } = site
    this.retries = new Retries(clock.nowMs(), clock.random)
    this.publisher = new Publisher({
      ...site,
      isMeet: () => this.current?.hasFrames === true,
      send: (event) => {
        this.current?.send("EVENT", event)
        this.pingBy(clock.nowMs() + idleMs.busy)
      },
      changed: () => this.current !== null && this.report("connected", this.publisher.refusal)
    })
    this.alarm = new Alarm(clock, () => this.act())
    this.alarm.set(clock.nowMs())
  }

  readonly control = (command: MeetingCommand): void => {
    if (this.isClosed) return
    const { current, site: { url } } = this
    switch (command._tag) {
      case "publish":
        return current !== null && (command.url ?? url) === url ? this.publisher.publish(command) : undefined
      case "frame":
        return command.url === url ? current?.sendFrame(command.bytes) : undefined
      case "check":
        return this.check()
      case "close":
        this.isClosed = true
        this.alarm.set(Infinity)
        this.publisher.close()
        this.cancelAttempts()
        return current?.close()
    }
  }

  private check(): void {
    const nowMs = this.site.clock.nowMs()
    if (this.current !== null && !this.isPinging) {
      if (this.current.hasFrames || nowMs - this.pingedAtMs > 2 * checkMs.most) this.checkEveryMs = 0
      this.isUrgent = true
      this.pingBy(this.pingedAtMs + this.checkEveryMs)
    } else if (nowMs - this.attemptedAtMs >= overlapMs && nowMs - this.pingedAtMs >= pingMs.urgent) {
      this.alarm.advance(nowMs)
    }
  }

  private pingBy(atMs: number): void {
    if (this.isPinging) return
    this.pingDueAtMs = Math.min(this.pingDueAtMs, atMs)
    this.alarm.advance(this.pingDueAtMs)
  }

  private report(state: RelayStatus["state"], problem: Problem | null): void {
    const { detail = null, kind = null } = problem ?? {}
    const { isSilent, status: before } = this
    if (state === before?.state && detail === before.detail && isSilent === (before.isSilent ?? false)) return
    this.status = {
      url: this.site.url,
      state,
      detail,
      ...kind !== null && { refusal: kind },
      ...isSilent && { isSilent }
    }
    this.emit({ _tag: "relay", status: this.status })
  }

  /** Takes the next step: pings a connection, or tries a new one. */
  private act(): void {
    const { alarm, current, retries } = this
    const nowMs = this.site.clock.nowMs()
    if (this.status === null) this.report("connecting", null)
    if (this.isClosed) return
    if (current !== null && !this.isPinging) {
      return nowMs < this.pingDueAtMs ? alarm.set(this.pingDueAtMs) : this.ping(current, nowMs)
    }
    if (current !== null && nowMs - this.pingedAtMs >= pingMs.silent) {
      this.isSilent = true
      this.report("connected", this.publisher.refusal)
    }
    if (current !== null && nowMs - this.pingedAtMs > pingMs.fail) {
      return this.fail(current, { kind: null, detail: "no answer" })
    }
    if (current === null && nowMs < retries.notBeforeMs) return alarm.set(retries.notBeforeMs)
    const isAnswered = Array.from(this.attempts).some(({ openedAtMs }) => openedAtMs !== null)
    if (isAnswered || nowMs < retries.notBeforeMs) return alarm.set(nowMs + overlapMs)
    const connection: Connection = new Connection(this.site, (event) => this.onEvent(connection, event))
    this.attempts.add(connection)
    this.attemptedAtMs = nowMs
    alarm.set(nowMs + Math.max(overlapMs, retries.nextDelayMs(nowMs)))
  }

  private ping(connection: Connection, nowMs: number): void {
    connection.ping()
    this.isPinging = true
    this.pingedAtMs = nowMs
    if (this.isUrgent) this.checkEveryMs = Math.min(this.checkEveryMs + checkMs.step, checkMs.most)
    this.alarm.set(nowMs + (this.isUrgent ? pingMs.urgent : pingMs.usual))
  }

  private onEvent(connection: Connection, event: ConnectionEvent): void {
    const { emit, publisher, site: { url } } = this
    if (event._tag === "ready") return this.adopt(connection)
    if (event._tag === "ended") return this.fail(connection, event.problem)
    if (event._tag === "notice") emit({ _tag: "notice", url, text: event.text })
    // Some relays keep ephemeral events for a while. Those come before the subscription is live, and are stale.
    if (connection !== this.current) return
    switch (event._tag) {
      case "heard":
        this.heard(connection)
        return this.report("connected", publisher.refusal)
      case "frame":
        return emit({ _tag: "frame", url, bytes: event.bytes })
      case "event":
        publisher.verdict(event.id, null)
        return emit({ _tag: "message", bytes: event.bytes })
      case "ok":
        return publisher.verdict(event.id, event.reason)
      case "notice":
        return publisher.notice(event.text)
      case "authenticated":
        return publisher.authenticated()
    }
  }

  private adopt(connection: Connection): void {
    if (!this.attempts.delete(connection)) return
    const before = this.current
    this.current = connection
    before?.close()
    this.publisher.disconnected()
    this.heard(connection)
    if (before !== null) this.report("connecting", null)
    this.report("connected", this.publisher.refusal)
  }

  private heard({ hasFrames }: Connection): void {
    const nowMs = this.site.clock.nowMs()
    this.isPinging = this.isUrgent = this.isSilent = false
    this.pingDueAtMs = nowMs + (hasFrames ? idleMs.busy : idleMs.usual)
    this.alarm.advance(this.pingDueAtMs)
    this.retries.worked(nowMs)
    if (this.attempts.size > 0) this.cancelAttempts()
  }

  private cancelAttempts(): void {
    for (const connection of this.attempts) connection.close()
    this.attempts.clear()
  }

  private fail(connection: Connection, problem: Problem): void {
    const nowMs = this.site.clock.nowMs()
    connection.close()
    this.attempts.delete(connection)
    this.retries.ended(connection.openedAtMs, problem.kind, nowMs)
    if (problem.kind !== null) this.cancelAttempts()
    if (this.current === connection) {
      this.current = null
      this.publisher.disconnected()
      this.alarm.set(this.retries.notBeforeMs)
    }
    if (this.current === null) this.report("failed", problem)
  }
}
