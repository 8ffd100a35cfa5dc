/**
 * Chooses the replica that serves a light client, and the ones that it stays linked with. Each client ranks equally fit
 * replicas in its own random order. That spreads the load without any message, and a new replica draws only its share.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { backoffMs } from "../data/Backoff.ts"
import { setBounded } from "../data/BoundedMap.ts"

export interface Candidate {
  readonly id: PeerId
  readonly isLinked: boolean
  readonly hasRules: boolean
  /** Whether it is silent, or about to stop. */
  readonly isFailing: boolean
  /** Null until it has caught up with a host. */
  readonly host: PeerId | null
  /** Whether it is hidden or slow, or reached only through a relay. */
  readonly isWeak: boolean
  /** Whether its own copy of the match is seconds old. */
  readonly isBehind?: boolean
}

export interface Choice {
  readonly server: Candidate | null
  /** The replicas to dial or stay linked with. */
  readonly kept: ReadonlyArray<PeerId>
  /** When to choose again, even if nothing changes. */
  readonly againAtMs: number
}

/** The next replica is dialled as well after this long: by a client that needs one, and for a spare. */
const dialMs = { urgent: 4_000, spare: 15_000 }
/** Clients wait between once and twice this long, so that those of a class do not all dial or move together. */
const spareAfterMs = 2_000
const balanceAfterMs = 4_000
/** An election is over sooner. */
const hostlessMs = 1_500
/** A client does not return to a replica that has failed it for this long, which doubles with each failure. */
const shunnedMs = 30_000
const rememberedMax = 128

interface History {
  readonly rank: number
  /** Since when it has been wanted without a link. */
  dialledAtMs: number | null
  wasLinked: boolean
  /** Null while it has a host. */
  hostlessSinceMs: number | null
  failures: number
  shunnedUntilMs: number
}

/** Lower is better. */
const gradeOf = ({ host, isBehind, isFailing, isWeak }: Candidate): number =>
  isFailing ? 4 : host === null ? 3 : isBehind ? 2 : Number(isWeak)

export class ReplicaChoice {
  /** Set once the client's link has proved narrow. Each move costs a whole view, so it then moves only if it has to. */
  staysPut = false
  private server: PeerId | null = null
  private spareAtMs: number | null = null
  private rival: { readonly key: string; readonly sinceMs: number } | null = null
  private turnsAtMs: ReadonlyMap<PeerId, number> = new Map()
  private againAtMs = Infinity
  /** The replicas as of the last time that the client was served. They may all have died together. */
  private former: ReadonlyArray<Candidate> | null = null
  private readonly histories = new Map<PeerId, History>()
  private readonly jitter: number

  constructor(private readonly random: () => number) {
    this.jitter = 1 + random()
  }

  /** In a crowd, clients start their dials at different times within `spreadMs`. */
  choose(all: ReadonlyArray<Candidate>, nowMs: number, spreadMs: number = 0): Choice {
    this.againAtMs = Infinity
    for (const { host, id } of all) {
      const history = this.histories.get(id)
      if (history !== undefined) history.hostlessSinceMs = host === null ? history.hostlessSinceMs ?? nowMs : null
    }
    const fitting = all.filter(({ hasRules }) => hasRules)
    // A replica with other rules still admits the tab, and tells it about the party.
    const ranked = (fitting.length > 0 ? fitting : [...all])
      .sort((a, b) => gradeOf(a) - gradeOf(b) || this.historyOf(a.id).rank - this.historyOf(b.id).rank)
    const server = this.serverAmong(ranked.filter(({ hasRules, isLinked }) => hasRules && isLinked), nowMs)
    this.server = server?.id ?? null
    const others = ranked.filter((one) => one !== server)
    const kept = new Set(this.toDial(others, server, nowMs, spreadMs))
    if (server !== null && !server.isFailing) this.former = all
    const successor = others.find(({ id }) => this.former?.every((one) => one.id !== id))
    if (successor !== undefined) kept.add(successor.id)
    // A link is given up only once a better one is there.
    const standIn = [...others, ...all].find((one) => one.isLinked && one !== server)
    for (const one of [server, standIn]) if (one != null) kept.add(one.id)
    for (const [id, history] of this.histories) {
      history.wasLinked = kept.has(id) && all.some((one) => one.id === id && one.isLinked)
      if (history.wasLinked || !kept.has(id)) history.dialledAtMs = null
    }
    const due = spreadMs === 0 ? [...kept] : this.inTurn(all.filter(({ id }) => kept.has(id)), nowMs, spreadMs)
    return { server, kept: due, againAtMs: this.againAtMs }
  }

  /** Leaves out the replicas that it is too early to dial. The fewer links a client has, the sooner its turn comes. */
  private inTurn(wanted: ReadonlyArray<Candidate>, nowMs: number, spreadMs: number): ReadonlyArray<PeerId> {
    const links = wanted.filter(({ isFailing, isLinked }) => isLinked && !isFailing).length
    const waitMs = spreadMs * (links / 2 + (this.jitter - 1) * 2 ** links)
    const missing = wanted.filter(({ isLinked }) => !isLinked)
    const turnOf = (id: PeerId, place: number): number =>
      Math.min(this.turnsAtMs.get(id) ?? Infinity, nowMs + waitMs + place * spreadMs)
    this.turnsAtMs = new Map(missing.map(({ id }, place) => [id, turnOf(id, place)]))
    return wanted.map(({ id }) => id).filter((id) => this.hasCome(this.turnsAtMs.get(id) ?? nowMs, nowMs))
  }

  private serverAmong(usable: ReadonlyArray<Candidate>, nowMs: number): Candidate | null {
    const [best = null] = usable
    const current = usable.find(({ id }) => id === this.server)
    const { rival } = this
    this.rival = null
    if (best === null || current === undefined || (current.isFailing && !best.isFailing)) {
      const failed = this.server && this.historyOf(this.server)
      if (failed) {
        failed.shunnedUntilMs = nowMs + backoffMs({ firstMs: shunnedMs, maxMs: 64 * shunnedMs }, failed.failures++)
      }
      return best
    }
    // The other side of a split would undo what the player has seen.
    const isSameMatch = best.host !== null && (current.host ?? best.host) === best.host
    if (best === current || best.isFailing || !isSameMatch) return current
    const mustMove = current.host === null || (current.isBehind === true && best.isBehind !== true)
    if (this.staysPut && !mustMove) return current
    const key = `${best.id} ${current.host}`
    const { sinceMs } = this.rival = rival?.key === key ? rival : { key, sinceMs: nowMs }
    const atMs = mustMove
      ? sinceMs + hostlessMs
      : Math.max(sinceMs + balanceAfterMs * this.jitter, this.historyOf(best.id).shunnedUntilMs)
    return this.hasCome(atMs, nowMs) ? best : current
  }

  /** The best of the other replicas, and the next ones for as long as it cannot be reached. */
  private toDial(
    others: ReadonlyArray<Candidate>,
    server: Candidate | null,
    nowMs: number,
    spreadMs: number
  ): ReadonlyArray<PeerId> {
    const isUrgent = server === null || server.isFailing
    if (!isUrgent) {
      this.spareAtMs ??= nowMs + spareAfterMs * this.jitter
      if (!this.hasCome(this.spareAtMs, nowMs)) return []
    }
    const awaitsSpare = !isUrgent && server.host !== null && others.some((one) => this.isRegainingHost(one, nowMs))
    const wanted: Array<PeerId> = []
    for (const { id, isLinked } of others) {
      const history = this.historyOf(id)
      if (awaitsSpare && !isLinked && history.dialledAtMs === null) continue
      wanted.push(id)
      if (isLinked) break
      history.dialledAtMs ??= history.wasLinked ? -Infinity : nowMs
      if (!this.hasCome(history.dialledAtMs + dialMs[isUrgent ? "urgent" : "spare"] + 2 * spreadMs, nowMs)) break
    }
    return wanted
  }

  /** A replica that has stalled loses its host for a moment. Replacing it as a spare would add to the load. */
  private isRegainingHost({ id, isFailing, isLinked }: Candidate, nowMs: number): boolean {
    const { hostlessSinceMs } = this.historyOf(id)
    return isLinked && !isFailing && hostlessSinceMs !== null && !this.hasCome(hostlessSinceMs + hostlessMs, nowMs)
  }

  private hasCome(atMs: number, nowMs: number): boolean {
    if (atMs > nowMs) this.againAtMs = Math.min(this.againAtMs, atMs)
    return atMs <= nowMs
  }

  private historyOf(id: PeerId): History {
    const history = this.histories.get(id)
      ?? {
        rank: this.random(),
        dialledAtMs: null,
        wasLinked: false,
        hostlessSinceMs: null,
        failures: 0,
        shunnedUntilMs: -Infinity
      }
    setBounded(this.histories, id, history, rememberedMax)
    return history
  }
}
