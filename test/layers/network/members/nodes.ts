/** Private clusters of whole nodes in virtual time, whose nodes keep their members across restarts. */
import { Context, Effect } from "effect"
import type { AnyGame } from "../../../../src/games/Game.ts"
import type { StoredMembers } from "../../../../src/protocol/Members.ts"
import { ClusterMembers, MembersStore } from "../../../../src/services/network/ClusterMembers.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { advance, makeCluster } from "../../node/mesh/cluster.ts"
import { invitation } from "../private/nodes.ts"

/** Starts the nodes in this order. The first founds the cluster, and each has a bot. */
export const privateCluster = Effect.fnUntraced(function*(ns: ReadonlyArray<number>, game?: AnyGame) {
  const cluster = yield* makeCluster({ ...game && { game }, settings: { invitation, preemptAfterMs: 100 } })
  const disks = new Map<number, StoredMembers>()
  const start = (n: number) =>
    cluster.start(n, { bots: 1, settings: { guest: n !== ns[0] } }).pipe(
      Effect.provideService(MembersStore, {
        found: disks.get(n) ?? null,
        save: (contents) => Effect.sync(() => void disks.set(n, contents))
      }),
      Effect.zipLeft(advance(500))
    )
  for (const n of ns) yield* start(n)
  yield* advance(1_000)
  const at = (n: number) => Context.get(cluster.node(n).context, ClusterMembers)
  return {
    ...cluster,
    start,
    at,
    /** The numbers of the nodes that node `n` is linked to. */
    linked: (n: number) =>
      Effect.map(
        Context.get(cluster.node(n).context, PeerLinks).peers,
        (peers) => peers.map(({ peerId }) => parseInt(peerId[0]!, 16)).sort()
      ),
    /** The name of the moderator, as node `n` sees it. */
    moderator: (n: number) => Effect.map(at(n).list, ({ members }) => members.find((one) => one.isModerator)?.name),
    /** Why node `n` knows that it is out, or null. */
    exclusion: (n: number) =>
      Effect.raceFirst(Effect.map(Effect.flip(at(n).excluded), ({ reason }) => reason), Effect.as(advance(1), null))
  }
})
