/**
 * The order in which clients get into a node.
 *
 * A node that starts every join at once finishes none before its client gives up. So only `joinsMax` clients have a turn at a
 * time, and the others wait in order of arrival, players with a seat first. A turn ends when its join is answered. It also
 * ends once the node has had time to spare, because the join then waits for something else, such as a client that stalls.
 *
 * A client that has not been accepted yet cannot hear that it waits. So while a crowd is still connecting, no turn begins.
 */
import { TokenBucket } from "./TokenBucket.ts"

export const joinsMax = 16
/** How often `check` must be called while clients are waiting. */
export const checkEveryMs = 20
/** A check that comes no later than this shows that the node has time to spare. */
const punctualMs = 10
/** A turn ends after this many punctual checks, and on a busy node after `turnMsMax`. */
const spareChecksMax = 10
const turnMsMax = 2_000
/** Arrivals beyond this rate are a crowd, until none has come for `lastsMs`. */
const crowd = { perSecond: 8, atOnce: 8, lastsMs: 500 }
/** The time for which crowds may hold up the queue: at first, and in the long run. */
const pauses = { mostMs: 8_000, msPerSecond: 250 }
/** The number of turns over which the queue's speed is averaged. */
const averagedTurns = 4 * joinsMax

export interface Place {
  /** 1 for the client that is next. */
  readonly place: number
  /** An estimate, from the queue's recent speed. */
  readonly waitMs: number
}

export class JoinQueue<Client> {
  private readonly returning = new Set<Client>()
  private readonly newcomers = new Set<Client>()
  private readonly turns = new Map<Client, { readonly sinceMs: number; spareChecks: number }>()
  /** The mean time between two turns while clients are waiting, and the number of samples in it. */
  private gapMs = checkEveryMs
  private samples = 1
  private movedAtMs = 0
  private checkedAtMs = 0
  private readonly arrivals = new TokenBucket(crowd.perSecond, crowd.atOnce, 0)
  private readonly pauseAllowance = new TokenBucket(pauses.msPerSecond, pauses.mostMs, 0)
  private crowdedUntilMs = -Infinity

  /** `hasBacklog` returns whether connections are waiting to be accepted. */
  constructor(private readonly isAnswered: (client: Client) => boolean, private readonly hasBacklog: () => boolean) {}

  /** Call it for each client that connects. */
  arrived(nowMs: number): void {
    if (!this.arrivals.take(1, nowMs)) this.crowdedUntilMs = nowMs + crowd.lastsMs
  }

  /** The number of waiting clients. */
  get size(): number {
    return this.returning.size + this.newcomers.size
  }

  has(client: Client): boolean {
    return this.returning.has(client) || this.newcomers.has(client)
  }

  /** Gives the client a turn at once, if one is free and nobody is waiting. */
  tryEnter(client: Client, nowMs: number): boolean {
    if (this.size > 0 || this.isCrowdArriving(nowMs)) return false
    if (this.turns.size >= joinsMax) this.endTurns(nowMs)
    if (this.turns.size >= joinsMax) return false
    this.turns.set(client, { sinceMs: nowMs, spareChecks: 0 })
    return true
  }

  /** Puts the client behind the others of its kind. It loses any place or turn that it has. */
  add(client: Client, isReturning: boolean, nowMs: number): Place {
    this.delete(client)
    if (this.size === 0) {
      this.movedAtMs = nowMs
      this.checkedAtMs = nowMs
    }
    const lane = isReturning ? this.returning : this.newcomers
    lane.add(client)
    return this.placeAt(isReturning ? this.returning.size : this.size)
  }

  delete(client: Client): void {
    this.returning.delete(client)
    this.newcomers.delete(client)
    this.turns.delete(client)
  }

  /** Ends the turns that are over, and returns the clients whose turn begins. */
  check(nowMs: number): ReadonlyArray<Client> {
    const passedMs = nowMs - this.checkedAtMs
    const isPunctual = passedMs <= checkEveryMs + punctualMs
    this.checkedAtMs = nowMs
    if (isPunctual) { for (const turn of this.turns.values()) turn.spareChecks++ }
    this.endTurns(nowMs)
    if (this.isCrowdArriving(nowMs) && this.pauseAllowance.take(passedMs, nowMs)) {
      this.movedAtMs += passedMs
      return []
    }
    const admitted: Array<Client> = []
    for (const client of this.waiting()) {
      if (this.turns.size >= joinsMax) break
      this.delete(client)
      this.turns.set(client, { sinceMs: nowMs, spareChecks: 0 })
      admitted.push(client)
      this.samples = Math.min(averagedTurns, this.samples + 1)
      this.gapMs += (nowMs - this.movedAtMs - this.gapMs) / this.samples
      this.movedAtMs = nowMs
    }
    return admitted
  }

  /** The waiting clients, in order. */
  places(): ReadonlyArray<readonly [Client, Place]> {
    return Array.from(this.waiting(), (client, at) => [client, this.placeAt(at + 1)])
  }

  private isCrowdArriving(nowMs: number): boolean {
    return nowMs < this.crowdedUntilMs && this.hasBacklog()
  }

  private *waiting(): Iterable<Client> {
    yield* this.returning
    yield* this.newcomers
  }

  private placeAt(place: number): Place {
    return { place, waitMs: Math.ceil(place * this.gapMs) }
  }

  private endTurns(nowMs: number): void {
    for (const [client, { sinceMs, spareChecks }] of this.turns) {
      const isOver = spareChecks >= spareChecksMax || nowMs - sinceMs >= turnMsMax || this.isAnswered(client)
      if (isOver) this.turns.delete(client)
    }
  }
}
