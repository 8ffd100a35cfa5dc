/** Explains why there is no host: the broker is unavailable, or a majority is missing. */
import { Effect } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { majority } from "../../../core/raft/Quorum.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { Election } from "../../../services/Election.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { Medium } from "../../../services/network/Medium.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { inline } from "../../network/queues/Subscribers.ts"

/** How many node names are remembered, including those of nodes that have left. */
const namesMax = 256

export interface NoHostReason {
  readonly broker: string | null
  /** The names of the missing members. */
  readonly missing: ReadonlyArray<string>
}

export const make = Effect.gen(function*() {
  const election = yield* Election
  const detector = yield* FailureDetector
  const medium = yield* Medium
  const { name, peerId } = yield* NodeIdentity
  const names = new Map<PeerId, string>([[peerId, name]])
  const nameOf = (peer: PeerId): string => names.get(peer) ?? election.servers?.nameOf(peer) ?? peer.slice(0, 8)
  yield* detector.watch(
    inline((change) => {
      if (change._tag !== "up") return
      setBounded(names, change.peer.peerId, change.peer.name, namesMax)
    })
  )

  const missing = Effect.gen(function*() {
    const { role } = yield* election.standing
    if (role !== "electing") return []
    const { voters } = yield* election.status
    const health = yield* detector.health
    const away = voters.filter((voter) => voter !== peerId && health.get(voter)?.state !== "up")
    return voters.length - away.length >= majority(voters.length) ? [] : away.map(nameOf)
  })
  const now = Effect.map(missing, (missing): NoHostReason => ({ broker: medium.away(), missing }))
  return { nameOf, now }
})
