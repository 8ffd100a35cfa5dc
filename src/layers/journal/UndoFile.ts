/** Remembers across restarts that an update is being undone, until the rooms of the old version have moved on. */
import { Effect } from "effect"
import type { RoomState } from "../../core/Room.ts"
import { appendSynced, type Disk } from "./Disk.ts"

const fileName = "undo"

/** Whether an undo is under way. `begins` is set on the start that returns to the old log. */
export const check = Effect.fnUntraced(function*(disk: Disk, rooms: ReadonlyArray<RoomState>, begins: boolean) {
  const heads = JSON.stringify(rooms.map(({ room, seed, seq }) => [room, seed, seq]).sort())
  const stored = new TextDecoder().decode(yield* disk.read(fileName))
  if (stored === heads) return true
  if (stored !== "") yield* disk.remove(fileName)
  // On a full disk the old log is not moved back either, so the next start begins the undo again.
  if (begins) yield* Effect.ignore(appendSynced(disk, fileName, new TextEncoder().encode(heads)))
  return begins
})
