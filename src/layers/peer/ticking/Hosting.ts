/** A host's state during one reign. */
import type { Effect } from "effect"
import { isCommitted } from "../../../core/replication/Held.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { Followers } from "../../../core/sync/Followers.ts"
import * as Sync from "../../../core/sync/Sync.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import { ref, type Reign, type ReignCause, type ReignRef } from "../../../protocol/Reign.ts"
import type { ElectionService } from "../../../services/Election.ts"

export interface Options
  extends Pick<Parameters<typeof Sync.initial>[0], "deposed" | "forgot" | "own" | "self" | "sinceMs">
{
  readonly reign: Reign
  readonly cause: ReignCause
  /** Whether it needs a majority. */
  readonly needsQuorum: boolean
  /** See `HostContext.isStoring`. */
  readonly isStoring?: () => boolean
  /** When this node's last known stall ended, in monotonic milliseconds. */
  readonly knownStall: number
}

/** `Hosting.isSure` as of now. */
export type IsSure = (hosting: Hosting) => Effect.Effect<boolean>

export class Hosting {
  readonly reign: ReignRef
  cause: ReignCause
  /** The end of the last stall that the tick loop has seen. After a later one, `isSure` is false until it has seen that. */
  knownStall: number
  /** Monotonic milliseconds. */
  nextTickAt = 0
  readonly sinceMs: number
  sync: Sync.State
  readonly followers: Followers
  /** The rooms requested from peers whose journals arrived late (see `Syncing`). */
  readonly late = new Map<PeerId, Set<RoomId>>()
  /** The copies that the sync could not fetch, as "peer room". */
  readonly skipped = new Set<string>()
  /** The last warning about what blocks the sync. */
  reportedBlock: string | null = null
  /** Whether every room has got this reign's first event. */
  hasBegun = false
  private readonly known = new Set<PeerId>()

  constructor({ cause, isStoring, knownStall, needsQuorum, reign, ...rest }: Options) {
    const quorum = needsQuorum ? { members: reign.members, removed: reign.removed, self: rest.self } : null
    this.reign = ref(reign)
    this.cause = cause
    this.sinceMs = rest.sinceMs
    this.knownStall = knownStall
    this.sync = Sync.initial({ ...rest, quorum })
    this.followers = new Followers(quorum, isStoring)
  }

  /** Whether the host is ordering events. */
  get running(): boolean {
    return this.sync.stage === "over"
  }

  /** After a stall another node may be the host, and this one is not sure of its role until the election has looked. */
  isSure(election: ElectionService, stallEndMs: number): boolean {
    return stallEndMs <= this.knownStall && election.hasNoticed(stallEndMs) &&
      election.now().role === "host"
  }

  /** How much of the room's log this node's clients may see. `tip` is how much this node holds. */
  shownSeq(state: RoomState, tip: Seq, nowMs: number): Seq {
    return this.safe(state, this.followers.shownSeq(state.room, tip, nowMs))
  }

  /** The same for a follower's clients. */
  shownThere(state: RoomState, tip: Seq, nowMs: number): Seq {
    return this.safe(state, this.followers.shownThere(state.room, tip, nowMs))
  }

  private safe(state: RoomState, held: Seq): Seq {
    return this.sync.quorum === null || isCommitted(state, this.reign, held) ? held : 0 as Seq
  }

  /**
   * The nodes that have stored everything shown before this reign, even if they have gone since. `keptUpTo` is how much
   * of a room this node has stored.
   */
  holders(rooms: ReadonlyArray<RoomId>, keptUpTo: (room: RoomId) => number): ReadonlySet<PeerId> {
    if (!this.hasBegun) return this.known
    if (this.followers.isHolder(rooms, keptUpTo)) this.known.add(this.sync.self)
    for (const peer of this.followers.holders(rooms)) this.known.add(peer)
    return this.known
  }
}
