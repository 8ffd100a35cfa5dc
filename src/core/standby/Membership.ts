/**
 * Decides whether this runner may host rooms, and which membership commands it submits. Times are monotonic
 * milliseconds.
 *
 * A failed runner leaves in one of two ways. It is *removed* at once if most others miss it and all its shards have a
 * standby, which fences it off. Otherwise it is *challenged* in the storage and *expelled* if it does not answer within
 * its lease (Gray and Cheriton, 1989). A lease is renewed by reading the storage or, during a database outage, by
 * echoes from all other members.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Applicant, Command, Member, Registry } from "../../protocol/Registry.ts"
import type { Pulse } from "../../protocol/Shards.ts"
import { empty, isCovered } from "./Registry.ts"

export const leaseMs = 1_200
/** The allowed ratio between the speeds of two machines' clocks. */
const drift = 1.1

export type Health = ReadonlyMap<PeerId, "up" | "suspect">

export class Membership {
  me: Member | undefined
  wantsToDrain = false
  private registry = empty
  private others: ReadonlyArray<Member> = []
  private readAtMs = -Infinity
  /** Each member's latest heartbeat, by member number. */
  private readonly pulses = new Map<number, Pulse>()
  /** When this runner first saw each open challenge. */
  private challenges = new Map<number, number>()

  /** `outageMs` is how long echoes can renew the lease in place of the storage. */
  constructor(private readonly self: Applicant, private readonly outageMs: number, private readonly health: Health) {}

  /** Adopts the latest registry, from any source. */
  learn(registry: Registry, nowMs: number): void {
    const { members } = this.registry = registry
    const me = members.find(({ process }) => process === this.self.process)
    if (me?.number !== this.me?.number) this.readAtMs = -Infinity
    this.me = me
    this.others = members.filter(({ peerId }) => peerId !== this.self.peerId)
    this.challenges = new Map(members.map(({ challenged }) => [challenged, this.challenges.get(challenged) ?? nowMs]))
    for (const by of this.pulses.keys()) if (!members.some(({ number }) => number === by)) this.pulses.delete(by)
  }

  /**
   * Renews the lease with a registry read directly from the storage by a request sent at `askedMs`. Call it after
   * `learn`.
   */
  read({ members }: Registry, askedMs: number): void {
    const isUnchallenged = members.some(({ challenged, number }) => number === this.me?.number && challenged === 0)
    if (isUnchallenged) this.readAtMs = Math.max(this.readAtMs, askedMs)
  }

  hasLease(nowMs: number): boolean {
    if (nowMs - this.readAtMs < leaseMs) return true
    return nowMs - this.readAtMs < this.outageMs &&
      this.others.every((other) => nowMs - this.echoedAtMs(other) < leaseMs)
  }

  heard(from: PeerId, pulse: Pulse): void {
    if (this.others.some(({ number, peerId }) => number === pulse.by && peerId === from)) {
      this.pulses.set(pulse.by, pulse)
    }
  }

  /** The number of gateways that a member last reported. */
  gatewaysOf(number: number): number {
    return this.pulses.get(number)?.gateways ?? 0
  }

  pulsesAt(atMs: number, gateways: number): ReadonlyArray<readonly [PeerId, Pulse]> {
    const { me } = this
    const suspects = this.missing().map(({ number }) => number)
    return me === undefined ? [] : this.others.map(({ challenged, number, peerId }) => {
      const last = challenged === 0 ? this.pulses.get(number) : undefined
      return [peerId, {
        _tag: "pulse",
        by: me.number,
        atMs,
        echo: last ? [last.by, last.atMs] : null,
        suspects,
        gateways
      }]
    })
  }

  /** The command to commit now, if any. */
  next(nowMs: number, wallMs: number): Command | null {
    const { me, others, registry, self } = this
    if (me !== undefined && me.challenged !== 0) return { _tag: "say", by: me.number, what: "alive" }
    const missing = this.missing()
    const [against] = missing.flatMap((member) => this.against(member, nowMs) ?? [])
    if (against !== undefined) return against
    if (me === undefined) {
      return missing.length > 0 || this.wantsToDrain
        ? null
        : { _tag: "join", applicant: self, joined: registry.joined, atMs: wallMs }
    }
    if (this.wantsToDrain && !me.isDraining) return { _tag: "say", by: me.number, what: "draining" }
    return !me.isKnown && others.every((other) => this.echoedAtMs(other) > -Infinity)
      ? { _tag: "say", by: me.number, what: "known" }
      : null
  }

  private missing(): ReadonlyArray<Member> {
    return this.others.filter(({ peerId }) => this.health.get(peerId) !== "up")
  }

  private echoedAtMs({ number }: Member): number {
    const echo = this.pulses.get(number)?.echo
    return echo != null && echo[0] === this.me?.number ? echo[1] : -Infinity
  }

  private against(member: Member, nowMs: number): Command | null {
    const { health, me, others, registry } = this
    const { challenged, number: whom } = member
    const agreeing = others.filter(({ number, peerId }) =>
      health.get(peerId) === "up" && this.pulses.get(number)?.suspects.includes(whom)
    )
    if (me !== undefined && 2 * (1 + agreeing.length) > others.length && isCovered(registry, member)) {
      return { _tag: "remove", by: me.number, whom, cause: health.has(member.peerId) ? "silence" : "crash" }
    }
    if (challenged === 0) return { _tag: "challenge", whom }
    // Other runners can keep their leases through echoes alone. That stops only if they know of this runner and miss
    // its echo; otherwise wait out the whole outage allowance.
    const isMissed = registry.members.some(({ isKnown, peerId }) => isKnown && peerId === this.self.peerId)
    const waitMs = drift * Math.max(leaseMs, isMissed ? 0 : this.outageMs)
    return nowMs - this.challenges.get(challenged)! >= waitMs ? { _tag: "expel", whom, challenged } : null
  }
}
