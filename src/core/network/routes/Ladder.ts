/**
 * Chooses the path on which a node sends to one peer: the best one whose pings are answered. Times are monotonic, in
 * milliseconds.
 *
 * Declaring a path dead takes longer than a peer waits for a heartbeat. So as soon as the chosen path falls quiet,
 * everything is also sent on another, and the receiver drops the copies.
 */
import type { Route } from "../../../protocol/Routes.ts"
import { backoffMs } from "../../data/Backoff.ts"
import { Patience } from "./Patience.ts"

const ranks: { readonly [route in Route]: number } = { direct: 0, player: 1, turn: 2, meet: 3 }

/** A path is quiet after two missed heartbeats, plus half its round trip, since peers wait longer on long paths. */
const quietMs = 125
const wakeMs = 25
/** The intervals between pings: normally, on a chosen path that is in doubt, and while looking for another. */
const pingMs = { usual: 1_000, doubt: 100, search: 250 }
/** A direct path without frequent heartbeats is pinged only this often, or once a message has gone unanswered. */
const sparseMs = { every: 10_000, unanswered: 1_100 }
/** This many messages without a pause are a stream. */
const streamLength = 10
/** A search slows down to the usual interval after this long. */
const searchMs = 10_000
/** A path is down when pings go unanswered for two round trips plus this; or plus `oneWayMs` if it still delivers. */
const patienceMs = 400
const oneWayMs = 2_000
/** The number of paths through other players that are kept ready, and that are tried at a time. */
const players = { ready: 2, tried: 3 }
/** The following side moves to the path that its peer uses, once its own has carried nothing for this long. */
const followMs = 500
/** An equally ranked path replaces the chosen one if its round trip is shorter by this factor and this margin. */
const closer = { factor: 0.75, marginMs: 10 }
/**
 * A player's connections carry several sessions, and packet loss limits their rate. So a path through a player becomes
 * the last choice if it fails, or if its round trip rises this far above its shortest. The time doubles on each repeat.
 */
const congestedMs = 150
const avoidance = { firstMs: 20_000, maxMs: 600_000 }
/** That rate also falls with the round trip. So a longer path through a player is not used if a server's is shorter. */
const playerMsMax = 150

export class Path {
  isUp = false
  /** The smoothed round trip; null until a ping is answered. */
  rttMs: number | null = null
  shortestMs = Infinity
  /** Until when this side and the peer avoid the path, and for how long this side will the next time. */
  readonly avoided = { until: -Infinity, untilThere: -Infinity, times: 0 }
  /** When any packet last arrived, and when one that is not a ping or its answer did. */
  heardAt = -Infinity
  carriedAt = -Infinity
  pingedAt = -Infinity
  /** When the oldest unanswered ping was sent. */
  waitingSince: number | null = null
  /** A late answer counts only if its ping was sent after this time. Null while the answers are punctual. */
  private lateAt: number | null = null
  /** Stands in for the round trip until that is measured. */
  private assumedMs = patienceMs

  constructor(public route: Route) {}

  /** Allows for a slow peer until the first answer. A negotiation takes at least two round trips. */
  expect(negotiatedMs: number): void {
    this.assumedMs = Math.max(patienceMs, negotiatedMs / 2)
    this.lateAt = -Infinity
  }

  /** Records the answer to the ping that was sent at `sentAt`. */
  answered(sentAt: number, now: number): void {
    const sample = now - sentAt
    // A late answer was held up by an outage, or is a replay. If later pings fare no better, the path is that slow.
    if (sample < 0 || (sample > oneWayMs && sentAt <= (this.lateAt ??= now))) return
    this.lateAt = sample > oneWayMs ? sentAt : null
    this.rttMs = this.rttMs === null || !this.isUp ? sample : this.rttMs + (sample - this.rttMs) / 4
    this.shortestMs = Math.min(this.shortestMs, sample)
    this.isUp = true
    this.waitingSince = null
  }

  /** Whether the path is only better than none. */
  get isSlow(): boolean {
    return (this.rttMs ?? 0) > oneWayMs
  }

  rank(now: number): number {
    if (this.isSlow) return ranks.meet + 2
    return now < Math.max(this.avoided.until, this.avoided.untilThere) ? ranks.meet + 1 : ranks[this.route]
  }

  avoidIfCongested(now: number): void {
    const { avoided, isUp, route, rttMs, shortestMs } = this
    if (route !== "player" || now < avoided.until || (isUp && (rttMs ?? 0) - shortestMs < congestedMs)) return
    avoided.until = now + backoffMs(avoidance, avoided.times++)
  }

  /** Whether an answer is later than two round trips plus `marginMs`. */
  isOverdue(marginMs: number, now: number): boolean {
    return this.waitingSince !== null && now - this.waitingSince > 2 * (this.rttMs ?? this.assumedMs) + marginMs
  }
}

export class Ladder<P extends Path> {
  readonly paths = new Set<P>()
  /** Null while no path is up. */
  chosen: P | null = null
  /** When a path was last chosen or kept. */
  connectedAt: number
  /** When the chosen path was last in doubt or missing, after the first one came up. */
  troubledAt = -Infinity
  private heartbeatAt = -Infinity
  /** When the current run of frequent heartbeats began. */
  private frequentAt = -Infinity
  /** When the first message was sent since the chosen path last delivered, and how many packets it has delivered in a row. */
  private unansweredSince = Infinity
  private streak = 0
  /** When the chosen path was last found quiet. */
  quietAt = -Infinity
  /** The last round trip on any path, even a late one. */
  latestMs: number | null = null
  readonly patience: Patience

  /** Among equally good paths one side decides and the other `follows`, so that both use the same. */
  constructor(private readonly follows: boolean, readonly beganAt: number, leastSlackMs = 0) {
    this.patience = new Patience(leastSlackMs)
    this.connectedAt = beganAt
  }

  /** The minimum interval between pings on a path. A peer that is slow to answer gets slower with each extra ping. */
  paceMs(now: number): number {
    const answerMs = this.latestMs ?? (now - this.beganAt) / 2
    return Math.max(Math.min(answerMs / 2, pingMs.usual), this.patience.slackMs(now) / 2)
  }

  /** Whether the peer is reached directly and heard, so that no other path is needed. */
  isSettled(now: number): boolean {
    return this.chosen?.route === "direct" && !this.chosen.isSlow && !this.isInDoubt(now)
  }

  /** Whether nothing is awaited, so that the next review is not urgent. */
  isCalm(now: number): boolean {
    if (this.isInDoubt(now) || this.chosen!.pingedAt === -Infinity) return false
    for (const { isUp, waitingSince } of this.paths) if (isUp && waitingSince !== null) return false
    return true
  }

  heard(path: P, now: number): void {
    if (path === this.chosen) {
      this.streak = now - path.heardAt < quietMs ? this.streak + 1 : 0
      this.unansweredSince = Infinity
    } else if (this.chosen !== null && now - this.chosen.pingedAt >= pingMs.usual) {
      // The peer may have lost the chosen path.
      this.chosen.pingedAt = -Infinity
    }
    path.heardAt = now
  }

  /** Call before sending a message. If the peer's stream has stopped, the next review pings. */
  sending(now: number): void {
    this.unansweredSince = Math.min(this.unansweredSince, now)
    if (this.chosen === null || this.streak < streamLength || now - this.chosen.heardAt <= quietMs) return
    this.streak = 0
    if (now - this.chosen.pingedAt >= pingMs.usual) this.chosen.pingedAt = -Infinity
  }

  /** Call before sending a heartbeat. Frequent heartbeats are mutual, so silence then means trouble. */
  heartbeat(now: number): void {
    const isFrequent = now - this.heartbeatAt < quietMs
    this.heartbeatAt = now
    if (!isFrequent) this.frequentAt = now
    const { heardAt = now, rttMs } = this.chosen ?? {}
    // After a pause, the peer speeds up only once it has heard this node do so.
    const isAnswerDue = now - this.frequentAt > (rttMs ?? 0) + wakeMs
    if (isFrequent && isAnswerDue && now - heardAt > this.quietMs(now) + (rttMs ?? 0) / 2) this.quietAt = now
  }

  /** The paths on which to send now. */
  targets(now: number): ReadonlyArray<P> {
    if (!this.isInDoubt(now)) return [this.chosen!]
    const others = Array.from(this.paths).filter((path) => path !== this.chosen)
    // Copies through another player would add to the congestion that may be the cause.
    const costOf = ({ route }: P): number => route === "player" ? ranks.meet + 1 : ranks[route]
    const [spare] = others.filter((path) => path.isUp && !path.isOverdue(this.quietMs(now), now))
      .sort((a, b) => costOf(a) - costOf(b))
    const copies = spare === undefined ? others.filter(({ route }) => route !== "player") : [spare]
    return this.chosen === null ? copies : [this.chosen, ...copies]
  }

  /** Takes overdue paths down, and chooses among the rest. */
  choose(now: number): void {
    const before = this.chosen
    const slackMs = this.patience.slackMs(now)
    for (const path of this.paths) {
      const marginMs = now - path.heardAt < patienceMs + slackMs ? oneWayMs : patienceMs
      if (path.isOverdue(marginMs + 2 * slackMs, now)) path.isUp = false
    }
    before?.avoidIfCongested(now)
    this.avoidFarPlayers(now)
    let best: P | null = null
    for (const path of this.paths) if (path.isUp && (best === null || this.isBetter(path, best, now))) best = path
    if (before !== null && (!before.isUp || !this.paths.has(before) || before.isOverdue(this.quietMs(now), now))) {
      this.troubledAt = now
    }
    if (best !== null) this.connectedAt = now
    else if (this.troubledAt > -Infinity) this.troubledAt = now
    this.chosen = best
  }

  /** Returns the paths to ping now, and records the pings. */
  pings(now: number): ReadonlyArray<P> {
    const isInDoubt = this.isInDoubt(now)
    const isSettled = this.isSettled(now)
    const doubtMs = Math.max(pingMs.doubt, this.paceMs(now))
    const soonMs = Math.max(pingMs.search, doubtMs)
    const everyMs = isInDoubt && now - this.connectedAt < searchMs ? soonMs : Math.max(soonMs, pingMs.usual)
    const isBeating = this.heartbeatAt > this.frequentAt && now - this.heartbeatAt < quietMs
    const isSparse = isSettled && !isBeating && now - this.unansweredSince < sparseMs.unanswered
    const chosenMs = isSparse ? sparseMs.every : pingMs.usual
    const all = Array.from(this.paths)
    const isUntried = ({ heardAt, isUp, route }: P): boolean =>
      route === "player" && !isUp && now - heardAt > pingMs.usual
    const due = all.filter((path) => {
      if (path === this.chosen) {
        return now - path.pingedAt >= (isInDoubt || path.isOverdue(0, now) ? doubtMs : chosenMs)
      }
      // A direct pair must cost other players and the meeting server nothing.
      if (isSettled && (path.route === "player" || path.route === "meet")) {
        path.waitingSince = null
        path.isUp = false
        return false
      }
      return !isUntried(path) && now - path.pingedAt >= (path.isOverdue(0, now) && path.isUp ? soonMs : everyMs)
    })
    const untried = all.filter(isUntried).sort((a, b) => a.pingedAt < b.pingedAt ? -1 : 1)
    const ready = all.filter(({ isUp, route }) => isUp && route === "player").length
    if (!isSettled && ready < players.ready && untried.every(({ pingedAt }) => now - pingedAt >= everyMs)) {
      due.push(...untried.slice(0, players.tried))
    }
    for (const path of due) {
      path.pingedAt = now
      path.waitingSince ??= now
    }
    return due
  }

  private avoidFarPlayers(now: number): void {
    const working = Array.from(this.paths).filter(({ isUp }) => isUp)
    const serverMs = Math.min(...working.filter(({ route }) => route !== "player").map((path) => path.shortestMs))
    for (const { avoided, route, shortestMs } of working) {
      if (route !== "player" || shortestMs <= Math.max(playerMsMax, serverMs)) continue
      avoided.until = Math.max(avoided.until, now + pingMs.usual)
    }
  }

  private quietMs(now: number): number {
    return quietMs + this.patience.slackMs(now)
  }

  private isInDoubt(now: number): boolean {
    const { chosen } = this
    return chosen === null || this.quietAt > chosen.heardAt || chosen.isOverdue(this.quietMs(now), now)
  }

  private isBetter(path: P, other: P, now: number): boolean {
    if (path.rank(now) !== other.rank(now)) return path.rank(now) < other.rank(now)
    if (this.follows && Math.abs(path.carriedAt - other.carriedAt) > followMs) return path.carriedAt > other.carriedAt
    if (path.isOverdue(this.quietMs(now), now) !== other.isOverdue(this.quietMs(now), now)) {
      return other.isOverdue(this.quietMs(now), now)
    }
    const lengthOf = (one: P): number => {
      const rttMs = one.rttMs ?? Infinity
      return one !== this.chosen ? rttMs : this.follows ? -Infinity : closer.factor * rttMs - closer.marginMs
    }
    return lengthOf(path) < lengthOf(other)
  }
}
