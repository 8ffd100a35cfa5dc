/** `RoomArchive` over the runners' storage. */
import { Effect } from "effect"
import { ArchiveError, type RoomArchive } from "../../services/RoomArchive.ts"
import type { Storing } from "./Storing.ts"

const away = (storing: Storing): ArchiveError =>
  new ArchiveError({ reason: "away", detail: storing.trouble() ?? "the storage did not respond" })

export const dueIn = (storing: Storing, group: string): RoomArchive["due"] => (query) =>
  Effect.filterOrFail(
    storing.rooms("journal", (all) => all.due({ ...query, group })),
    (due) => due !== null,
    () => away(storing)
  )
