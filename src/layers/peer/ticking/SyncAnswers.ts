/** A follower's answers to a new host that asks how far its logs go. */
import { Effect } from "effect"
import type { HeldRooms } from "../../../core/replication/RoomStore.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { compare, equals, type Reign, type ReignRef } from "../../../protocol/Reign.ts"
import type { SyncMessage } from "../../../protocol/Replication.ts"
import type { ElectionService } from "../../../services/Election.ts"
import type { Links } from "../../../services/PeerLinks.ts"
import type { ReplicaJournal } from "./ReplicaJournal.ts"

export interface Dependencies {
  readonly rooms: HeldRooms
  readonly election: ElectionService
  readonly links: Links
  /** The hash of this node's codec for packed events. */
  readonly codec: number
  readonly stored: ReplicaJournal
  /** Whether this node stores sleeping rooms. */
  readonly sleeps: boolean
  /** A message from another reign was ignored. */
  readonly fenced: () => void
}

export const make = ({ codec, election, fenced, stored, links, rooms, sleeps }: Dependencies) => {
  /** Sync requests of reigns that this node has not accepted yet, the newest per peer. */
  const early = new Map<PeerId, ReignRef>()

  const answer = (from: PeerId, reign: ReignRef) => {
    const blocked = stored.blocking.rooms.heads
    return stored.vouch(links.send(from, "progress", {
      _tag: "sync-answer",
      reign,
      forgot: stored.forgot(),
      ...(blocked.length > 0 && { blocked }),
      heads: stored.heads(),
      ...(stored.deleted && { deletions: stored.deleted.digest }),
      ...(sleeps && { sleeps }),
      ...(!links.isReadable && { codec })
    }))
  }

  return {
    onSync: Effect.fnUntraced(function*(from: PeerId, message: SyncMessage) {
      const { reign } = yield* election.standing
      if (from !== message.reign.host) return
      if (message._tag === "sync-request" && (reign === null || compare(message.reign, reign) > 0)) {
        early.set(from, message.reign)
        return
      }
      if (!equals(reign, message.reign)) return fenced()
      if (message._tag === "sync-request") return yield* answer(from, message.reign)
      const state = rooms.get(message.room)?.state
      if (state !== undefined) {
        yield* links.send(from, "progress", { _tag: "sync-state", reign: message.reign, snapshot: state })
      }
    }),

    /** Answers a request for this reign that arrived before the reign was accepted. */
    accepted: (reign: Reign): Effect.Effect<unknown> =>
      Effect.suspend(() => {
        for (const [peer, asked] of early) if (compare(asked, reign) < 0) early.delete(peer)
        const asked = early.get(reign.host)
        if (asked === undefined || !equals(asked, reign)) return Effect.void
        early.delete(reign.host)
        return answer(reign.host, asked)
      })
  }
}
