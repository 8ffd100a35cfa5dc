/** `RoomArchive` over a node's files. */
import { Effect } from "effect"
import type { JournalError } from "../../../services/storage/Journal.ts"
import { ArchiveError, type RoomArchive } from "../../../services/storage/RoomArchive.ts"
import type { SleepStore } from "./SleepStore.ts"

const away = ({ detail }: JournalError): ArchiveError => new ArchiveError({ reason: "away", detail })

export const make = ({ gapIn, index, read }: SleepStore): RoomArchive => ({
  list: (query) =>
    Effect.sync(() => {
      const { limit } = query
      const rooms = index.list({ ...query, limit: limit + 1 })
      return { rooms: rooms.slice(0, limit), next: rooms.length > limit ? rooms[limit - 1]!.room : null }
    }),
  due: (query) => Effect.sync(() => index.due.page(query)),
  read: Effect.fnUntraced(function*(room) {
    const file = yield* Effect.mapError(read(room), away)
    const gap = gapIn(room)
    if (gap !== null) return yield* new ArchiveError({ reason: "unreadable", detail: gap.detail })
    return file?.state ?? null
  })
})
