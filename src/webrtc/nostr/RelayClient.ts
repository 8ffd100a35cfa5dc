/**
 * Keeps a connection to one relay. After a change of network, a WebSocket stays open but delivers nothing. A lost
 * packet looks the same at first. So a connection that does not answer stays in use while another is opened, and the
 * first of them to answer is kept.
 */
import { Alarm } from "../Clock.ts"
import type { MeetingCommand, MeetingEvent, RelayStatus } from "../Driver.ts"
import { Connection, type ConnectionEvent, type Site } from "./Connection.ts"
import type { Problem } from "./Messages.ts"
import { Publisher } from "./Publisher.ts"
import { Retries } from "./Retries.ts"

/** An attempt that has taken this long may have started on a network that is gone, so another may run beside it. */
const overlapMs = 1_000
/** How long a relay may be silent before it is pinged: if it carries game traffic or was sent an event, and otherwise. */
const idleMs = { busy: 5_000, usual: 30_000 }
/**
 * How long a ping may go unanswered before a second connection is opened, normally and if the network may have changed,
 * and before the first is given up.
 */
const pingMs = { usual: 2_000, urgent: 500, fail: 10_000 }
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
    if (state === this.status?.state && detail === this.status.detail) return
    this.status = { url: this.site.url, state, detail, ...kind !== null && { refusal: kind } }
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
        return this.heard(connection)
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
    this.isPinging = this.isUrgent = false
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
