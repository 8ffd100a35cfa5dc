/**
 * Manual recovery of a quorum that has lost its majority for good. The remaining members start a new line of reigns
 * from the newest log among them.
 */
import type { Epoch, PeerId } from "../../protocol/Ids.ts"
import * as Reigns from "../../protocol/Reign.ts"
import { majority } from "../raft/Quorum.ts"
import { dedupe, type Draft } from "./Draft.ts"
import { isLive, type State } from "./State.ts"

/** The reachable members of the newest known reign. Null if they are a majority, or if none is needed. */
const left = (state: State): ReadonlyArray<PeerId> | null => {
  const { newest, options, self } = state
  if (!options.quorum || newest === null) return null
  const there = newest.members.filter((id) => id === self || isLive(state, id))
  return there.length >= majority(newest.members.length) ? null : there
}

/** Whether no node can host without the missing members. */
export const isStuck = (state: State): boolean => left(state) !== null

export const onRecover = (draft: Draft): void => {
  const { accepted, highest, lossCause, newest, peers, self } = draft.state
  const remaining = left(draft.state)
  if (remaining === null || newest === null) return
  // If every member is gone, a node that was only following them has the best log that is left.
  const members = remaining.length > 0 ? remaining : [self]
  // A non-member has no log to continue from, so it forwards the request.
  if (!members.includes(self)) return members.slice(-1).forEach((id) => draft.send(id, { _tag: "recover" }))
  const ref: Reigns.ReignRef = { epoch: highest + 1 as Epoch, host: self }
  const reign: Reigns.Reign = { ...ref, members, root: ref, recoveries: (newest.recoveries ?? 0) + 1 }
  const known = [newest, accepted, ...members.map((id) => peers.get(id)?.reported ?? null)]
  const over = dedupe(known.filter((one) => one !== null).map(Reigns.ref)).slice(0, Reigns.overMax)
  draft.announce(reign, { cause: lossCause, over }, Reigns.ref(newest))
}
