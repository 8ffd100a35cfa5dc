/**
 * The rooms that a node restored from its journal, until its clients see them again. Before the restart, clients saw
 * these rooms up to about the end of their logs, so replacing one undoes play although this process has shown nothing.
 */
import type { Head } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import { contains, lastCommonTick, type RoomState } from "../../room/Room.ts"
import { isFork, undoes } from "./Losses.ts"

/** A host writes its events before any follower has them, so up to this much of its log may not have been shown. */
const unshownMs = 1_000

export interface Replaced {
  readonly state: RoomState
  /** False if the dropped events may never have been acknowledged: a journal does not record how much was shown. */
  readonly wasAcknowledged: boolean
}

/** The last event that two logs have in common, or null if their lineages show none. */
const lastShared = (log: RoomState, other: RoomState): Pick<Head, "reign" | "seq"> | null => {
  const entry = log.lineage.findLast((entry) => log.seed === other.seed && contains(other, entry))
  if (entry === undefined) return null
  const endIn = ({ lineage, seq }: RoomState): number =>
    (lineage.find((next) => next.seq > entry.seq)?.seq ?? seq + 1) - 1
  return { reign: entry.reign, seq: Math.min(endIn(log), endIn(other)) as Seq }
}

export class Restored {
  private readonly rooms: Map<RoomId, RoomState>
  /** For a room that a snapshot has already cut short, the last restored event that survived. */
  private readonly survived = new Map<RoomId, Pick<Head, "reign" | "seq">>()

  constructor(rooms: ReadonlyArray<RoomState>, private readonly self: PeerId, private readonly tickRate: number) {
    this.rooms = new Map(rooms.map((state) => [state.room, state]))
  }

  /** Clients see the room again, or it has ended. */
  release(room: RoomId): void {
    if (this.rooms.size === 0) return
    this.rooms.delete(room)
    this.survived.delete(room)
  }

  /**
   * The restored play that the snapshot undoes, if any. `isSameQuorum`: the snapshot comes from the same line of reigns
   * under a quorum, which keeps all acknowledged events.
   */
  replace(snapshot: RoomState, isSameQuorum: boolean): Replaced | null {
    const state = this.rooms.get(snapshot.room)
    if (state === undefined || !undoes(snapshot, state)) return null
    if (isFork(snapshot, state)) {
      this.release(snapshot.room)
      return { state, wasAcknowledged: true }
    }
    const survived = this.survived.get(snapshot.room)
    if (survived !== undefined && state.seed === snapshot.seed && contains(snapshot, survived)) return null
    // A sync may adopt several logs in turn, and a later one can undo more.
    const shared = lastShared(state, snapshot)
    if (shared === null) this.release(snapshot.room)
    else this.survived.set(snapshot.room, shared)
    const droppedMs = (state.clock - lastCommonTick(state, snapshot)) * 1_000 / this.tickRate
    const isUnsure = isSameQuorum || (droppedMs < unshownMs && this.dropsOnlyOwn(state, snapshot))
    return { state, wasAcknowledged: state.seed !== snapshot.seed || !isUnsure }
  }

  /** Whether the snapshot has every event that this node received as a follower, which its clients saw at once. */
  private dropsOnlyOwn({ lineage }: RoomState, snapshot: RoomState): boolean {
    const followed = lineage.findLastIndex(({ reign }) => reign.host !== this.self)
    if (followed < 0) return true
    const own = lineage[followed + 1]
    return own !== undefined && contains(snapshot, { reign: lineage[followed]!.reign, seq: own.seq - 1 as Seq })
  }
}
