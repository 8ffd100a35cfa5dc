/**
 * One node's view of who hosts in a Raft group, derived from the group's log, lost peers and requests. The caller
 * performs the resulting writes and handovers. Times are passed in as monotonic milliseconds.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, type Reign, type ReignCause, type ReignRef } from "../../../protocol/Reign.ts"
import { majority } from "../../raft/Quorum.ts"
import * as Reigning from "./Reigning.ts"

/**
 * The one rule for changing a group's voters. A room's log is not part of the Raft log, so Raft's own rule does not keep
 * acknowledged events on a majority.
 *
 * Returns whether the current reign's `members` may be replaced by `voters`. `holders` are the nodes that have stored
 * the reign's first event, and with it everything that was acknowledged earlier.
 *
 * Majorities of two sets that differ by one node overlap (Ongaro's dissertation, 4.1), so the next host's sync finds every
 * event that a majority of `members` holds.
 */
export const mayChange = (
  members: ReadonlyArray<PeerId>,
  voters: ReadonlyArray<PeerId>,
  holders: ReadonlySet<PeerId>
): boolean => {
  const joining = voters.filter((id) => !members.includes(id))
  const leaving = members.filter((id) => !voters.includes(id))
  const isOneStep = joining.length + leaving.length === 1
  const isPreviousSafe = members.filter((id) => holders.has(id)).length >= majority(members.length)
  const holdsLog = joining.every((id) => holders.has(id))
  return isOneStep && isPreviousSafe && holdsLog
}

/** A reign that was written to the log but is not committed after this long is written again. */
export const noteAgainMs = 1_000
/** The maximum number of other reigns that one new reign absorbs. The rest wait for the next. */
const givenMax = 8
/** How many of its own earlier reigns a leader remembers. */
const replacedMax = 16

const nobody: Reigning.Place = {
  term: 0,
  leader: null,
  isEstablished: false,
  voters: [],
  isSettled: false,
  followsAnother: false
}

/** A node's role and reign, as `Election` reports them. */
export interface Standing {
  readonly role: "host" | "peer" | "electing"
  /** The accepted reign, or null before the first. Messages from older reigns must be ignored. */
  readonly reign: Reign | null
  /**
   * The reign that this node claims but that not all peers have accepted yet. It may send queries under that reign, so
   * that the answers are ready when it begins, but must not order events.
   */
  readonly claim: Reign | null
  /** Why the accepted reign began. */
  readonly cause: ReignCause
  /** The reigns that it ended with their hosts' consent. Without a quorum, their logs are not requested. */
  readonly over: ReadonlyArray<ReignRef>
}

export class Electing {
  private cause: ReignCause = "start"
  private over: ReadonlyArray<ReignRef> = []
  /** The latest reigns of this node that it has replaced with another of its own. */
  private replaced: ReadonlyArray<ReignRef> = []
  private declared: Reigning.Declared | null = null
  private place = nobody
  /** Replaced on every change, so callers can compare it by identity. */
  wants = Reigning.nothing
  /** The reign that this node has written to the log but that is not yet committed. */
  private noted: { readonly reign: Reign; readonly term: number; readonly atMs: number } | null = null
  private handing: { readonly to: PeerId; readonly untilMs: number } | null = null
  /** Set while a leader that was stalled has not yet confirmed that it still leads. */
  private doubt: object | null = null

  constructor(private readonly self: PeerId, public accepted: Reign | null) {}

  // ------------------------------------------------------------------ current standing

  private get isNewest(): boolean {
    return this.declared !== null && equals(this.accepted, this.declared.reign)
  }

  get leads(): boolean {
    return Reigning.leads(this.self, this.place, this.declared) && this.isNewest
  }

  get role(): Standing["role"] {
    // A successor may still take an offer that has expired, so an offered reign never resumes.
    const wasOffered = this.handing !== null || this.wants.again
    if (this.leads) return this.doubt === null && !wasOffered ? "host" : "electing"
    const { leader } = this.place
    return leader !== null && leader !== this.self && this.isNewest && this.accepted!.host === leader
      ? "peer"
      : "electing"
  }

  /**
   * Whether the accepted reign's host may only be slow: this node has stopped hearing it, but no later term has begun
   * here. Its events are as good as if the election timer had not fired.
   */
  get awaitsHost(): boolean {
    const { accepted, declared, place, self } = this
    return this.isNewest && accepted!.host !== self && place.leader === null && place.term === declared!.term
  }

  get standing(): Standing {
    const { accepted: reign, cause, doubt, handing, noted, over, role } = this
    const claim = role === "electing" && handing === null && doubt === null ? noted?.reign ?? null : null
    return { role, reign, claim, cause, over: cause === "handover" || cause === "heal" ? over : [] }
  }

  // ------------------------------------------------------------------ the group's log

  /**
   * Updates the node's state in the group. Returns `declared` if it is newer than the accepted reign; persist it, then
   * call `accept`.
   */
  look(place: Reigning.Place | null, declared: Reigning.Declared | null): Reigning.Declared | null {
    this.place = place ?? nobody
    this.declared = declared
    const { accepted, noted, self, wants } = this
    const { isEstablished, leader, term } = this.place
    if (leader !== self) {
      this.handing = this.doubt = null
      this.wants = { ...wants, again: false, given: [], above: 0 }
    }
    if (noted !== null && (noted.term !== term || !isEstablished)) this.noted = null
    return declared === null || (accepted !== null && declared.reign.epoch <= accepted.epoch) ? null : declared
  }

  /** Accepts a reign that has been persisted. */
  accept({ cause, over, reign }: Reigning.Declared): void {
    const { accepted, replaced, self } = this
    this.replaced = accepted?.host === self && reign.host === self ? [...replaced, accepted].slice(-replacedMax) : []
    this.accepted = reign
    this.cause = cause
    this.over = over
    if (this.noted !== null && this.noted.reign.epoch <= reign.epoch) this.noted = null
    const { above, offered } = this.wants
    this.wants = {
      ...Reigning.nothing,
      offered: equals(offered, reign) ? offered : null,
      above: above > reign.epoch ? above : 0
    }
  }

  /** The declaration that a leader must write to the log now, if any: its first reign, or a successor to it. */
  next(now: number): Reigning.Declaration | null {
    const { accepted, declared, doubt, handing, noted, place, self, wants } = this
    if (noted !== null && now - noted.atMs < noteAgainMs) return null
    return handing === null && doubt === null ? Reigning.next(self, place, declared, accepted, wants) : null
  }

  /** Records that the declaration has been written to the leader's log. */
  note({ reign }: Reigning.Declaration, now: number): void {
    this.noted = { reign, term: this.place.term, atMs: now }
  }

  // ------------------------------------------------------------------ membership

  /**
   * Whether the voters may change to this set. `holders` returns the nodes that hold everything shown before the
   * accepted reign. This is allowed even while leadership is unconfirmed: confirming it may depend on a node that has
   * left, and a deposed leader's changes are never committed.
   */
  mayChange(voters: ReadonlyArray<PeerId>, holders: (reign: ReignRef) => ReadonlySet<PeerId>): boolean {
    const { accepted } = this
    return this.leads && this.handing === null && mayChange(accepted!.members, voters, holders(accepted!))
  }

  /**
   * Whether a node that has accepted `reign` may join. `given` is whether that reign's host has given it up. If the
   * answer is no, this node asks for a higher reign, after which the node can join.
   */
  mayJoin(reign: ReignRef | null, given: boolean): boolean {
    const { accepted, declared, wants } = this
    if (reign === null || accepted === null || declared === null) return true
    // A learner from a dissolved group still reports `given` after it has accepted this group's reign. Ending that
    // reign for it would repeat with each new one. On a long path, its report may be several reigns old.
    if (equals(reign, accepted) || this.replaced.some((one) => equals(one, reign))) return true
    // A joining node must be able to accept this log's reign, so its own must not be newer.
    const isAbove = reign.epoch >= accepted.epoch
    const isGiven = given && !declared.over.some((one) => equals(one, reign))
    if (!isAbove && !isGiven) return true
    const isNew = given && wants.given.length < givenMax && !wants.given.some((one) => equals(one, reign))
    if (isNew || reign.epoch > wants.above) {
      const above = Math.max(wants.above, reign.epoch)
      this.wants = { ...wants, above, given: isNew ? [...wants.given, reign] : wants.given }
    }
    return false
  }

  // ------------------------------------------------------------------ losses and stalls

  lost(peer: PeerId): void {
    if (peer === this.accepted?.host) this.wants = { ...this.wants, lossCause: "crash" }
    if (peer === this.handing?.to) this.takeBack()
  }

  /** Suspends hosting after a stall, during which the leader may have been deposed. Returns a token for `assured`. */
  distrust(): object | null {
    if (this.place.leader !== this.self) return null
    this.doubt = {}
    return this.doubt
  }

  /** Resumes hosting if the token is the latest one from `distrust`. Returns whether it was. */
  assured(doubt: object): boolean {
    if (doubt !== this.doubt) return false
    this.doubt = null
    return true
  }

  // ------------------------------------------------------------------ handing over

  /** The reign that can be offered to this voter now, or null. */
  offerable(to: PeerId): Reign | null {
    return this.role === "host" && this.place.voters.includes(to) ? this.accepted : null
  }

  offered(to: PeerId, untilMs: number): void {
    this.handing = { to, untilMs }
  }

  /**
   * Whether a handover message is valid: an offer from the current host, or an answer from the node that got the offer.
   */
  heeds(from: PeerId, message: { readonly _tag: "offer" | "taken"; readonly reign: ReignRef }): boolean {
    if (!equals(message.reign, this.accepted)) return false
    return message._tag === "offer" ? this.role === "peer" && from === this.accepted!.host : this.handing?.to === from
  }

  /** Records that this node has all events of the offered reign. Returns false if that reign has already ended. */
  takeOver(over: ReignRef): boolean {
    if (!equals(over, this.accepted) || this.role !== "peer") return false
    this.wants = { ...this.wants, offered: over }
    return true
  }

  /** Withdraws an offer that was not taken in time. */
  expire(now: number): void {
    if (this.handing !== null && now >= this.handing.untilMs) this.takeBack()
  }

  /** Withdraws the offer and continues under a higher reign. */
  private takeBack(): void {
    this.handing = null
    this.wants = { ...this.wants, again: true }
  }
}
