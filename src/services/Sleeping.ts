/** A node's sleeping rooms, for reading. Null where rooms cannot sleep, as in a tab. */
import { Context } from "effect"
import type { RoomId } from "../protocol/Ids.ts"
import type { Sleeper } from "../protocol/Sleeper.ts"

export interface SleepingService {
  /** Whether the room exists in the storage. It may also be awake. */
  readonly has: (room: RoomId) => boolean
  /** The stored rooms, including those that are awake again or wait for a migration. */
  readonly all: () => Iterable<Pick<Sleeper, "isUnplayed" | "listing" | "room">>
}

export class Sleeping extends Context.Reference<Sleeping>()("hostless/Sleeping", {
  defaultValue: (): SleepingService | null => null
}) {}
