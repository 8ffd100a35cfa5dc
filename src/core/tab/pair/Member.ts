/**
 * One node's side of the pair. A move is shown once all members hold it, and only a sole member may begin a reign. A member
 * becomes the sole one by the other's stored consent, by its goodbye or by the witness's grant, and any node by a player's
 * choice. It has no clock or I/O. Times are in milliseconds, and `model/pair.pml` has the same rules.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Membership, PairMessage, WitnessRequest } from "../../../protocol/Pair.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import { Pace } from "./Pace.ts"

/** What the node knows when a step is taken. */
export interface Situation {
  /** The time for which the node has run, without its stalls. */
  readonly nowMs: number
  readonly role: "host" | "peer" | "electing"
  readonly reign: ReignRef | null
  /** Whether this node has begun that reign as its host. */
  readonly hasBegun: boolean
  readonly isUp: (peer: PeerId) => boolean
  /** Whether the moderator has shut the peer out, which is a player's choice. */
  readonly isExcluded: (peer: PeerId) => boolean
  /** Whether a player has chosen to continue, or the match has no pair yet. */
  readonly isChosen: boolean
  /** Whether this node's own network seems to be at fault, so that the other member should get the grant. */
  readonly isCutOff: boolean
  /** The runs of the witnesses that are connected. */
  readonly witnesses: ReadonlyArray<string>
  /** The host's followers. */
  readonly followers: ReadonlyArray<PeerId>
  /** Those that would make a good partner, the best first. */
  readonly candidates: () => ReadonlyArray<PeerId>
  /** Whether the follower is about to stop or to be suspended, or cannot hold every room. */
  readonly isUnfit: (peer: PeerId) => boolean
  /** Returns a function that tells whether the follower has acknowledged everything that is ordered now. */
  readonly mark: (peer: PeerId) => () => boolean
}

/** They must be carried out in order, each after the one before it is complete. */
export type Output =
  | { readonly _tag: "store"; readonly membership: Membership }
  | { readonly _tag: "send"; readonly to: PeerId; readonly message: PairMessage }
  | { readonly _tag: "witness"; readonly request: WitnessRequest }
  /** The pair that this tab's goodbye will name, or null. */
  | { readonly _tag: "will"; readonly id: string | null }
  /** The pair has no witness, so if the browser knows that the other member has died, it has not continued alone. */
  | { readonly _tag: "watch"; readonly id: string; readonly other: PeerId }
  /** Whose acknowledgement the host's clients have to wait for. Null for nobody's, and `barred` if they see nothing more. */
  | { readonly _tag: "await"; readonly partner: PeerId | null | "barred" }
  | { readonly _tag: "members"; readonly members: ReadonlyArray<PeerId> }
  /** This node has become the sole member. */
  | { readonly _tag: "entitled" }
  /** This host cannot show anything, and has to give up its reign. */
  | { readonly _tag: "resign" }

type Paired = Extract<Membership, { readonly _tag: "paired" }>

/** What a member knows of its pair only while it runs. A reopened tab has lost it, and so gets no grant. */
interface Bond {
  readonly reign: ReignRef
  readonly secret: string
  registeredAtMs: number
  /** When this member first asked the witness. */
  askedAtMs: number | null
  /** True for the inviter, until it gives up its reign. */
  isHosting: boolean
}

interface Invitation {
  readonly pair: Paired
  readonly reign: ReignRef
  readonly atMs: number
  readonly isCaughtUp: () => boolean
  hasJoined: boolean
}

const repeatMs = 250
/** How long a member that is heard has to consent before the witness is asked. A host asks first. */
const consentMs = { host: 500, peer: 1_500, electing: 1_500 }
/** How long the witness has to answer. */
const grantMs = 1_000
const registerEveryMs = 60_000
const invitationMs = 5_000
/** How long a partner may lag while another follower keeps up. */
const lagMs = 1_000
/** How long a host waits for the right to continue, or a host that is checking on its peers for their answers. */
const patienceMs = 2_000

/** Tells for how long a condition has held. */
class Since {
  private atMs: number | null = null

  lasted(holds: boolean, nowMs: number): number {
    this.atMs = holds ? this.atMs ?? nowMs : null
    return nowMs - (this.atMs ?? Infinity)
  }
}

export class Member {
  /** Take them after each call. */
  readonly outputs: Array<Output> = []
  private bond: Bond | null = null
  private invitation: Invitation | null = null
  /** When this node began to leave its pair. It never goes back. */
  private partingSinceMs: number | null = null
  /** The last member that this node has continued without. */
  partedFrom: PeerId | null = null
  /** Whether it has run without a break since it was paired with that member. A reopened tab may have lost plain ticks. */
  holdsAll = false
  /** The id of this host's own `want`, and the latest one of its host. */
  private wanted: string | null = null
  private wantedBy: { readonly id: string; readonly reign: ReignRef } | null = null
  private repeatedAtMs = -Infinity
  private told = { news: "", followers: new Set<PeerId>() }
  private readonly since = { hostless: new Since(), stuck: new Since(), lagging: new Since() }
  private readonly pace: Pace

  /** `membership` is null if the node has never stored one. */
  constructor(
    private readonly self: PeerId,
    public membership: Membership | null,
    private readonly nonce: () => string,
    /** A site that raises its timeouts for slow devices lengthens the waits for a live peer by this much. */
    private readonly slackMs: number
  ) {
    this.pace = new Pace(slackMs)
  }

  /** Whether this node may claim a reign, or keep the one that it has. */
  get mayHost(): boolean {
    return this.membership?._tag === "alone" || this.bond?.isHosting === true
  }

  /** Call it whenever the situation may have changed, and a few times a second. */
  look(now: Situation): void {
    const { membership } = this
    const isDue = now.nowMs - this.repeatedAtMs >= repeatMs
    if (isDue) this.repeatedAtMs = now.nowMs
    const hostlessMs = this.since.hostless.lasted(now.role === "electing", now.nowMs)
    if (now.role === "host" && !now.hasBegun && now.isChosen && membership?._tag !== "alone") this.beAlone()
    else if (membership?._tag === "paired") this.lookAsPaired(membership, now, isDue, hostlessMs)
    else if (membership?._tag === "alone") this.lookAsAlone(now)
    else if (membership?.released !== undefined && isDue && now.role !== "peer") {
      this.send(membership.released.to, { _tag: "released", id: membership.released.id })
    }
    this.announce(now)
    this.resignIfStuck(now)
  }

  receive(from: PeerId, message: PairMessage, now: Situation): void {
    const { invitation, membership } = this
    const isOfHost = "reign" in message && now.role === "peer" && from === message.reign.host &&
      equals(now.reign, message.reign)
    const pair = membership?._tag === "paired" && membership.other === from ? membership : null
    const isOfPair = "id" in message && pair?.id === message.id
    switch (message._tag) {
      case "invite":
        return isOfHost ? this.join(message, now) : undefined
      case "joined":
        if (invitation?.pair.id === message.id && invitation.pair.other === from) invitation.hasJoined = true
        return
      case "release":
        if (isOfPair) return this.onRelease(pair!, message.isHost, now)
        if (invitation?.pair.id === message.id) this.cancelInvitation()
        return this.send(from, { _tag: this.hasReleased(message.id, from) ? "released" : "over", id: message.id })
      case "want":
        if (this.hasReleased(message.id, from)) return this.send(from, { _tag: "released", id: message.id })
        if (isOfHost) this.wantedBy = message
        return
      case "released": {
        // If both have consented, the lower id continues.
        const isMutual = this.hasReleased(message.id, from) && this.self < from
        return isOfPair || isMutual || message.id === this.wanted ? this.beAlone() : undefined
      }
      case "over":
        return isOfPair ? this.beOut() : undefined
      case "members":
        return isOfHost ? this.onMembers(from, message.members) : undefined
    }
  }

  /** The witness has granted for this pair, a closing tab has named it in its goodbye, or the watched member has died. */
  freed(id: string): void {
    if (this.membership?._tag === "paired" && this.membership.id === id) this.beAlone()
  }

  /** A witness has connected, and may have missed the registration. */
  reconnected(): void {
    if (this.bond !== null) this.bond.registeredAtMs = -Infinity
  }

  /** This new host has the logs of these peers, so whichever of them is the sole member may make way. */
  want(reign: ReignRef, read: ReadonlyArray<PeerId>): void {
    if (this.membership?._tag === "alone") return
    this.wanted ??= this.nonce()
    for (const peer of read) this.send(peer, { _tag: "want", id: this.wanted, reign })
  }

  /** The node is stopping in good order. */
  leave(): void {
    if (this.membership?._tag === "paired") this.release(this.membership.id, this.membership.other)
  }

  // ---------------------------------------------------------------- as one of two

  private lookAsPaired(pair: Paired, now: Situation, isDue: boolean, hostlessMs: number): void {
    const { bond } = this
    if (now.isExcluded(pair.other)) return this.beAlone()
    const isIntact = bond !== null && equals(bond.reign, now.reign) && this.partingSinceMs === null
    if (now.role === "peer" && now.reign!.host === pair.other && !isIntact) return this.consent(pair, now)
    const mustPart = now.role === "host"
      ? !isIntact || (this.wantsOtherPair(pair, now) && !now.isCutOff)
      : now.role === "peer"
      ? this.isWanted(now)
      : hostlessMs >= (this.mayHost && now.isUp(pair.other) ? patienceMs + this.slackMs : 0)
    const isNews = mustPart && this.partingSinceMs === null
    if (isNews) this.partingSinceMs = now.nowMs
    if (bond !== null && mustPart && now.role !== "host") bond.isHosting = false
    if (this.partingSinceMs !== null && (isNews || isDue)) {
      this.send(pair.other, { _tag: "release", id: pair.id, isHost: now.role === "host" })
    }
    if (bond !== null && pair.witness !== null && now.witnesses.includes(pair.witness)) {
      this.consultWitness(pair, bond, now, isDue)
    }
  }

  private consultWitness(pair: Paired, bond: Bond, now: Situation, isDue: boolean): void {
    const partingMs = now.nowMs - (this.partingSinceMs ?? Infinity)
    const hasAsked = bond.askedAtMs !== null
    if (!now.isCutOff && partingMs >= (now.isUp(pair.other) ? consentMs[now.role] : 0) && (isDue || !hasAsked)) {
      // A goodbye would let the other continue too, in case this tab closes just after its grant.
      if (!hasAsked) this.outputs.push({ _tag: "will", id: null })
      bond.askedAtMs ??= now.nowMs
      this.tellWitness("ask", pair, bond)
    } else if (!hasAsked && now.nowMs - bond.registeredAtMs >= registerEveryMs) {
      bond.registeredAtMs = now.nowMs
      this.tellWitness("register", pair, bond)
    }
  }

  private wantsOtherPair({ other, witness }: Paired, now: Situation): boolean {
    const candidates = now.candidates()
    const isLagging = !now.followers.includes(other) || (candidates.length > 0 && !candidates.includes(other))
    const laggingMs = this.since.lagging.lasted(isLagging, now.nowMs)
    const hasOtherWitness = now.witnesses.length > 0 && (witness === null || !now.witnesses.includes(witness))
    return !now.isUp(other) || now.isUnfit(other) || laggingMs >= lagMs + this.slackMs || hasOtherWitness ||
      this.pace.isSlow(other, candidates, now.mark, now.nowMs)
  }

  /** If both want to continue, a host has priority, and otherwise the inviter. */
  private onRelease(pair: Paired, isHost: boolean, now: Situation): void {
    const isOwnHost = now.role === "host"
    const prevails = now.role !== "peer" && (isOwnHost === isHost ? pair.isInviter : isOwnHost)
    if (!prevails) return this.consent(pair, now)
    this.partingSinceMs ??= now.nowMs
    this.send(pair.other, { _tag: "release", id: pair.id, isHost: isOwnHost })
  }

  /** A member that has just asked the witness waits for its grant, because the other may be too slow to use the consent. */
  private consent({ id, other }: Paired, { nowMs }: Situation): void {
    if (nowMs - (this.bond?.askedAtMs ?? -Infinity) >= grantMs) this.release(id, other)
  }

  private join({ id, reign, witness }: Extract<PairMessage, { readonly _tag: "invite" }>, now: Situation): void {
    const pair: Paired = { _tag: "paired", id, other: reign.host, witness, isInviter: false }
    this.pairUp(pair, reign, now)
    this.outputs.push({ _tag: "members", members: [reign.host, this.self] })
    this.send(reign.host, { _tag: "joined", id })
  }

  private pairUp(pair: Paired, reign: ReignRef, now: Situation): void {
    this.become(pair)
    this.pace.reset()
    this.bond = { reign, secret: this.nonce(), registeredAtMs: now.nowMs, askedAtMs: null, isHosting: pair.isInviter }
    this.outputs.push({ _tag: "will", id: pair.id })
    this.tellWitness("register", pair, this.bond)
    if (pair.isInviter) this.watch(pair)
  }

  private watch({ id, other, witness }: Paired): void {
    if (witness === null) this.outputs.push({ _tag: "watch", id, other })
  }

  // ---------------------------------------------------------------- as the sole member

  private lookAsAlone(now: Situation): void {
    const { invitation, wantedBy } = this
    if (this.isWanted(now)) return this.release(wantedBy!.id, wantedBy!.reign.host)
    if (invitation === null) return now.role === "host" && now.hasBegun ? this.invite(now) : undefined
    const { atMs, hasJoined, isCaughtUp, pair, reign } = invitation
    const isValid = equals(now.reign, reign) && now.role !== "peer" && now.followers.includes(pair.other)
    if (!isValid || now.nowMs - atMs >= invitationMs + this.slackMs) this.cancelInvitation()
    // Only from here on can the other get a grant or a goodbye, so by now it must hold all that was shown.
    else if (hasJoined && isCaughtUp()) this.pairUp(pair, reign, now)
  }

  private invite(now: Situation): void {
    const candidates = now.candidates()
    const other = this.pace.rested(candidates, now.nowMs)[0] ?? candidates[0]
    if (other === undefined) return
    const [id, reign, witness] = [this.nonce(), now.reign!, now.witnesses[0] ?? null]
    const pair: Paired = { _tag: "paired", id, other, witness, isInviter: true }
    this.invitation = { pair, reign, atMs: now.nowMs, isCaughtUp: now.mark(other), hasJoined: false }
    this.outputs.push({ _tag: "await", partner: other })
    this.send(other, { _tag: "invite", id, reign, witness })
  }

  private cancelInvitation(): void {
    const { id, other } = this.invitation!.pair
    this.invitation = null
    this.outputs.push({ _tag: "await", partner: null })
    this.send(other, { _tag: "over", id })
  }

  private isWanted({ reign, role }: Situation): boolean {
    return role === "peer" && this.wantedBy !== null && equals(this.wantedBy.reign, reign)
  }

  // ---------------------------------------------------------------- as the host or its follower

  private announce({ followers, hasBegun, reign, role }: Situation): void {
    const { membership, self, told } = this
    if (role !== "host" || !hasBegun || !this.mayHost) return
    const members = membership?._tag === "paired" ? [self, membership.other] : [self]
    const news = `${reign!.epoch} ${members}`
    if (news !== told.news) this.outputs.push({ _tag: "members", members })
    for (const peer of followers) {
      if (news !== told.news || !told.followers.has(peer)) this.send(peer, { _tag: "members", reign: reign!, members })
    }
    this.told = { news, followers: new Set(followers) }
  }

  /** After a player's choice there can be two pairs, and that of the match which has given way ends here. */
  private onMembers(host: PeerId, members: ReadonlyArray<PeerId>): void {
    const { membership } = this
    this.outputs.push({ _tag: "members", members })
    this.wanted = this.wantedBy = null
    const other = membership?._tag === "paired" ? membership.other : membership?._tag === "alone" && this.partedFrom
    if (membership?._tag !== "out" && other !== host) this.beOut()
    // The host names its partner only once that holds all that was shown.
    else if (membership?._tag === "paired" && this.bond !== null && members.includes(this.self)) this.watch(membership)
  }

  private resignIfStuck({ hasBegun, isUp, nowMs, role }: Situation): void {
    const { membership } = this
    const isPaired = membership?._tag === "paired"
    const isStuck = role === "host" && !(isPaired ? hasBegun && isUp(membership.other) : this.mayHost)
    const stuckMs = this.since.stuck.lasted(isStuck, nowMs)
    if (stuckMs < (hasBegun && !isPaired ? 0 : patienceMs + this.slackMs)) return
    if (this.bond !== null) this.bond.isHosting = false
    this.outputs.push({ _tag: "resign" })
  }

  // ---------------------------------------------------------------- changes

  private beAlone(): void {
    const { bond, membership: before } = this
    this.become({ _tag: "alone" })
    this.outputs.push({ _tag: "will", id: null }, { _tag: "await", partner: null }, { _tag: "entitled" })
    this.wanted = null
    if (before?._tag !== "paired") return
    this.partedFrom = before.other
    this.holdsAll = bond !== null
    this.send(before.other, { _tag: "over", id: before.id })
    if (bond !== null) this.tellWitness("forget", before, bond)
  }

  private beOut(released?: { readonly id: string; readonly to: PeerId }): void {
    this.outputs.push({ _tag: "await", partner: "barred" })
    this.become({ _tag: "out", ...released && { released } })
  }

  private release(id: string, to: PeerId): void {
    this.wantedBy = null
    this.beOut({ id, to })
    this.send(to, { _tag: "released", id })
  }

  private hasReleased(id: string, to: PeerId): boolean {
    const released = this.membership?._tag === "out" ? this.membership.released : undefined
    return released?.id === id && released.to === to
  }

  private become(membership: Membership): void {
    this.membership = membership
    this.bond =
      this.invitation =
      this.partingSinceMs =
      this.partedFrom =
        null
    this.outputs.push({ _tag: "store", membership })
  }

  private send(to: PeerId, message: PairMessage): void {
    this.outputs.push({ _tag: "send", to, message })
  }

  private tellWitness(kind: WitnessRequest[0], { id, witness }: Paired, { secret }: Bond): void {
    if (witness !== null) this.outputs.push({ _tag: "witness", request: [kind, witness, id, secret] })
  }
}
