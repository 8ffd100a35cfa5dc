/**
 * The stored rooms: files on a server, or rows in the runners' storage. A stored room may also be awake, and the copy in
 * memory is then the newer one. Nothing here wakes a room.
 */
import { Data, type Effect } from "effect"
import type { RoomState } from "../../core/room/Room.ts"
import type { ArchiveQuery } from "../../protocol/ArchiveQuery.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { DueQuery, DueRoom, ListedRoom } from "../../protocol/Registry.ts"

/**
 * - `away`: the disk or the storage has failed, and a retry may succeed.
 * - `unreadable`: the room exists, but its stored state is damaged.
 */
export class ArchiveError
  extends Data.TaggedError("ArchiveError")<{ readonly reason: "away" | "unreadable"; readonly detail: string }>
{}

export interface ArchivePage {
  /** It can be short, or even empty, without being the last page. */
  readonly rooms: ReadonlyArray<ListedRoom>
  /** The next query's `after`. Null on the last page. */
  readonly next: RoomId | null
}

export interface RoomArchive {
  readonly list: (query: ArchiveQuery) => Effect.Effect<ArchivePage, ArchiveError>
  /** The state as it was saved, which names its rules. Null if there is no such room, or if it has ended. */
  readonly read: (room: RoomId) => Effect.Effect<RoomState | null, ArchiveError>
  /** The next `duePerPage` rooms that have to be awake by `untilMs`, in order of time and name. */
  readonly due: (query: Omit<DueQuery, "group">) => Effect.Effect<ReadonlyArray<DueRoom>, ArchiveError>
}
