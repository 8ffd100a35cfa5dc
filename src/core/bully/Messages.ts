/** The handlers for messages from peers. */
import type { BullyMessage } from "../../protocol/Bully.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import * as Reigns from "../../protocol/Reign.ts"
import type { Draft } from "./Draft.ts"
import { onRecover } from "./Recovering.ts"
import type { Claiming } from "./State.ts"
import { follows, hasQuorum, hosts, isLive, reigns } from "./State.ts"
import { verified } from "./Verification.ts"
import * as Weight from "./Weight.ts"

type MessageOf<T extends BullyMessage["_tag"]> = Extract<BullyMessage, { readonly _tag: T }>

export const onMessage = (draft: Draft, from: PeerId, message: BullyMessage): void => {
  const { accepted, pending, phase, self } = draft.state
  switch (message._tag) {
    case "election":
      return onElection(draft, from, message.epoch)
    case "hosted":
      return onHosted(draft, from, message.reign)
    case "ok":
      if (phase._tag === "electing" && from > self) {
        draft.set({ deferrals: (draft.state.deferrals ?? 0) + 1 })
        draft.enter({ _tag: "awaiting" }, draft.timeoutMs("coordinatorMs"))
      }
      return
    case "coordinator":
      return onCoordinator(draft, from, message)
    case "accepted":
      return onAccepted(draft, from, message.reign)
    case "refused":
      return onRefused(draft, from, message)
    case "reign-query":
      return draft.send(from, { _tag: "reign-answer", nonce: message.nonce, reign: accepted })
    case "reign-answer":
      return onReignAnswer(draft, from, message)
    case "probe":
      // Only a current host answers a probe.
      if (phase._tag === "hosting" || phase._tag === "handing") {
        draft.send(from, { _tag: "probe-answer", nonce: message.nonce })
      }
      return
    case "probe-answer":
      if (accepted?.host === from) {
        if (pending !== null) draft.refuse(pending.from, pending.reign)
        for (const id of draft.state.askers) draft.send(id, { _tag: "hosted", reign: Reigns.ref(accepted) })
        draft.set({ pending: null, askers: new Set() })
        draft.outputs.push({ _tag: "cancel", name: "probe" })
      }
      return
    case "withdrawn":
      return onWithdrawn(draft, message.reign)
    case "heal-offer":
      return onHealOffer(draft, from, message)
    case "recover":
      return onRecover(draft)
    case "heal-yield":
      return onHealYield(draft, from, message)
    case "hand-over":
      if (
        message.to === self && phase._tag === "following" && from === accepted?.host
        && Reigns.equals(accepted, message.reign)
      ) {
        draft.outputs.push({ _tag: "offer", reign: message.reign, cuts: message.cuts })
      }
      return
  }
}

const onElection = (draft: Draft, from: PeerId, epoch: number): void => {
  draft.see(epoch)
  const { accepted, phase, self } = draft.state
  if (phase._tag === "hosting") return draft.tell(from)
  // An OK promises a claim, which a guest without a match cannot make.
  if (from > self || draft.awaitsMatch) return
  draft.send(from, { _tag: "ok", epoch: draft.state.highest })
  if (phase._tag !== "following") return
  // A host that asks for an election has given its reign up.
  if (accepted?.host === from) {
    draft.set({ void: true })
    return draft.lose("silence")
  }
  // The sender has lost a host that this node still sees. The news of its death may not have arrived here yet.
  draft.set({ askers: new Set(draft.state.askers).add(from) })
  draft.probeHost()
}

/** A peer reports a host that this node cannot reach or does not hear from. */
const onHosted = (draft: Draft, from: PeerId, reign: Reigns.ReignRef): void => {
  draft.see(reign.epoch)
  const { phase } = draft.state
  if (phase._tag !== "electing" && phase._tag !== "awaiting" && phase._tag !== "waiting") return
  // Heartbeats report a reign only when it changes, and a delayed message may have overwritten that report. Without
  // this correction, a node would never see that a member has joined another line, and would wait for it forever.
  draft.peer(from, { reported: reign })
  // An unreachable host will soon be linked through other nodes.
  if (isLive(draft.state, reign.host)) draft.outputs.push({ _tag: "renew", peer: reign.host })
}

// -------------------------------------------------------------------- claims

const onCoordinator = (draft: Draft, from: PeerId, message: MessageOf<"coordinator">): void => {
  const { after, over, reign } = message
  // Only the claimant itself may send a claim.
  if (reign.host !== from) return
  if (!draft.believes(from, reign)) return draft.see(reign.epoch)
  draft.see(reign.epoch)
  // The sender has moved on to a newer reign, so this message was delayed.
  const { reported = null } = draft.state.peers.get(from) ?? {}
  if (reported !== null && Reigns.compare(reported, reign) > 0) return
  draft.peer(from, { reported: Reigns.ref(reign) })
  const { accepted, options, pending, phase } = draft.state
  if (Reigns.equals(accepted, reign)) {
    if (phase._tag === "following") draft.send(from, { _tag: "accepted", reign: Reigns.ref(reign) })
    else draft.follow(reign, message)
    return
  }
  if (accepted !== null && reign.epoch <= accepted.epoch) {
    draft.refuse(from, reign)
    return draft.offerHeal(from)
  }
  if (accepted !== null && (accepted.host === from || over.some((ref) => Reigns.equals(ref, accepted)))) {
    return draft.follow(reign, message)
  }
  // The claimant counts votes among the members of an older reign than this node has accepted, or of another line.
  const outdated = options.quorum && accepted !== null && (after === null || Reigns.compare(after, accepted) < 0)
  draft.recognize(reign)
  const isForeign = !draft.isOfMyLine(reign)
  if (isForeign) draft.set({ foreign: reign })
  if (outdated || isForeign) {
    draft.refuse(from, reign)
    return draft.offerHeal(from)
  }
  switch (phase._tag) {
    case "hosting":
    case "handing":
      // Without its majority this node has shown nothing that it ordered, so the newer reign wins.
      if (!hasQuorum(draft.state)) return draft.follow(reign, message)
      // Two hosts have just discovered each other, so they negotiate.
      draft.refuse(from, reign)
      return draft.offerHeal(from)
    case "claiming":
      // The later claim wins. Within one epoch, the higher node's does.
      return Reigns.compare(reign, phase.reign) < 0 ? draft.refuse(from, reign) : draft.follow(reign, message)
    case "following":
      if (!draft.hostAlive) return draft.follow(reign, message)
      // The host is already being probed for this claim.
      if (Reigns.equals(pending?.reign ?? null, reign)) return
      draft.set({ pending: { from, reign, cause: message.cause, over } })
      return draft.probeHost()
    default:
      return draft.follow(reign, message)
  }
}

const onAccepted = (draft: Draft, from: PeerId, reign: Reigns.ReignRef): void => {
  draft.peer(from, { reported: reign, unanswered: 0, refused: false })
  if (Reigns.equals(reign, draft.state.accepted)) draft.peer(from, { overruled: 0 })
  const { phase, self } = draft.state
  if (phase._tag === "claiming" && Reigns.equals(phase.reign, reign)) {
    const holding = new Map(phase.holding)
    holding.delete(from)
    draft.set({ phase: { ...phase, holding, accepted: new Set(phase.accepted).add(from) } })
    return draft.settleClaim()
  }
  if (reign.host !== self || reigns(draft.state)) return
  // The claim was withdrawn before it was accepted.
  draft.send(from, { _tag: "withdrawn", reign })
}

const onWithdrawn = (draft: Draft, reign: Reigns.ReignRef): void => {
  if (Reigns.equals(draft.state.pending?.reign ?? null, reign)) draft.set({ pending: null })
  if (!Reigns.equals(draft.state.accepted, reign)) return
  draft.set({ void: true })
  const { pending, phase } = draft.state
  if (phase._tag !== "following") return
  if (pending === null) draft.wait()
  else draft.follow(pending.reign, pending)
}

const onRefused = (draft: Draft, from: PeerId, message: MessageOf<"refused">): void => {
  draft.peer(from, { unanswered: 0 })
  if (message.reign !== null) draft.learn(from, message.reign)
  const { accepted, phase } = draft.state
  if (phase._tag === "claiming" && Reigns.equals(phase.reign, message.claimed)) {
    onClaimRefused(draft, from, message, phase)
  } else if (phase._tag === "hosting" && Reigns.equals(accepted, message.claimed)) onReignRefused(draft, from, message)
}

const onClaimRefused = (
  draft: Draft,
  from: PeerId,
  { hostLive, reign: other }: MessageOf<"refused">,
  phase: Claiming
): void => {
  const { accepted, options, self } = draft.state
  if (other === null) return
  if (!draft.isOfMyLine(other) && !phase.reign.members.includes(from)) {
    // Once this side has a host again, the two hosts negotiate.
    draft.set({ phase: { ...phase, aside: new Set(phase.aside).add(from) } })
    return draft.settleClaim()
  }
  if (!hostLive || other.host === self) {
    // Another node has taken this epoch, or this claim counted the members of an outdated reign.
    const outdated = options.quorum && !Reigns.equals(draft.state.newest, phase.after)
    if (other.epoch >= phase.reign.epoch || outdated) {
      if (draft.heeds(from)) draft.claim(phase.cause, phase.over)
      else draft.settleClaim()
    } else if (options.quorum && !phase.reign.members.includes(from)) {
      draft.set({ phase: { ...phase, aside: new Set(phase.aside).add(from) } })
      draft.settleClaim()
    }
    return
  }
  if (other.host === from) {
    // The refusal comes from the host itself.
    if (Reigns.equals(other, accepted)) return draft.follow(other, draft.state)
    const isNews = isNewer(other, accepted) && draft.believes(from, other)
    return isNews ? draft.follow(other, { cause: "silence", over: [] }) : draft.wait()
  }
  // There is a host that this node cannot reach yet.
  if (!isLive(draft.state, other.host)) return draft.wait()
  draft.set({ phase: { ...phase, holding: new Map(phase.holding).set(from, Reigns.ref(other)) } })
  draft.settleClaim()
}

const isNewer = (reign: Reigns.ReignRef, than: Reigns.ReignRef | null): boolean =>
  than === null || reign.epoch > than.epoch

const onReignRefused = (draft: Draft, from: PeerId, { hostLive, reign: other }: MessageOf<"refused">): void => {
  const { accepted, self } = draft.state
  if (other === null || accepted === null) return
  draft.peer(from, { reported: Reigns.ref(other), refused: true })
  // If that host follows this node, the peer's information is out of date.
  if (hostLive && other.host !== self && !follows(draft.state, other.host)) {
    if (isLive(draft.state, other.host)) draft.offerHeal(other.host)
  } else if (other.epoch >= accepted.epoch) {
    // The peer is bound to a reign without a visible host, perhaps a failed claim. Continue above it.
    draft.overtake(from, other)
  }
}

const onReignAnswer = (draft: Draft, from: PeerId, message: MessageOf<"reign-answer">): void => {
  const { reign } = message
  if (reign !== null) {
    draft.learn(from, reign)
    draft.peer(from, { reported: Reigns.ref(reign) })
    const { accepted, phase, self } = draft.state
    const concerned = phase._tag === "verifying" || (phase._tag === "following" && accepted?.host === from)
    const isNews = reign.host !== self && isNewer(reign, accepted) && draft.believes(from, reign)
    if (concerned && draft.isOfMyLine(reign) && isNews) {
      if (isLive(draft.state, reign.host)) return draft.follow(reign, { cause: "silence", over: [] })
      // The current host is unreachable from this node.
      draft.set({ void: true })
      return draft.wait()
    }
  }
  const { phase } = draft.state
  if (phase._tag === "verifying" && phase.nonce === message.nonce) verified(draft, from)
}

// -------------------------------------------------------------------- healing

const onHealOffer = (draft: Draft, from: PeerId, message: MessageOf<"heal-offer">): void => {
  draft.see(message.reign.epoch)
  const { accepted, options } = draft.state
  if (!hosts(draft.state) || accepted === null || message.reign.host !== from) return
  const mine = Reigns.ref(accepted)
  // Only this node knows that its match is a stored one, so it overrules the other's verdict too.
  const isOutranked = message.weight.seq <= (draft.moment.weight.outranksUpTo ?? -1)
    && Weight.recoveriesOf(message) <= Weight.recoveriesOf(draft)
    && !(options.quorum && accepted.members.includes(from))
  if (isOutranked) return draft.offerHeal(from, message.reign)
  if (Reigns.equals(message.lighter, mine)) return giveWay(draft, from, message.reign)
  if (Reigns.compare(mine, message.reign) < 0) return draft.offerHeal(from)
  const weighed = { reign: mine, weight: draft.weight }
  // With a quorum, if both are in the same cluster, a majority of the other reign's members has moved to this one.
  const succeeded = options.quorum && accepted.members.includes(from)
    && Weight.recoveriesOf(weighed) === Weight.recoveriesOf(message)
  const heavier = succeeded || Weight.compare(weighed, message) > 0
  return heavier ? draft.offerHeal(from, message.reign) : giveWay(draft, from, message.reign)
}

const giveWay = (draft: Draft, to: PeerId, reign: Reigns.ReignRef): void => {
  draft.send(to, { _tag: "heal-yield", reign: Reigns.ref(draft.state.accepted!), to: reign })
  draft.enter({ _tag: "yielding", to: reign }, draft.timeoutMs("coordinatorMs", [to]))
}

const onHealYield = (draft: Draft, from: PeerId, message: MessageOf<"heal-yield">): void => {
  const { accepted, phase } = draft.state
  draft.see(message.reign.epoch)
  if (accepted === null || !Reigns.equals(accepted, message.to) || message.reign.host !== from) return
  // Both hosts may have yielded, because their offers crossed. The higher reign then wins.
  const crossed = phase._tag === "yielding" && Reigns.equals(phase.to, message.reign)
    && Reigns.compare(accepted, message.reign) > 0
  if (phase._tag === "hosting" || crossed) draft.claim("heal", [Reigns.ref(accepted), Reigns.ref(message.reign)])
}
