/** A step under construction: the next state, its outputs, and the transitions that several inputs share. */
import type { BullyMessage, Weight } from "../../protocol/Bully.ts"
import type { Epoch, PeerId } from "../../protocol/Ids.ts"
import type { Reign, ReignCause, ReignRef } from "../../protocol/Reign.ts"
import * as Reigns from "../../protocol/Reign.ts"
import * as EpochLimits from "../EpochLimits.ts"
import * as Timeouts from "../health/Timeouts.ts"
import { majority } from "../raft/Quorum.ts"
import type { Grounds, Moment, Options, Output, PeerState, Phase, State } from "./State.ts"
import { follows, hasQuorum, hosts, isLive, livePeers, reigns } from "./State.ts"

/** A peer that refused is retried this many intervals later than one that has not answered. */
const refusedPauses = 9
/** After this many unanswered messages, a peer's stream is considered stuck. */
const tellsMax = 10
/** No honest peer is bound to this many higher reigns in a row. One that claims so is disconnected. */
const overruledMax = 16
/**
 * An overloaded higher node can answer OK forever without completing a claim, so after this many rounds a node claims
 * regardless. With a quorum it keeps deferring, because the higher node may be waiting for a majority.
 */
const deferralsMax = 2

export class Draft {
  readonly outputs: Array<Output> = []

  constructor(public state: State, readonly moment: Moment) {}

  set(change: Partial<State>): void {
    this.state = { ...this.state, ...change }
  }

  peer(id: PeerId, change: Partial<PeerState>): void {
    const before = this.state.peers.get(id)
    if (before !== undefined) this.set({ peers: new Map(this.state.peers).set(id, { ...before, ...change }) })
  }

  send(to: PeerId, message: BullyMessage): void {
    this.outputs.push({ _tag: "send", to, message })
  }

  enter(phase: Phase, timeoutMs: number | null): void {
    this.set({ phase })
    this.outputs.push(
      timeoutMs === null ? { _tag: "cancel", name: "phase" } : { _tag: "timer", name: "phase", ms: timeoutMs }
    )
  }

  /** A timeout for an answer from these peers, by default from all that are live. */
  timeoutMs(name: Timeouts.Name & keyof Options, peers: ReadonlyArray<PeerId> = livePeers(this.state)): number {
    const { allowanceMs = () => 0 } = this.moment
    return Timeouts.of(this.state.options, name, Math.max(0, ...peers.map(allowanceMs)))
  }

  /** Notes an epoch reported by a peer, capped at what is plausible. Later claims use a higher one. */
  see(epoch: number): void {
    this.raise(Math.min(epoch, EpochLimits.wordMax(this.state.accepted?.epoch ?? 0)))
  }

  /** A peer reports that it is bound to a higher reign. Returns whether to answer with a still higher one. */
  heeds(from: PeerId): boolean {
    const overruled = (this.state.peers.get(from)?.overruled ?? 0) + 1
    this.peer(from, { overruled })
    if (overruled <= overruledMax) return true
    this.outputs.push({ _tag: "abandon", peer: from })
    this.peer(from, { live: false })
    return false
  }

  /** A peer is bound to a higher reign that has no host, so this node continues its own above it. */
  overtake(from: PeerId, reign: ReignRef): void {
    if (!this.heeds(from)) return
    if (this.believes(from, reign)) this.raise(reign.epoch)
    this.goOnAbove("heal")
  }

  private raise(epoch: number): void {
    if (epoch > this.state.highest) this.set({ highest: epoch as Epoch })
  }

  /**
   * Whether to act on a reign that a peer reports. Its epoch must be plausible, unless another peer is already in that
   * reign, and the peer must not report new reigns faster than a real host would. While there is no host, each report
   * raises the plausible limit by a step, so a peer that insists is believed eventually. A host that reports being in
   * another reign counts as no host.
   */
  believes(from: PeerId, reign: ReignRef): boolean {
    const { accepted, believed, peers } = this.state
    if (reign.epoch <= (accepted?.epoch ?? 0)) return true
    const peer = peers.get(from)
    if (peer !== undefined && !Reigns.equals(peer.reported, reign)) {
      // The generic cell rate algorithm (ITU-T I.371): when the next claim would be due if claims were evenly spaced.
      const dueAt = Math.max(this.moment.now, peer.claimDueAt) + EpochLimits.claimEveryMs
      if (dueAt - this.moment.now > EpochLimits.claimsAtOnce * EpochLimits.claimEveryMs) return false
      this.peer(from, { claimDueAt: dueAt })
    }
    const most = EpochLimits.claimMax(believed)
    if (reign.epoch <= most) return true
    if (!this.hostAlive || accepted?.host === from) this.set({ believed: most })
    return [...peers].some(([id, { live, reported }]) => id !== from && live && Reigns.equals(reported, reign))
  }

  /** Notes a reign that a peer has accepted. Its members are the voters for the next claim. */
  learn(from: PeerId, reign: Reign): void {
    if (!this.believes(from, reign)) return this.see(reign.epoch)
    this.raise(reign.epoch)
    const { newest } = this.state
    if (newest === null || (Reigns.compare(reign, newest) > 0 && newest.members.includes(from))) {
      this.set({ newest: reign })
    }
  }

  /** Learns a claimed reign that a member has already reported being in. Such reports carry only its epoch and host. */
  recognize(reign: Reign): void {
    const { newest, peers } = this.state
    const member = newest?.members.find((id) => Reigns.equals(peers.get(id)?.reported ?? null, reign))
    if (member !== undefined) this.learn(member, reign)
  }

  /**
   * Whether a reign may succeed this node's without its host's consent. With a quorum it must have the same root,
   * because the members of another line know nothing of what a majority here holds.
   */
  isOfMyLine(reign: Reign): boolean {
    const { newest, options } = this.state
    return !options.quorum || newest === null || Reigns.equals(reign.root, newest.root)
  }

  /** Whether the accepted reign has a live host: this node, or a live peer that has not moved on to another reign. */
  get hostAlive(): boolean {
    const { accepted, peers, phase, self } = this.state
    if (accepted === null) return false
    if (accepted.host === self) return phase._tag !== "claiming" && reigns(this.state) && hasQuorum(this.state)
    if (phase._tag !== "following") return false
    const host = peers.get(accepted.host)
    return host?.live === true && (host.reported === null || Reigns.compare(host.reported, accepted) <= 0)
  }

  /** Peers that have not yet answered a new reign count if they were in a reign that it ended. */
  get weight(): Weight {
    const { over, peers } = this.state
    let members = 1
    for (const [id, { live, reported }] of peers) {
      if (follows(this.state, id) || (live && over.some((ended) => Reigns.equals(ended, reported)))) members++
    }
    const { seated, seq } = this.moment.weight
    return { seated, seq, ...recoveriesIn(this.state.accepted), members }
  }

  // ------------------------------------------------------------------ electing

  /** Whether this node is a guest that has no match yet, so that hosting would found a game of its own. */
  get awaitsMatch(): boolean {
    return this.state.options.guest === true && this.moment.weight.seq === 0
  }

  /** A guest that has lost a host waits instead of listening, so that it follows that host again when it is back. */
  private awaitHost(): void {
    if (this.state.lossCause === "start") this.enter({ _tag: "listening" }, this.state.options.listenMs)
    else this.wait()
  }

  /** Sends ELECTION to the higher nodes among `candidates`, or claims if there are none. */
  elect(candidates: Iterable<PeerId> = livePeers(this.state)): void {
    if (this.awaitsMatch) return this.awaitHost()
    const higher = [...candidates].filter((id) => id > this.state.self && !this.isForeign(id))
    const isOverdue = !this.state.options.quorum && (this.state.deferrals ?? 0) >= deferralsMax
    if (higher.length === 0 || isOverdue) return this.claim(this.state.lossCause)
    this.withdraw()
    for (const id of higher) this.send(id, { _tag: "election", epoch: this.state.highest })
    this.enter({ _tag: "electing" }, this.timeoutMs("okMs", higher))
  }

  /**
   * Whether the peer follows a reign of another line and is not a member here, so that it will never claim for this
   * line.
   */
  private isForeign(id: PeerId): boolean {
    const { foreign, newest, peers } = this.state
    return foreign !== null && newest !== null && !this.isOfMyLine(foreign) && !newest.members.includes(id)
      && Reigns.equals(peers.get(id)?.reported ?? null, foreign)
  }

  /** Tries again later. */
  wait(): void {
    this.withdraw()
    this.enter({ _tag: "waiting" }, this.timeoutMs("coordinatorMs"))
  }

  /** Withdraws the claim, and notifies every peer that has accepted it or still might, reachable or not. */
  private withdraw(): void {
    const { phase } = this.state
    if (phase._tag !== "claiming") return
    for (const id of this.state.peers.keys()) this.send(id, { _tag: "withdrawn", reign: Reigns.ref(phase.reign) })
  }

  // ------------------------------------------------------------------ claiming

  /**
   * Announces a reign above all epochs seen. With the previous hosts' consent (`over`) it begins at once, otherwise
   * when every live peer has accepted it. With a quorum, a majority of its members must accept it in either case. The
   * members are those of the newest known reign, except for the one that a host adds or removes.
   */
  claim(cause: ReignCause, ended: ReadonlyArray<ReignRef> = [], members?: ReadonlyArray<PeerId>): void {
    if (this.awaitsMatch) return this.awaitHost()
    const live = livePeers(this.state)
    const { accepted, newest, options, self } = this.state
    // If a member has accepted a newer reign, consent to end this one does not cover what that member may hold.
    const over = options.quorum && !Reigns.equals(accepted, newest) ? [] : ended
    const before = options.quorum ? newest : accepted
    const counted = members ?? (options.quorum && before !== null ? before.members : [self, ...live].sort())
    const ref: ReignRef = { epoch: (this.state.highest + 1) as Epoch, host: self }
    const root = before?.root ?? ref
    const reign: Reign = { ...ref, members: counted.slice(0, Reigns.membersMax), root, ...recoveriesIn(before) }
    const after = before === null ? null : Reigns.ref(before)
    this.raise(reign.epoch)
    if (over.length > 0 && !options.quorum) {
      this.set({ pending: null })
      this.begin(reign, { cause, over })
      for (const id of live) this.tell(id)
    } else this.announce(reign, { cause, over }, after)
  }

  /** Asks all live peers to accept a reign. */
  announce(reign: Reign, { cause, over }: Grounds, after: ReignRef | null): void {
    const { options } = this.state
    this.raise(reign.epoch)
    this.set({ pending: null, deferrals: 0 })
    const answers = { accepted: new Set<PeerId>(), holding: new Map<PeerId, ReignRef>(), aside: new Set<PeerId>() }
    this.enter({ _tag: "claiming", reign, cause, over, after, ...answers }, this.timeoutMs("coordinatorMs"))
    for (const id of livePeers(this.state)) this.sendClaim(id)
    this.outputs.push({ _tag: "timer", name: "repeat", ms: options.repeatMs })
    this.settleClaim()
  }

  /** Begins the claimed reign once all required answers are in. */
  settleClaim(): void {
    const { options, phase, self } = this.state
    if (phase._tag !== "claiming") return
    const { accepted, holding, reign } = phase
    const votes = reign.members.filter((id) => id === self || accepted.has(id)).length
    const { newest } = this.state
    // In a manual recovery, any remaining member may be the only one that holds the last shown events.
    const isRecovery = (reign.recoveries ?? 0) > (newest?.recoveries ?? 0)
    const needed = isRecovery ? reign.members.length : majority(reign.members.length)
    const enough = !options.quorum || newest === null || votes >= needed
    if (phase.over.length > 0 && enough) return this.begin(reign, phase)
    const others = livePeers(this.state).filter((id) => !accepted.has(id) && !phase.aside.has(id))
    if (others.some((id) => !holding.has(id))) return
    const held = others.map((id) => holding.get(id)!)
    if (held.length > 0) {
      // Their hosts have yielded to this claim. Naming those reigns is enough for their followers to switch.
      const yielded = held.every((ref) => accepted.has(ref.host))
      return yielded ? this.claim(phase.cause, dedupe([...phase.over, ...held])) : this.wait()
    }
    if (!enough || (this.moment.isCutOff === true && accepted.size === 0)) this.wait()
    // A founder's members are only the peers that accepted its claim, so that every member belongs to its line.
    else if (options.quorum && newest === null && votes < reign.members.length) {
      this.claim(phase.cause, [], reign.members.filter((id) => id === self || accepted.has(id)))
    } else this.begin(reign, phase)
  }

  /** Sends COORDINATOR for a claim that is not settled yet. */
  sendClaim(to: PeerId): void {
    const { phase } = this.state
    if (phase._tag !== "claiming") return
    const { after, cause, over, reign } = phase
    this.send(to, { _tag: "coordinator", reign, cause, over, after })
  }

  private begin(reign: Reign, grounds: Grounds): void {
    this.accept(reign, grounds)
    this.resume()
  }

  private accept(reign: Reign, { cause, over }: Grounds): void {
    // A host that hands over may be about to stop. If it stays, it must wait like a newcomer before it preempts.
    if (cause === "handover") { for (const { host } of over) this.peer(host, { upSince: this.moment.now }) }
    this.outputs.push({ _tag: "accept", reign })
    this.raise(reign.epoch)
    this.set({ believed: reign.epoch, deferrals: 0 })
    this.set({ accepted: reign, void: false, newest: reign, cause, over, pending: null, askers: new Set() })
  }

  /** Starts or resumes hosting the accepted reign. */
  resume(): void {
    this.enter({ _tag: "hosting" }, null)
    this.outputs.push({ _tag: "timer", name: "repeat", ms: this.state.options.repeatMs })
    this.armPreemption()
  }

  /**
   * Sends COORDINATOR to a peer that may not know this node's reign. The reign has begun, so no other can precede it.
   */
  tell(to: PeerId): void {
    const { accepted, cause, over } = this.state
    if (accepted === null) return
    const unanswered = (this.state.peers.get(to)?.unanswered ?? 0) + 1
    if (unanswered % tellsMax === 0) this.outputs.push({ _tag: "renew", peer: to })
    this.peer(to, { toldAt: this.moment.now, unanswered })
    this.send(to, { _tag: "coordinator", reign: accepted, cause, over, after: Reigns.ref(accepted) })
  }

  /** Repeats COORDINATOR to peers that have not answered, and rearms the timer. */
  repeat(): void {
    const { options, phase } = this.state
    if (phase._tag === "claiming") {
      for (const id of livePeers(this.state)) if (!phase.accepted.has(id)) this.sendClaim(id)
    } else if (phase._tag === "hosting") {
      for (const [id, peer] of this.state.peers) {
        const patience = this.timeoutMs("repeatMs", [id]) + (peer.refused ? refusedPauses * options.repeatMs : 0)
        if (peer.live && !follows(this.state, id) && this.moment.now - peer.toldAt >= patience) this.tell(id)
      }
      this.renewMembers()
      if (this.moment.tooSlow.includes(this.state.self)) this.wishPreemption()
    } else return
    this.outputs.push({ _tag: "timer", name: "repeat", ms: options.repeatMs })
  }

  /**
   * With a quorum, members change one at a time, and only after a majority has accepted the previous change: majorities
   * of two sets that differ by one always intersect (Ongaro's dissertation, 4.1). A departing member is removed even if
   * this reign is left without a majority: it had one when it began, and the next reign needs a majority of the
   * remaining members.
   */
  renewMembers(): void {
    const { accepted, departed, options, phase, self } = this.state
    if (!options.quorum || accepted === null || phase._tag !== "hosting") return
    // Remove those that are gone first, because those that are only about to leave can still vote.
    const leavers = accepted.members.filter((id) => departed.has(id))
    const leaver = leavers.find((id) => !isLive(this.state, id)) ?? leavers[0]
    // The members may have elected a host that is not a member yet.
    const joiner = [self, ...livePeers(this.state)].find((id) =>
      (id === self || follows(this.state, id)) && !accepted.members.includes(id) && !departed.has(id)
    )
    if (leaver !== undefined) {
      this.claim("handover", [Reigns.ref(accepted)], accepted.members.filter((id) => id !== leaver))
    } else if (joiner !== undefined && hosts(this.state) && accepted.members.length < Reigns.membersMax) {
      this.claim("handover", [Reigns.ref(accepted)], [...accepted.members, joiner].sort())
    }
  }

  // ------------------------------------------------------------------ following

  follow(reign: Reign, grounds: Grounds): void {
    this.withdraw()
    this.accept(reign, grounds)
    const { host } = reign
    const doubted = !isLive(this.state, host)
    this.peer(host, { live: true, reported: Reigns.ref(reign) })
    this.enter({ _tag: "following" }, null)
    for (const name of ["repeat", "probe", "preempt"] as const) this.outputs.push({ _tag: "cancel", name })
    this.send(host, { _tag: "accepted", reign: Reigns.ref(reign) })
    if (!this.state.peers.has(host)) this.lose(this.state.lossCause)
    // The host has just spoken, but it was already suspected, so the detector will not report it again if it falls
    // silent.
    else if (doubted) this.probeHost()
  }

  /** Follows the accepted host again if it is live and has not given up its reign. Returns whether it did. */
  rejoin(): boolean {
    const { accepted, peers, self } = this.state
    if (accepted === null || accepted.host === self || this.state.void) return false
    const host = peers.get(accepted.host)
    if (host?.live !== true || (host.reported !== null && Reigns.compare(host.reported, accepted) > 0)) return false
    this.follow(accepted, this.state)
    return true
  }

  refuse(to: PeerId, claimed: ReignRef): void {
    this.send(to, {
      _tag: "refused",
      claimed: Reigns.ref(claimed),
      reign: this.state.accepted,
      hostLive: this.hostAlive
    })
  }

  /**
   * The host is gone: accepts the pending claim if there is one, or else starts an election. A higher live node gets a
   * head start, since it will claim by itself; ELECTION is sent only if it does not. The textbook algorithm asks all
   * higher nodes at once, including the lost host.
   */
  lose(cause: ReignCause): void {
    this.set({ lossCause: cause, askers: new Set() })
    const { accepted, options, pending, self } = this.state
    if (pending !== null) this.follow(pending.reign, pending)
    else if (options.textbook === true) this.elect(new Set(livePeers(this.state)).add(accepted?.host ?? self))
    else if (livePeers(this.state).some((id) => id > self)) {
      this.enter({ _tag: "awaiting" }, this.timeoutMs("headStartMs"))
    } else this.elect()
  }

  /** Probes the host. Its answer, or its silence, decides a pending claim. */
  probeHost(): void {
    const { accepted } = this.state
    if (accepted === null) return
    this.set({ nonce: this.state.nonce + 1 })
    this.send(accepted.host, { _tag: "probe", nonce: this.state.nonce })
    this.outputs.push({ _tag: "timer", name: "probe", ms: this.timeoutMs("probeMs", [accepted.host]) })
  }

  // ------------------------------------------------------------------ healing and handing over

  /** Sends another host the weight of this node's reign, or the verdict that the other reign is lighter. */
  offerHeal(to: PeerId, lighter: ReignRef | null = null): void {
    const { accepted } = this.state
    if (accepted === null || !hosts(this.state)) return
    this.send(to, { _tag: "heal-offer", reign: Reigns.ref(accepted), weight: this.weight, lighter })
  }

  /** The offer was not taken. This node continues, above any epoch that the other may have claimed meanwhile. */
  takeBack(): void {
    this.raise(this.state.highest + 1)
    // Not by consent: the successor may have ordered events, so the logs must be synced first.
    this.goOnAbove("silence")
  }

  /** Continues this node's reign above all epochs seen. With a quorum, it first syncs with a majority. */
  goOnAbove(cause: ReignCause): void {
    const { accepted, options } = this.state
    if (accepted === null) return this.elect()
    this.claim(cause, options.quorum ? [] : [Reigns.ref(accepted)])
  }

  /** Sets a timer for when a higher node may preempt. */
  armPreemption(): void {
    const { options, peers, phase, self } = this.state
    if (phase._tag !== "hosting" || !options.preempt) return
    let soonest = Infinity
    for (const [id, peer] of peers) {
      if (id > self && peer.live && peer.preempts) {
        soonest = Math.min(soonest, peer.upSince + options.preemptAfterMs - this.moment.now)
      }
    }
    if (soonest < Infinity) {
      this.outputs.push({ _tag: "timer", name: "preempt", ms: Math.max(soonest, options.repeatMs) })
    }
  }

  /**
   * Asks for a handover to a higher node, unless that node is overloaded. If this node is overloaded, any healthy node
   * will do. A node that handed over to a lower one was overloaded, whatever is known here, so it must be healthy too.
   */
  wishPreemption(): void {
    const { cause, departed, options, over, peers, phase, self } = this.state
    const { now, tooSlow, well } = this.moment
    const isSlow = tooSlow.includes(self)
    const gaveUp = cause === "handover" ? over.map(({ host }) => host) : []
    if (phase._tag !== "hosting" || !options.preempt) return
    const ripe = livePeers(this.state).filter((id) => {
      const peer = peers.get(id)!
      const isFit = isSlow || gaveUp.includes(id) ? well.includes(id) : !tooSlow.includes(id)
      return isFit && !departed.has(id) && (isSlow || id > self) && peer.preempts &&
        now - peer.upSince >= options.preemptAfterMs
    })
    const highest = ripe.at(-1)
    if (highest !== undefined && hosts(this.state)) this.outputs.push({ _tag: "wish", to: highest })
    this.armPreemption()
  }
}

const recoveriesIn = (reign: Reign | null): Pick<Reign, "recoveries"> =>
  reign?.recoveries === undefined ? {} : { recoveries: reign.recoveries }

export const dedupe = (refs: ReadonlyArray<ReignRef>): ReadonlyArray<ReignRef> =>
  refs.filter((ref, at) => refs.findIndex((other) => Reigns.equals(ref, other)) === at)
