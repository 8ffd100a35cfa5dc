/** Becoming the host: ELECTION to the higher nodes, then COORDINATOR to all. */
import type { Epoch, PeerId } from "../../../protocol/Ids.ts"
import type { Reign, ReignCause, ReignRef } from "../../../protocol/Reign.ts"
import * as Reigns from "../../../protocol/Reign.ts"
import type { Draft } from "./Draft.ts"
import { shouldOutbid, trustsEpoch } from "./Epochs.ts"
import { resume, sendCoordinator } from "./Hosting.ts"
import { type Grounds, livePeers } from "./State.ts"

/**
 * An overloaded higher node can answer OK forever without completing a claim, so after this many rounds a node claims
 * regardless.
 */
const deferralsMax = 2

/** A guest that has lost a host waits instead of listening, so that it follows that host again when it is back. */
const awaitHost = (draft: Draft): void =>
  draft.state.lossCause === "start" ? draft.enter({ _tag: "listening" }, draft.state.options.listenMs) : wait(draft)

/** Listens for a host, and checks again shortly whether this node is still held back. */
export const holdBack = (draft: Draft): void => {
  withdraw(draft)
  draft.enter({ _tag: "listening" }, draft.state.options.repeatMs)
}

/** Sends ELECTION to the higher nodes among `candidates`, or claims if there are none. */
export const elect = (draft: Draft, candidates: Iterable<PeerId> = livePeers(draft.state)): void => {
  if (draft.awaitsMatch) return awaitHost(draft)
  if (draft.isHeldBack) return holdBack(draft)
  const higher = [...candidates].filter((id) => id > draft.state.self)
  const isOverdue = (draft.state.deferrals ?? 0) >= deferralsMax
  if (higher.length === 0 || isOverdue || draft.moment.isEntitled === true) return claim(draft, draft.state.lossCause)
  withdraw(draft)
  for (const id of higher) draft.send(id, { _tag: "election", epoch: draft.state.highest })
  draft.enter({ _tag: "electing" }, draft.timeoutMs("okMs", higher))
}

/** Tries again later. */
export const wait = (draft: Draft): void => {
  withdraw(draft)
  draft.enter({ _tag: "waiting" }, draft.timeoutMs("coordinatorMs"))
}

/** Withdraws the claim, and notifies every peer that has accepted it or still might, reachable or not. */
export const withdraw = (draft: Draft): void => {
  const { peers, phase } = draft.state
  if (phase._tag !== "claiming") return
  for (const id of peers.keys()) draft.send(id, { _tag: "withdrawn", reign: Reigns.ref(phase.reign) })
}

/**
 * Announces a reign above all epochs seen. With the previous hosts' consent (`over`) it begins at once, otherwise when
 * every live peer has accepted it.
 */
export const claim = (draft: Draft, cause: ReignCause, over: ReadonlyArray<ReignRef> = []): void => {
  if (draft.awaitsMatch) return awaitHost(draft)
  if (draft.isHeldBack && over.length === 0) return holdBack(draft)
  if (over.length === 0) draft.raise(draft.moment.unseenEpoch?.() ?? 0)
  const { accepted, highest, options, self } = draft.state
  const peers = livePeers(draft.state)
  const ref: ReignRef = { epoch: (highest + 1) as Epoch, host: self }
  const kept = accepted === null ? { root: ref } : Reigns.storedPartOf(accepted)
  const reign: Reign = { ...kept, ...ref, members: [self, ...peers].sort().slice(0, Reigns.membersMax) }
  draft.raise(reign.epoch)
  draft.set({ pending: null, deferrals: 0 })
  if (over.length > 0) {
    begin(draft, reign, { cause, over })
    for (const id of peers) sendCoordinator(draft, id)
    return
  }
  const answers = { accepted: new Set<PeerId>(), holding: new Map<PeerId, ReignRef>() }
  draft.enter({ _tag: "claiming", reign, cause, ...answers }, draft.timeoutMs("coordinatorMs"))
  for (const id of peers) sendClaim(draft, id)
  draft.outputs.push({ _tag: "timer", name: "repeat", ms: options.repeatMs })
  settleClaim(draft)
}

const distinct = (refs: ReadonlyArray<ReignRef>): ReadonlyArray<ReignRef> =>
  refs.filter((ref, at) => refs.findIndex((other) => Reigns.equals(ref, other)) === at)

/** Begins the claimed reign once every live peer has answered. */
export const settleClaim = (draft: Draft): void => {
  const { phase } = draft.state
  if (phase._tag !== "claiming") return
  const { accepted, cause, holding, reign } = phase
  const others = livePeers(draft.state).filter((id) => !accepted.has(id))
  if (others.some((id) => !holding.has(id))) return
  const held = others.map((id) => holding.get(id)!)
  if (held.length > 0) {
    // Their hosts have yielded to this claim. Naming those reigns is enough for their followers to switch.
    const yielded = held.every((ref) => accepted.has(ref.host))
    return yielded ? claim(draft, cause, distinct(held)) : wait(draft)
  }
  if (draft.moment.isCutOff === true && accepted.size === 0) wait(draft)
  else begin(draft, reign, { cause, over: [] })
}

/** Sends COORDINATOR for a claim that is not settled yet. */
export const sendClaim = (draft: Draft, to: PeerId): void => {
  const { phase } = draft.state
  if (phase._tag === "claiming") {
    draft.send(to, { _tag: "coordinator", reign: phase.reign, cause: phase.cause, over: [] })
  }
}

const begin = (draft: Draft, reign: Reign, grounds: Grounds): void => {
  draft.accept(reign, grounds)
  resume(draft)
}

/** The offer was not taken. This node continues, above any epoch that the other may have claimed meanwhile. */
export const takeBack = (draft: Draft): void => {
  draft.raise(draft.state.highest + 1)
  // The successor's answer may be stuck in a queue. A reign begun without it would outrank the play of its own.
  if (draft.moment.isCutOff === true) return wait(draft)
  // Not by consent: the successor may have ordered events, so the logs must be synced first.
  claimHigherEpoch(draft, "silence")
}

/** A peer is bound to a higher reign that has no host, so this node continues its own above it. */
export const overtake = (draft: Draft, from: PeerId, reign: ReignRef): void => {
  if (!shouldOutbid(draft, from)) return
  if (trustsEpoch(draft, from, reign)) draft.raise(reign.epoch)
  claimHigherEpoch(draft, "heal")
}

/** Continues this node's reign above all epochs seen. */
const claimHigherEpoch = (draft: Draft, cause: ReignCause): void => {
  const { accepted } = draft.state
  return accepted === null ? elect(draft) : claim(draft, cause, [Reigns.ref(accepted)])
}
