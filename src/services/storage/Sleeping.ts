/** A node's sleeping rooms, for reading. Null where rooms cannot sleep, as in a tab. */
import { Context } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Sleeper } from "../../protocol/Sleeper.ts"
import type { Status } from "../../protocol/Status.ts"
import type { RoomArchive } from "./RoomArchive.ts"

export type CopyStatus = NonNullable<Status["copying"]>

export interface SleepingService {
  readonly archive: RoomArchive
  /** Null unless this node is exchanging rooms with a host that it does not follow yet. */
  readonly copying: () => CopyStatus | null
  /** Whether the room exists in the storage. It may also be awake. */
  readonly has: (room: RoomId) => boolean
  /** The highest version that has saved one of the rooms. */
  readonly highestVersion: () => number
  /** The stored rooms, including those that are awake again or wait for a migration. */
  readonly all: () => Iterable<Pick<Sleeper, "isUnplayed" | "listing" | "room">>
}

export class Sleeping extends Context.Reference<Sleeping>()("hostless/Sleeping", {
  defaultValue: (): SleepingService | null => null
}) {}
