/** The handlers for messages from peers. */
import type { BullyMessage } from "../../../protocol/Bully.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import * as Reigns from "../../../protocol/Reign.ts"
import { claim, overtake, settleClaim, wait } from "./Claiming.ts"
import type { Draft } from "./Draft.ts"
import { learn, see, shouldOutbid, trustsEpoch } from "./Epochs.ts"
import { follow, lose, probeHost } from "./Following.ts"
import { offerHeal, onHealOffer, onHealYield } from "./Healing.ts"
import { sendCoordinator } from "./Hosting.ts"
import type { Claiming } from "./State.ts"
import { follows, isLive, reigns } from "./State.ts"
import { verified } from "./Verification.ts"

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
  see(draft, epoch)
  const { accepted, phase, self } = draft.state
  if (phase._tag === "hosting") return sendCoordinator(draft, from)
  // An OK promises a claim, which this node may be unable to make.
  if (from > self || draft.awaitsMatch || draft.isHeldBack) return
  draft.send(from, { _tag: "ok", epoch: draft.state.highest })
  if (phase._tag !== "following") return
  // A host that asks for an election has given its reign up.
  if (accepted?.host === from) {
    draft.set({ void: true })
    return lose(draft, "silence")
  }
  // The sender has lost a host that this node still sees. The news of its death may not have arrived here yet.
  draft.set({ askers: new Set(draft.state.askers).add(from) })
  probeHost(draft)
}

/** A peer reports a host that this node cannot reach or does not hear from. */
const onHosted = (draft: Draft, from: PeerId, reign: Reigns.ReignRef): void => {
  see(draft, reign.epoch)
  const { phase } = draft.state
  if (phase._tag !== "electing" && phase._tag !== "awaiting" && phase._tag !== "waiting") return
  // Heartbeats report a reign only when it changes, and a delayed message may have overwritten that report.
  draft.peer(from, { reported: reign })
  // An unreachable host will soon be linked through other nodes.
  if (isLive(draft.state, reign.host)) draft.outputs.push({ _tag: "renew", peer: reign.host })
}

// -------------------------------------------------------------------- claims

const onCoordinator = (draft: Draft, from: PeerId, message: MessageOf<"coordinator">): void => {
  const { over, reign } = message
  // Only the claimant itself may send a claim.
  if (reign.host !== from) return
  if (!trustsEpoch(draft, from, reign)) return see(draft, reign.epoch)
  see(draft, reign.epoch)
  // The sender has moved on to a newer reign, so this message was delayed.
  const { reported = null } = draft.state.peers.get(from) ?? {}
  if (reported !== null && Reigns.compare(reported, reign) > 0) return
  draft.peer(from, { reported: Reigns.ref(reign) })
  const { accepted, pending, phase } = draft.state
  if (Reigns.equals(accepted, reign)) {
    if (phase._tag === "following") draft.send(from, { _tag: "accepted", reign: Reigns.ref(reign) })
    else follow(draft, reign, message)
    return
  }
  const hasConsent = accepted?.host === from || over.some((ref) => Reigns.equals(ref, accepted))
  const isStale = accepted !== null && reign.epoch <= accepted.epoch
  if (isStale) {
    draft.refuse(from, reign)
    return offerHeal(draft, from)
  }
  if (hasConsent) return follow(draft, reign, message)
  switch (phase._tag) {
    case "hosting":
    case "handing":
      // Two hosts have just discovered each other, so they negotiate.
      draft.refuse(from, reign)
      return offerHeal(draft, from)
    case "claiming":
      // The later claim wins. Within one epoch, the higher node's does.
      return Reigns.compare(reign, phase.reign) < 0 ? draft.refuse(from, reign) : follow(draft, reign, message)
    case "following":
      if (!draft.hostAlive) return follow(draft, reign, message)
      // The host is already being probed for this claim.
      if (Reigns.equals(pending?.reign ?? null, reign)) return
      draft.set({ pending: { from, reign, cause: message.cause, over } })
      return probeHost(draft)
    default:
      return follow(draft, reign, message)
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
    return settleClaim(draft)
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
  if (pending === null) wait(draft)
  else follow(draft, pending.reign, pending)
}

const onRefused = (draft: Draft, from: PeerId, message: MessageOf<"refused">): void => {
  draft.peer(from, { unanswered: 0 })
  if (message.reign !== null) learn(draft, from, message.reign)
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
  const { accepted, self } = draft.state
  if (other === null) return
  if (!hostLive || other.host === self) {
    if (other.epoch < phase.reign.epoch) return
    // Another node has taken this epoch.
    return shouldOutbid(draft, from) ? claim(draft, phase.cause) : settleClaim(draft)
  }
  if (other.host === from) {
    // The refusal comes from the host itself.
    if (Reigns.equals(other, accepted)) return follow(draft, other, draft.state)
    const isNews = isNewer(other, accepted) && trustsEpoch(draft, from, other)
    return isNews ? follow(draft, other, { cause: "silence", over: [] }) : wait(draft)
  }
  // There is a host that this node cannot reach yet.
  if (!isLive(draft.state, other.host)) return wait(draft)
  draft.set({ phase: { ...phase, holding: new Map(phase.holding).set(from, Reigns.ref(other)) } })
  settleClaim(draft)
}

const isNewer = (reign: Reigns.ReignRef, than: Reigns.ReignRef | null): boolean =>
  than === null || reign.epoch > than.epoch

const onReignRefused = (draft: Draft, from: PeerId, { hostLive, reign: other }: MessageOf<"refused">): void => {
  const { accepted, self } = draft.state
  if (other === null || accepted === null) return
  draft.peer(from, { reported: Reigns.ref(other), refused: true })
  // If that host follows this node, the peer's information is out of date.
  if (hostLive && other.host !== self && !follows(draft.state, other.host)) {
    if (isLive(draft.state, other.host)) offerHeal(draft, other.host)
  } else if (other.epoch >= accepted.epoch) {
    // The peer is bound to a reign without a visible host, perhaps a failed claim. Continue above it.
    overtake(draft, from, other)
  }
}

const onReignAnswer = (draft: Draft, from: PeerId, message: MessageOf<"reign-answer">): void => {
  const { reign } = message
  if (reign !== null) {
    learn(draft, from, reign)
    draft.peer(from, { reported: Reigns.ref(reign) })
    const { accepted, phase, self } = draft.state
    const concerned = phase._tag === "verifying" || (phase._tag === "following" && accepted?.host === from)
    const isNews = reign.host !== self && isNewer(reign, accepted) && trustsEpoch(draft, from, reign)
    if (concerned && isNews) {
      if (isLive(draft.state, reign.host)) return follow(draft, reign, { cause: "silence", over: [] })
      // The current host is unreachable from this node.
      draft.set({ void: true })
      return wait(draft)
    }
  }
  const { phase } = draft.state
  if (phase._tag === "verifying" && phase.nonce === message.nonce) verified(draft, from)
}
