/** A host that was stalled asks its peers for their reigns before it resumes. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { ref } from "../../../protocol/Reign.ts"
import { holdBack, takeBack, wait } from "./Claiming.ts"
import type { Draft } from "./Draft.ts"
import { resume, sendCoordinator } from "./Hosting.ts"
import { livePeers } from "./State.ts"

/** A host or claimant may have been deposed during its stall. */
export const onStalled = (draft: Draft): void => {
  const { phase } = draft.state
  const offered = phase._tag === "handing" || phase._tag === "yielding"
  if (phase._tag === "claiming") return wait(draft)
  if (phase._tag !== "hosting" && !offered) return
  const live = livePeers(draft.state)
  if (live.length === 0) return
  draft.set({ nonce: draft.state.nonce + 1 })
  draft.enter(
    { _tag: "verifying", nonce: draft.state.nonce, missing: new Set(live), offered },
    draft.timeoutMs("coordinatorMs")
  )
  for (const id of live) draft.send(id, { _tag: "reign-query", nonce: draft.state.nonce })
}

/** The peer has answered, or is gone. */
export const verified = (draft: Draft, id: PeerId): void => {
  const { phase } = draft.state
  if (phase._tag !== "verifying") return
  const missing = new Set(phase.missing)
  missing.delete(id)
  if (missing.size > 0) return draft.set({ phase: { ...phase, missing } })
  // Its links closed during the stall, and the peers may be playing without it. Listen first, as after a start.
  if (livePeers(draft.state).length === 0) return draft.enter({ _tag: "listening" }, draft.state.options.listenMs)
  settleVerification(draft, phase.offered)
}

/** No peer knows a newer reign. A reign that was offered to another node continues only under a new epoch. */
export const settleVerification = (draft: Draft, offered: boolean): void => {
  if (draft.isHeldBack) return stepDown(draft)
  if (offered) return takeBack(draft)
  const { phase } = draft.state
  resume(draft)
  // A restarted peer's heartbeats report this reign although it does not follow yet, so it would never be told.
  const returned = phase._tag === "verifying" ? phase.returned : undefined
  for (const id of livePeers(draft.state)) if (returned?.has(id) === true) sendCoordinator(draft, id)
}

/** A peer that has gone may have played on during the stall. A peer that was awake knows better, and can take over. */
export const stepDown = (draft: Draft): void => {
  for (const id of livePeers(draft.state)) draft.send(id, { _tag: "withdrawn", reign: ref(draft.state.accepted!) })
  holdBack(draft)
}
