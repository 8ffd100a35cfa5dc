/**
 * What a disk that is full, failing or hung means for a server's rooms. If other servers can store, it leaves the rooms and
 * the players to them. Otherwise the rooms wait, and the server stays in service to tell the players why.
 */
import { Effect, Layer } from "effect"
import { majority } from "../../../core/raft/Quorum.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { Election } from "../../../services/Election.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as NodeLabels from "../../../services/node/NodeLabels.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { DiskHealth, storageUp } from "../../../services/storage/DiskHealth.ts"
import { Journal, noJournal } from "../../../services/storage/Journal.ts"

const checkEveryMs = 250

export interface StorageWait {
  /** Whether this node's own disk is the problem, or one of them. */
  readonly isOwn: boolean
  /** The servers that can take over. Empty if no move can be stored anywhere. */
  readonly relief: ReadonlyArray<PeerId>
  /** Whether this node's clients wait for the room. */
  readonly holds: (room: RoomId) => boolean
}

/** Returns a function that finds the present wait, or null if this node's clients are not affected. */
export const make: Effect.Effect<
  () => StorageWait | null,
  never,
  ClusterConfig | Election | FailureDetector | NodeIdentity
> = Effect
  .gen(function*() {
    const health = yield* DiskHealth
    if (health === null) return () => null
    const { quorum: hasQuorum } = yield* ClusterConfig
    const { peerId: self } = yield* NodeIdentity
    const election = yield* Election
    const detector = yield* FailureDetector
    const journal = yield* Journal
    // Without its Raft log, a node can neither follow a new host nor apply a committed game's moves.
    const isHeld = (room: RoomId): boolean =>
      journal === noJournal || election.now().role === "electing" || journal.keptUpTo(room) !== Infinity
    return () => {
      const isOwn = health.problem() !== null
      if (!isOwn && !hasQuorum) return null
      const peers = detector.storers()
      const voters = hasQuorum ? election.now().reign?.members ?? [] : [...peers.keys()]
      const relief = voters.filter((voter) => peers.get(voter) === true)
      if (!hasQuorum) return { isOwn, relief, holds: isHeld }
      const mayStore = (voter: PeerId): boolean =>
        voter === self ? !isOwn : peers.has(voter) && peers.get(voter) !== false
      if (voters.filter(mayStore).length >= majority(voters.length)) {
        // A node that cannot acknowledge a new host's sync is not sent its events.
        return isOwn ? { isOwn, relief, holds: relief.length > 0 ? () => true : isHeld } : null
      }
      return isOwn || voters.some((voter) => peers.get(voter) === false)
        ? { isOwn, relief: [], holds: () => true }
        : null
    }
  })

/** Hands over while another server can store and this one cannot, and keeps the metric. */
export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  if ((yield* DiskHealth) === null) return
  const wait = yield* make
  const election = yield* Election
  const server = yield* GameServer
  const labels = yield* NodeLabels.ofMetrics
  const look = Effect.gen(function*() {
    const now = wait()
    storageUp.unsafeUpdate(Number(now?.isOwn !== true), labels)
    if (now === null || election.now().role !== "host") return
    const to = (yield* server.followers).filter((peer) => now.relief.includes(peer)).sort().at(-1)
    if (to === undefined || !(yield* server.handOver(to))) return
    yield* Effect.annotateLogs(Effect.logWarning("handing over to a server that can store"), { to: to.slice(0, 8) })
  })
  yield* supervised("storage watcher", paced(checkEveryMs, idleMs, look))
}))
