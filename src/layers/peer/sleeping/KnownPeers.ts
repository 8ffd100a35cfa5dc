/**
 * The other nodes that store this cluster's sleeping rooms, remembered as empty files. Without a quorum, a node that
 * restarts cannot know what they did meanwhile, so it gives them time to return before it fires a deadline.
 */
import { Effect, Schema } from "effect"
import { PeerId } from "../../../protocol/Ids.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"

const ending = ".peer"

export type KnownPeers = Effect.Effect.Success<ReturnType<typeof make>>

/** `names` are the files in the directory. */
export const make = Effect.fnUntraced(function*(disk: Disk, names: ReadonlyArray<string>) {
  const { quorum, seatKeptAfterRestartMs } = yield* ClusterConfig
  const ids = names.filter((name) => name.endsWith(ending)).map((name) => name.slice(0, -ending.length))
  const known = new Set(quorum ? [] : ids.filter(Schema.is(PeerId)))
  const awaited = new Set(known)
  /** The peers that this process has heard from. */
  const seen = new Set<PeerId>()

  const giveUp = Effect.gen(function*() {
    const peers = [...awaited]
    awaited.clear()
    if (peers.length > 0) {
      yield* Effect.annotateLogs(Effect.logWarning("deadlines continue without nodes that have not returned"), {
        peers: peers.join(",")
      })
    }
    for (const peer of known) {
      if (!seen.has(peer) && known.delete(peer)) yield* Effect.ignore(disk.remove(peer + ending))
    }
  })
  yield* background("wait for known peers", Effect.delay(giveUp, seatKeptAfterRestartMs))

  return {
    /** Whether a missing node may have newer rooms. */
    areAwaited: (): boolean => awaited.size > 0,
    /** This node has all of the peer's sleeping rooms. */
    copied: (peer: PeerId): void => void awaited.delete(peer),
    /** This node has all of a host's sleeping rooms, and leaves the waiting to that host. */
    followed: (): void => awaited.clear(),
    remember: (peer: PeerId) =>
      Effect.suspend(() => {
        seen.add(peer)
        return quorum || known.has(peer)
          ? Effect.void
          : Effect.map(appendSynced(disk, peer + ending, new Uint8Array(0)), () => void known.add(peer))
      })
  }
})
