/**
 * Decides whether this runner may host rooms, and which membership commands it submits. Times are monotonic
 * milliseconds.
 *
 * A failed runner leaves in one of two ways. It is *removed* at once if most others miss it and all its shards have a
 * standby, which fences it off. Otherwise it is *challenged* in the storage and *expelled* if it does not answer within
 * its lease (Gray and Cheriton, 1989). A lease is renewed by reading the storage or, during a database outage, by
 * echoes from all other members. A runner that has never held a room has no use for echoes, and does without. So does
 * one whose successor is waiting (see `Handover`), which can then take over soon after it is killed.
 *
 * Cuts that leave no route need three more rules. A member that answers a challenge but stays unreachable is challenged
 * again only after a pause. A member that alone has lost the storage says so, and is challenged. And a member that has
 * lost its gateways *resigns* if it keeps being challenged, because the runners that cannot reach it may have players.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Applicant, Command, Lock, Member, Registry } from "../../protocol/Registry.ts"
import type { Pulse } from "../../protocol/Shards.ts"
import { empty, isCovered, keepsTwoCopies } from "./Registry.ts"

/** A runner that can reach the members has linked to one of them by now. */
const announceAfterMs = 2_000
/** By now, each member has seen the announcement or has lost its lease. */
const readyAfterMs = 5_000
/** The time to link to another new runner, which has joined first. */
const linkWithinMs = 5_000
export const handoverWithinMs = 300_000

/**
 * Some platforms let the instances of a deploy reach the database but not each other, and stop the old ones only once the
 * new ones are ready. A new runner cannot join members that it does not hear, so it counts as ready while it waits for them
 * to leave. A runner that starts during a partition looks the same, which is why the wait has a limit.
 */
class Handover {
  /** The processes that were members when this runner first read the registry. */
  private old: ReadonlySet<string> | null = null
  private sinceMs = Infinity
  private overtakenAtMs = Infinity

  /** Call with each registry that is read from the storage, and those of its members that this runner does not hear. */
  read(members: ReadonlyArray<Member>, missing: ReadonlyArray<Member>, nowMs: number): void {
    if (this.old === null && members.length > 0) this.sinceMs = nowMs
    const old = this.old ??= new Set(members.map(({ process }) => process))
    if (members.some((one) => old.has(one.process) && !missing.includes(one))) this.end()
    const isOvertaken = missing.some(({ process }) => !old.has(process))
    this.overtakenAtMs = isOvertaken ? Math.min(this.overtakenAtMs, nowMs) : Infinity
  }

  /** A member that is unreachable after this call is a fault. */
  end(): void {
    this.old = new Set()
    this.sinceMs = Infinity
  }

  /** Whether challenges tell this member that a successor is waiting. */
  awaits({ process }: Member, nowMs: number): boolean {
    return this.hasWaited(announceAfterMs, nowMs) && this.old!.has(process)
  }

  /** Whether this runner waits only for members that were there before it, and that it has never heard. */
  isPending(nowMs: number): boolean {
    return this.hasWaited(readyAfterMs, nowMs) && nowMs - this.overtakenAtMs < linkWithinMs
  }

  private hasWaited(ms: number, nowMs: number): boolean {
    return nowMs - this.sinceMs >= ms && nowMs - this.sinceMs < handoverWithinMs
  }
}

/** One answer proves little, because a process may have sent it just before it crashed. */
const answersOfTwin = 3

const sharesAddress = (a: Applicant, b: Applicant): boolean =>
  a.peerId === b.peerId || (a.port === b.port && (a.host && b.host ? a.host === b.host : a.address === b.address))

/**
 * A runner that wants to join may find another member at its own address. That is usually its crashed predecessor, but
 * may be a living *twin*, as when two containers have the same inner address. Only a twin answers challenges.
 */
class Predecessor {
  member: Member | undefined
  private answers = 0
  /** The last version of the registry in which all members knew the predecessor, and so needed its echoes. */
  private knownUntil = 0

  constructor(private readonly self: Applicant) {}

  /** `isNews` is false for a registry that may be older than this process. */
  learn({ members, version }: Registry, isNews: boolean): void {
    const { member: before, self } = this
    const hasJoined = members.some(({ process }) => process === self.process)
    const member = this.member = hasJoined ? undefined : members.find((one) => sharesAddress(one, self))
    if (member === undefined) return
    if (member.number !== before?.number) this.answers = 0
    else if (isNews && before.challenged !== 0 && member.challenged !== before.challenged) this.answers++
    this.knownUntil = member.isKnown ? version : 0
  }

  /** Whether the predecessor seems dead, and a challenged member therefore cannot keep its lease through echoes. */
  endsLeaseOf({ challenged, number }: Member): boolean {
    return this.answers === 0 && (number === this.member?.number || challenged <= this.knownUntil)
  }

  /** The member, once it has proved that it runs. One that is draining will leave, and is waited for. */
  get twin(): Member | undefined {
    return this.answers >= answersOfTwin && this.member?.isDraining === false ? this.member : undefined
  }
}

export const leaseMs = 1_200
/** The allowed ratio between the speeds of two machines' clocks. */
const drift = 1.1

/** The pause before an unreachable member is challenged again. It doubles with each answer. */
const challengeAgainMsMin = 1_000
const challengeAgainMsMax = 8_000
/** A member that has not read the storage for this long suspects itself. */
const storageLostAfterMs = 2 * leaseMs
/** After an outage of the storage, the other members have this long to reconnect to it. */
const reconnectWithinMs = 5_000
/** A runner that has resigned waits this long, so that the runners on the other side of the cut join first. */
const rejoinAfterMs = 3_000
/** A member expects a handover for this long after its successor's last challenge. */
const awaitedForMs = 10_000
/** A successor waits longer than a lease, because the players are still connected to a member that is merely slow. */
const successorPatienceMs = 4_000

export type Health = ReadonlyMap<PeerId, "up" | "suspect">

export class Membership {
  me: Member | undefined
  wantsToDrain = false
  /** Whether this process has ever hosted a room or been the standby of one. */
  isUsed = false
  /** When a read of the storage last failed. */
  readFailedAtMs = -Infinity
  /** When this runner last found that it cannot write to the storage. */
  writeFailedAtMs = -Infinity
  readonly predecessor: Predecessor
  private readonly handover = new Handover()
  private awaitedAtMs = -Infinity
  private hasRead = false
  private registry = empty
  private others: ReadonlyArray<Member> = []
  private readAtMs = -Infinity
  /** Each member's latest heartbeat, by member number. */
  private readonly pulses = new Map<number, Pulse>()
  /** When this runner first saw each open challenge. */
  private challenges = new Map<number, number>()
  /** The members that have answered a challenge while this runner missed them, by member number. */
  private readonly answered = new Map<number, { readonly atMs: number; readonly pauseMs: number }>()
  private joinedAtMs = -Infinity
  /** Since when the lease has been renewed in the storage without a gap. */
  private readingSinceMs = Infinity
  /** `lost` means that this runner has heard a gateway since it joined, but hears none now. */
  private gateways: "none" | "some" | "lost" = "none"
  /** When this runner was last challenged while its gateways were lost. */
  private challengedAtMs = -Infinity
  private resignedAtMs: number | null = null

  /** `outageMs` is how long echoes can renew the lease in place of the storage. */
  constructor(private readonly self: Applicant, private readonly outageMs: number, private readonly health: Health) {
    this.predecessor = new Predecessor(self)
  }

  /** Adopts the latest registry, from any source. */
  learn(registry: Registry, nowMs: number): void {
    const { members } = this.registry = registry
    const me = members.find(({ process }) => process === this.self.process)
    if (me?.number !== this.me?.number) {
      this.readAtMs = this.challengedAtMs = -Infinity
      this.joinedAtMs = nowMs
      this.gateways = "none"
      if (me !== undefined) this.resignedAtMs = null
    }
    if (me !== undefined && me.challenged !== 0 && me.challenged !== this.me?.challenged) this.onChallenged(nowMs)
    if (me?.awaited !== undefined && me.awaited !== this.me?.awaited) this.awaitedAtMs = nowMs
    this.noteAnswers(members, nowMs)
    this.predecessor.learn(registry, this.hasRead)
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
    this.hasRead = true
    const isUnchallenged = members.some(({ challenged, number }) => number === this.me?.number && challenged === 0)
    if (!isUnchallenged) return this.handover.read(this.others, this.missing(), askedMs)
    this.handover.end()
    if (askedMs - this.readAtMs >= leaseMs) this.readingSinceMs = askedMs
    this.readAtMs = Math.max(this.readAtMs, askedMs)
  }

  /** Records whether any gateway is heard, directly or through a relay. */
  hearsGateway(isHeard: boolean): void {
    if (isHeard) this.challengedAtMs = -Infinity
    this.gateways = isHeard ? "some" : this.gateways === "none" ? "none" : "lost"
  }

  /** Whether this runner has given up its shards and has not rejoined yet. */
  get hasResigned(): boolean {
    return this.resignedAtMs !== null
  }

  /** Whether this runner waits only for old runners that it cannot reach to stop. */
  awaitsHandover(nowMs: number): boolean {
    return this.handover.isPending(nowMs) && !this.wantsToDrain && this.predecessor.member === undefined
  }

  /** Whether a new runner that cannot reach this one is waiting for it to stop. */
  isAwaited(nowMs: number): boolean {
    return nowMs - this.awaitedAtMs < awaitedForMs
  }

  /**
   * Whether the journal has to stand in for a shard's second copy, although the operator has let moves run ahead of it. A
   * single server does without one, unless a successor is waiting, which gets only what is stored.
   */
  needsJournal(lock: Lock, nowMs: number): boolean {
    return this.isAwaited(nowMs) || (this.others.length > 0 && !keepsTwoCopies(this.registry, lock))
  }

  hasLease(nowMs: number): boolean {
    if (this.hasResigned) return false
    if (nowMs - this.readAtMs < leaseMs) return true
    if (this.me?.isUnused) return false
    // Other members stop their echoes for a challenged runner, but it may be the only member.
    if (this.me?.challenged) return false
    return nowMs - this.readAtMs < this.outageMs &&
      this.others.every((other) => nowMs - this.echoedAtMs(other) < leaseMs)
  }

  /** Whether this runner holds its lease and hears all members, and none is being challenged. */
  isUndisturbed(nowMs: number): boolean {
    return this.hasLease(nowMs) && this.missing().length === 0
      && this.registry.members.every(({ challenged }) => challenged === 0)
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
    const cannotRead = atMs - Math.max(this.readAtMs, this.joinedAtMs) > storageLostAfterMs
    if (me !== undefined && (cannotRead || atMs - this.writeFailedAtMs < storageLostAfterMs)) suspects.push(me.number)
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
    if (me !== undefined && this.hasResigned) return { _tag: "say", by: me.number, what: "leaving" }
    if (me !== undefined && me.challenged !== 0) {
      return { _tag: "say", by: me.number, what: "alive", ...(this.isAwaited(nowMs) && { waives: me.challenged }) }
    }
    if (me?.isUnused && this.isUsed && !this.isAwaited(nowMs)) {
      return { _tag: "say", by: me.number, what: "alive", isUsed: true }
    }
    const missing = this.missing()
    const withoutStorage = this.withoutStorage(nowMs)
    for (const whom of this.answered.keys()) {
      if (![...missing, ...withoutStorage].some(({ number }) => number === whom)) this.answered.delete(whom)
    }
    const [against] = [
      ...missing.flatMap((member) => this.removal(member) ?? this.expulsion(member, nowMs) ?? []),
      ...withoutStorage.flatMap((member) => this.expulsion(member, nowMs) ?? [])
    ]
    if (against !== undefined) return against
    if (me === undefined) {
      const isUnused = !this.isUsed
      return missing.length > 0 || this.wantsToDrain || nowMs - (this.resignedAtMs ?? -Infinity) < rejoinAfterMs
        ? null
        : { _tag: "join", applicant: self, joined: registry.joined, atMs: wallMs, ...(isUnused && { isUnused }) }
    }
    if (this.wantsToDrain && !me.isDraining) return { _tag: "say", by: me.number, what: "draining" }
    return !me.isKnown && others.every((other) => this.echoedAtMs(other) > -Infinity)
      ? { _tag: "say", by: me.number, what: "known" }
      : null
  }

  private missing(): ReadonlyArray<Member> {
    const { member } = this.predecessor
    const unheard = this.others.filter((one) => one !== member && this.health.get(one.peerId) !== "up")
    return member === undefined ? unheard : [...unheard, member]
  }

  /** The members that cannot use the storage although this runner can. */
  private withoutStorage(nowMs: number): ReadonlyArray<Member> {
    const isReading = nowMs - this.readAtMs < leaseMs && nowMs - this.readingSinceMs >= reconnectWithinMs
    const isWriting = nowMs - this.writeFailedAtMs >= reconnectWithinMs
    return isReading && isWriting
      ? this.others.filter(({ number }) => this.pulses.get(number)?.suspects.includes(number))
      : []
  }

  private noteAnswers(members: ReadonlyArray<Member>, nowMs: number): void {
    for (const { challenged, number } of new Set([...this.others, ...this.hasRead ? this.missing() : []])) {
      if (challenged === 0 || members.find((one) => one.number === number)?.challenged !== 0) continue
      const pauseMs = 2 * (this.answered.get(number)?.pauseMs ?? challengeAgainMsMin / 2)
      this.answered.set(number, { atMs: nowMs, pauseMs: Math.min(pauseMs, challengeAgainMsMax) })
    }
  }

  /** One challenge may come from a runner that is still connecting. A second one means that it cannot. */
  private onChallenged(nowMs: number): void {
    if (this.gateways !== "lost") return
    if (nowMs - this.challengedAtMs < challengeAgainMsMax + leaseMs) this.resignedAtMs ??= nowMs
    this.challengedAtMs = nowMs
  }

  private echoedAtMs({ number }: Member): number {
    const echo = this.pulses.get(number)?.echo
    return echo != null && echo[0] === this.me?.number ? echo[1] : -Infinity
  }

  private removal(member: Member): Command | null {
    const { health, me, others, registry } = this
    const whom = member.number
    const agreeing = others.filter(({ number, peerId }) =>
      health.get(peerId) === "up" && this.pulses.get(number)?.suspects.includes(whom)
    )
    return me !== undefined && 2 * (1 + agreeing.length) > others.length && isCovered(registry, member)
      ? { _tag: "remove", by: me.number, whom, cause: health.has(member.peerId) ? "silence" : "crash" }
      : null
  }

  private expulsion(member: Member, nowMs: number): Command | null {
    const { challenged, isUnused, number: whom } = member
    const isSuccessor = this.predecessor.member === undefined && this.handover.awaits(member, nowMs)
    if (challenged === 0) {
      const last = this.answered.get(whom)
      if (isSuccessor) {
        return nowMs - (last?.atMs ?? -Infinity) < challengeAgainMsMin ? null : { _tag: "challenge", whom, isSuccessor }
      }
      return last !== undefined && nowMs - last.atMs < last.pauseMs ? null : { _tag: "challenge", whom }
    }
    // Other runners can keep their leases through echoes alone. That stops only if they know of this runner, or of its
    // predecessor, and miss its echo; otherwise wait out the whole outage allowance. Just after an outage, a silent
    // predecessor may be a twin that has not reconnected yet.
    const isMissed = this.me?.isKnown
      || (this.predecessor.endsLeaseOf(member) && nowMs - this.readFailedAtMs >= reconnectWithinMs)
    const waitMs = drift * Math.max(leaseMs, isMissed || isUnused ? 0 : this.outageMs)
    if (nowMs - this.challenges.get(challenged)! < waitMs) return null
    const silentMs = nowMs - Math.max(this.challenges.get(challenged)!, this.readFailedAtMs)
    if (this.me === undefined && member.awaited !== undefined && silentMs < successorPatienceMs) return null
    // The member may have ceased to be unused since this registry was read.
    return { _tag: "expel", whom, challenged, ...(isUnused && !isMissed && { ifUnused: true }) }
  }
}
