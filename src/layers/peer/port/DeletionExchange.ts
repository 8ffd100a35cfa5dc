/**
 * Keeps each peer's deletions equal to its host's. The host ignores a peer's answer to the sync until they are, so no
 * deleted match is fetched from a node that was down, or continued by it. A majority that has stored a deletion therefore
 * passes it on to every later host.
 */
import { Effect } from "effect"
import { type Deletion, perBucketMax } from "../../../protocol/Deletion.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { failed } from "../../../protocol/PortMessage.ts"
import type { SyncAnswer } from "../../../protocol/Replication.ts"
import type { Hosting } from "../ticking/Hosting.ts"
import type { LocalDeletion } from "./LocalDeletion.ts"
import { isMajority, noMajority, type Parts, until } from "./Parts.ts"

const retryAfterMs = 500
/** A caller that turns to another server next should not find the room there, so all get this long to drop it. */
const allAwaitedMs = 1_000

/** A host's exchange with one peer, for as long as the reign and the link last. */
interface Exchange {
  readonly hosting: Hosting
  readonly peer: PeerId
  readonly unsent: Array<Deletion>
  /** The latest round whose deletions the peer has stored. */
  storedRound: number
  isAdmitted: boolean
  isRunning: boolean
}

export class DeletionExchange {
  private readonly exchanges = new Map<PeerId, Exchange>()
  private round = 0

  constructor(private readonly parts: Parts, private readonly localDeletion: LocalDeletion) {}

  /** The peers that take part in a backend's calls. Tabs do not. */
  peers(hosting: Hosting): ReadonlyArray<PeerId> {
    return this.all(hosting).map(({ peer }) => peer)
  }

  admits(hosting: Hosting, peer: PeerId, { deletions }: typeof SyncAnswer.Type): boolean {
    if (deletions === undefined) return true
    if (this.exchanges.get(peer)?.hosting !== hosting) {
      const isAdmitted = deletions === this.parts.deletions.set.digest
      const exchange: Exchange = { hosting, peer, unsent: [], storedRound: -1, isAdmitted, isRunning: false }
      this.exchanges.set(peer, exchange)
      if (!isAdmitted) this.start(exchange)
    }
    return this.exchanges.get(peer)!.isAdmitted
  }

  gone(peer: PeerId): void {
    this.exchanges.delete(peer)
  }

  /** Call it with the lock held. Applies the deletions, and sends them to all peers. Returns the round for `untilStored`. */
  publish(hosting: Hosting, deletions: ReadonlyArray<Deletion>): number {
    const news = this.localDeletion.apply(deletions)
    this.round++
    for (const exchange of this.all(hosting)) {
      // The comparison of hashes finds the rest.
      exchange.unsent.push(...news.slice(0, perBucketMax - exchange.unsent.length))
      this.start(exchange)
    }
    return this.round
  }

  /** Waits until the deletions up to this round survive every failure that an event would. */
  untilStored(hosting: Hosting, round: number) {
    const { context } = this.parts
    const allUntilMs = context.nowMs() + allAwaitedMs
    const isStored = (): boolean => {
      const all = this.all(hosting)
      const holders = all.filter(({ storedRound }) => storedRound >= round).map(({ peer }) => peer)
      const isEnough = holders.length === all.length || (holders.length > 0 && context.nowMs() >= allUntilMs)
      return isEnough && isMajority(hosting, holders)
    }
    const late = failed("unavailable", "Too few servers have stored the deletion.")
    return Effect.zipRight(this.localDeletion.save, until(this.parts, hosting, Effect.sync(isStored), late))
  }

  /** With a quorum, checks that no other host has been elected, which could have acknowledged changes of its own. */
  confirm(hosting: Hosting) {
    return Effect.suspend(() => {
      const { calls, run } = this.parts
      const peers = this.peers(hosting)
      // Tabs cannot answer, so they count for as long as they follow.
      const confirmed = [...hosting.followers.peers].filter((peer) => !peers.includes(peer))
      for (const peer of isMajority(hosting, confirmed) ? [] : peers) {
        run(Effect.option(Effect.map(calls.call(peer, hosting.reign, { _tag: "confirm" }), () => confirmed.push(peer))))
      }
      return until(this.parts, hosting, Effect.sync(() => isMajority(hosting, confirmed)), noMajority, 2 * allAwaitedMs)
    })
  }

  private all(hosting: Hosting): ReadonlyArray<Exchange> {
    return [...this.exchanges.values()].filter((one) => one.hosting === hosting)
  }

  private start(exchange: Exchange): void {
    if (exchange.isRunning) return
    exchange.isRunning = true
    const { context, run } = this.parts
    const isCurrent = (): boolean =>
      context.hosting === exchange.hosting && this.exchanges.get(exchange.peer) === exchange
    run(Effect.gen(this, function*() {
      while (isCurrent() && exchange.storedRound < this.round) {
        const { round } = this
        if (yield* Effect.orElseSucceed(this.compare(exchange), () => false)) exchange.storedRound = round
        else yield* Effect.sleep(retryAfterMs)
      }
      exchange.isRunning = false
    }))
  }

  /** Returns whether the peer has stored everything. */
  private compare(exchange: Exchange) {
    return Effect.gen(this, function*() {
      const { alone, calls, deletions: { set }, syncing } = this.parts
      const { hosting, peer, unsent } = exchange
      const hashes = [...set.hashes]
      let reply = yield* calls.call(peer, hosting.reign, { _tag: "deletions", deletions: unsent.splice(0) })
      for (const [bucket, hash] of reply.hashes.entries()) {
        if (hash === hashes[bucket]) continue
        reply = yield* calls.call(peer, hosting.reign, { _tag: "deletions", deletions: set.buckets[bucket]!, bucket })
        const { deletions } = reply
        if (reply.hashes[bucket] === set.hashes[bucket]) continue
        yield* alone(Effect.sync(() => this.publish(hosting, deletions)))
        yield* Effect.option(this.localDeletion.save)
      }
      if (!exchange.isAdmitted) {
        exchange.isAdmitted = true
        yield* alone(syncing.peerThere(peer))
      }
      return reply.isStored
    })
  }
}
