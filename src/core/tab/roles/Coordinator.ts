/**
 * Decides which tabs become replicas and which stop being one. A successor is promoted first, and a replica is demoted
 * only while enough others hold the match. Starting an engine is expensive, so every wait doubles while changes pile
 * up: an overloaded party must not make its load worse. Times are in milliseconds.
 */
import type { Card, Plan } from "../../../protocol/Card.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { drawbacks, isEligible, penaltyOf } from "./Fitness.ts"

export interface Situation {
  readonly host: PeerId
  /** The tabs that have the rules in force, including the coordinator. */
  readonly cards: ReadonlyArray<Card>
  readonly wanted: number
  /** The nodes whose heartbeats arrive, and those of them that could take over now. Both include the host. */
  readonly heard: ReadonlySet<PeerId>
  readonly inStep: ReadonlySet<PeerId>
  /** How long each linked node has been silent, which may have begun under an earlier coordinator. */
  readonly silentMs?: ReadonlyMap<PeerId, number>
  readonly overloaded: ReadonlyArray<PeerId>
}

export interface Decision extends Plan {
  /** Set if the host is surplus itself. Its successor will demote it. */
  readonly handOverTo: PeerId | null
}

/** How long a tab may take to answer, to start and catch up, and how long a drawback must last to count. */
const patienceMs = { silent: 3_000, syncing: 10_000, drawback: 5_000 }
/** One doubling is forgiven after this long in which all replicas were ready and none was replaced. */
const calmMs = 30_000
const doublingsMax = 3
/** If this many engines are running without catching up, another would do no better. */
const stuckMax = 4
/** A longer pause between two steps is the coordinator's own, and counts against nobody. */
const stepMsMax = 1_000

/** A tab that runs an engine, or has been asked to. */
interface Engine {
  card: Card
  state: "ready" | "silent" | "syncing"
  stateSinceMs: number
  /** It has not been ready in time, and its place counts as vacant. */
  isOverdue: boolean
  isDemoted: boolean
  overloadedSinceMs: number | null
  /** When a fitter light client will be promoted in its place. */
  replacedAtMs: number | null
}

const idsOf = (engines: ReadonlyArray<Engine>): ReadonlyArray<PeerId> => engines.map(({ card }) => card.id).sort()

const isOnly = (id: PeerId, ids: ReadonlyArray<PeerId>): boolean => ids.length === 1 && ids[0] === id

export class Coordinator {
  /** In order of seniority. */
  private readonly engines = new Map<PeerId, Engine>()
  /** Tabs that have failed to start or to keep up. */
  private readonly unreliable = new Set<PeerId>()
  private doublings = 0
  private doubledAtMs = -Infinity
  private calmSinceMs = 0
  private nowMs = 0
  private steppedAtMs: number | null = null

  /** `slackMs` lengthens every wait, for a site with raised timeouts. */
  constructor(private readonly slackMs: number = 0) {}

  /** Call it after every change, and at least once a second. */
  step(situation: Situation, clockMs: number): Decision {
    this.nowMs += Math.min(stepMsMax, clockMs - (this.steppedAtMs ?? clockMs))
    this.steppedAtMs = clockMs
    this.track(situation)
    this.judge(situation)
    this.calmDown()
    this.promote(situation)
    const handOverTo = this.demote(situation)
    const all = [...this.engines.values()]
    return {
      promoted: idsOf(all.filter(({ card }) => card.role === "light")),
      demoted: idsOf(all.filter(({ isDemoted }) => isDemoted)),
      handOverTo
    }
  }

  private track({ cards, silentMs }: Situation): void {
    const present = new Map(cards.map((card) => [card.id, card]))
    for (const id of this.unreliable) if (!present.has(id)) this.unreliable.delete(id)
    for (const [id, engine] of this.engines) {
      const card = present.get(id)
      const isOut = card?.role === "light" && (engine.card.role !== "light" || card.lacksEngine || card.isLeaving)
      if (card?.incarnation !== engine.card.incarnation || isOut) this.engines.delete(id)
      else engine.card = card
    }
    for (const card of cards) {
      if (card.lacksEngine) this.unreliable.add(card.id)
      if (card.role !== "light" && !this.engines.has(card.id)) this.enlist(card, silentMs?.get(card.id))
    }
  }

  private judge({ heard, inStep, overloaded }: Situation): void {
    const { engines, nowMs } = this
    const behind = idsOf([...engines.values()].filter(({ card }) => card.isBehind))
    for (const [id, engine] of engines) {
      const { holdsMatch, role } = engine.card
      const isSilent = role === "light" || (holdsMatch === true && !heard.has(id))
      const state = isSilent ? "silent" : inStep.has(id) ? "ready" : "syncing"
      if (state !== engine.state) Object.assign(engine, { state, stateSinceMs: nowMs })
      if (state === "ready" && engine.isOverdue) {
        engine.isOverdue = false
        // It loses its seniority, so that its successor stays.
        engines.delete(id)
        engines.set(id, engine)
      } else if (state !== "ready" && !engine.isOverdue && nowMs - engine.stateSinceMs >= this.patienceMs(state)) {
        engine.isOverdue = true
        this.backOff()
        if (state === "syncing" || role === "light") this.unreliable.add(id)
      }
      // If several are overloaded or behind, the game, their machine or the host is the cause. Another tab would do no better.
      const isOddOneOut = heard.size > 1 && isOnly(id, overloaded.length > 0 ? overloaded : behind)
      engine.overloadedSinceMs = isOddOneOut ? engine.overloadedSinceMs ?? nowMs : null
      if (nowMs - (engine.overloadedSinceMs ?? nowMs) >= this.patienceMs("drawback")) this.unreliable.add(id)
    }
  }

  private promote({ cards, host, wanted }: Situation): void {
    const keepers = this.ranked(host).filter(({ isDemoted, isOverdue }) => !isDemoted && !isOverdue).slice(0, wanted)
    const stuck = [...this.engines.values()].filter(({ isOverdue, state }) => isOverdue && state === "syncing")
    if (stuck.length >= stuckMax) return
    const replicas = keepers.map(({ card }) => card)
    const candidates = cards.filter(({ id }) => !this.engines.has(id))
      .sort((a, b) => this.penalty(a) - this.penalty(b) || (a.id < b.id ? -1 : 1))
    const best = (): Card | undefined =>
      candidates.find((card) => !replicas.includes(card) && isEligible(card, replicas))
    for (let next = best(); next !== undefined && replicas.length < wanted; next = best()) {
      this.enlist(next)
      replicas.push(next)
    }
    for (const engine of keepers.reverse()) {
      const next = best()
      const penalty = this.penalty(engine.card)
      if (next === undefined || this.penalty(next) >= penalty) {
        engine.replacedAtMs = null
        continue
      }
      replicas.push(next)
      engine.replacedAtMs ??= this.nowMs + this.patienceMs("drawback")
      const isUrgent = penalty >= drawbacks.suspending && this.penalty(next) < drawbacks.suspending
      if (!isUrgent && !engine.card.isLeaving && this.nowMs < engine.replacedAtMs) continue
      engine.replacedAtMs = null
      this.enlist(next)
      if (!isUrgent) this.backOff()
    }
  }

  /** Returns the host's successor, if it needs one. */
  private demote({ heard, host, wanted }: Situation): PeerId | null {
    const ranked = this.ranked(host)
    const keepers = ranked.filter(({ state }) => state === "ready").slice(0, wanted)
    const isFull = keepers.length === wanted
    for (const engine of ranked) {
      const { card, isDemoted, isOverdue, state } = engine
      if (isFull && isOverdue && card.role === "light") this.engines.delete(card.id)
      // A replica that has not synced with this host may hold play that nobody else has.
      const hasSynced = heard.has(card.id) && card.holdsMatch === true && card.host === host
      const isDispensable = state === "ready" || ((isOverdue || isDemoted) && hasSynced)
      engine.isDemoted = isFull && isDispensable && !keepers.includes(engine) && card.id !== host
    }
    const own = this.engines.get(host)
    return isFull && own?.state === "ready" && !keepers.includes(own) ? keepers[0]!.card.id : null
  }

  /** The best first. Among equals the host stays, and then the senior ones. */
  private ranked(host: PeerId): ReadonlyArray<Engine> {
    return [...this.engines.values()].sort((a, b) =>
      Number(a.isDemoted) - Number(b.isDemoted) || this.penalty(a.card) - this.penalty(b.card)
      || Number(b.card.id === host) - Number(a.card.id === host)
    )
  }

  private patienceMs(awaited: keyof typeof patienceMs): number {
    return (patienceMs[awaited] + this.slackMs) * 2 ** this.doublings
  }

  private penalty(card: Card): number {
    return penaltyOf(card) + (this.unreliable.has(card.id) ? drawbacks.unreliable : 0)
  }

  private enlist(card: Card, silentMs = 0): void {
    const flags = { isOverdue: false, isDemoted: false, overloadedSinceMs: null, replacedAtMs: null }
    this.engines.set(card.id, { card, state: "silent", stateSinceMs: this.nowMs - silentMs, ...flags })
  }

  /** The changes of one step count as one. */
  private backOff(): void {
    if (this.doubledAtMs < this.nowMs) this.doublings = Math.min(doublingsMax, this.doublings + 1)
    this.doubledAtMs = this.calmSinceMs = this.nowMs
  }

  private calmDown(): void {
    const isCalm = [...this.engines.values()].every(({ isOverdue, state }) => isOverdue || state === "ready")
    if (isCalm && this.nowMs - this.calmSinceMs < calmMs) return
    if (isCalm) this.doublings = Math.max(0, this.doublings - 1)
    this.calmSinceMs = this.nowMs
  }
}
