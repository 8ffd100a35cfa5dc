/** What a host does during its reign: it announces the reign to its peers, and makes way for a higher node. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { preemptor } from "../Preemption.ts"
import type { Draft } from "./Draft.ts"
import { follows, hosts } from "./State.ts"

/** A peer that refused is retried this many intervals later than one that has not answered. */
const refusedPauses = 9
/** After this many unanswered messages, a peer's stream is considered stuck. */
const resendsMax = 10

/** Starts or resumes hosting the accepted reign. */
export const resume = (draft: Draft): void => {
  draft.enter({ _tag: "hosting" }, null)
  draft.outputs.push({ _tag: "timer", name: "repeat", ms: draft.state.options.repeatMs })
  armPreemption(draft)
}

/** Sends COORDINATOR to a peer that may not know this node's reign. */
export const sendCoordinator = (draft: Draft, to: PeerId): void => {
  const { accepted, cause, over } = draft.state
  if (accepted === null) return
  const unanswered = (draft.state.peers.get(to)?.unanswered ?? 0) + 1
  if (unanswered % resendsMax === 0) draft.outputs.push({ _tag: "renew", peer: to })
  draft.peer(to, { toldAt: draft.moment.now, unanswered })
  draft.send(to, { _tag: "coordinator", reign: accepted, cause, over })
}

/** Repeats COORDINATOR to the peers that do not follow yet. */
export const resendCoordinator = (draft: Draft): void => {
  const { options, peers, self } = draft.state
  for (const [id, peer] of peers) {
    const patience = draft.timeoutMs("repeatMs", [id]) + (peer.refused ? refusedPauses * options.repeatMs : 0)
    if (peer.live && !follows(draft.state, id) && draft.moment.now - peer.toldAt >= patience) sendCoordinator(draft, id)
  }
  if (draft.moment.tooSlow.includes(self)) requestPreemption(draft)
}

/** Sets a timer for when a higher node may preempt. */
export const armPreemption = (draft: Draft): void => {
  const { options, peers, phase, self } = draft.state
  if (phase._tag !== "hosting" || !options.preempt) return
  let soonest = Infinity
  for (const [id, peer] of peers) {
    if (id > self && peer.live && peer.preempts) {
      soonest = Math.min(soonest, peer.upSince + options.preemptAfterMs - draft.moment.now)
    }
  }
  if (soonest < Infinity) {
    draft.outputs.push({ _tag: "timer", name: "preempt", ms: Math.max(soonest, options.repeatMs) })
  }
}

/** Asks for a handover if a peer should preempt this host. */
export const requestPreemption = (draft: Draft): void => {
  const { options, peers, phase, self } = draft.state
  if (phase._tag !== "hosting" || !options.preempt) return
  const ready = [...peers].filter(([, { isLeaving, live, preempts, upSince }]) =>
    live && preempts && !isLeaving && draft.moment.now - upSince >= options.preemptAfterMs
  )
  const to = preemptor(self, ready.map(([id]) => id), draft.state, draft.moment)
  if (to !== undefined && hosts(draft.state)) draft.outputs.push({ _tag: "request-handover", to })
  armPreemption(draft)
}
