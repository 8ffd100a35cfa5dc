/** The rooms that were awake when their version stopped, and wait in the journal for a migration. They stay closed. */
import type { Unmigrated } from "../../core/journal/Carrying.ts"
import { compareHeads } from "../../core/Room.ts"
import { listingOf } from "../../core/sequencer/Sleep.ts"
import { wasPlayed } from "../../core/sleep/Marks.ts"
import type { SleeperIndex } from "../../core/sleep/SleeperIndex.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import type { Listing } from "../../protocol/Listing.ts"
import type { Barred } from "./Reopening.ts"

const mayBePlayed = ({ events, old }: Unmigrated): boolean =>
  wasPlayed(old) || (old.room !== mainRoom && (events?.some(({ _tag }) => _tag === "seated") ?? true))

const lastListing = (game: AnyGame, { events, old }: Unmigrated): Listing => {
  const listing = listingOf(game, old)
  const players = new Map(listing.players.map((player) => [player.seat, player]))
  for (const event of events ?? []) {
    if (event._tag === "left") players.delete(event.seat)
    if (event._tag !== "seated") continue
    players.set(event.seat, { seat: event.seat, name: event.profile.name, id: event.account?.id ?? null })
  }
  return { ...listing, players: [...players.values()] }
}

export const make = (game: AnyGame, index: SleeperIndex, unmigrated: ReadonlyArray<Unmigrated>) => {
  const rooms = new Map(unmigrated.filter(mayBePlayed).map((one) => [one.old.room, one]))
  const isLatest = ({ old }: Unmigrated): boolean => {
    const sleeper = index.get(old.room)
    return sleeper === undefined || compareHeads(old, sleeper) >= 0
  }
  return {
    barred: (room: RoomId): Barred | null => {
      const waiting = rooms.get(room)
      if (waiting === undefined || !isLatest(waiting)) return null
      const unfinished = `Room "${room}" cannot be migrated, because the previous version did not stop cleanly.`
      return { reason: "migration", detail: waiting.problem ?? unfinished }
    },
    listed: (): ReadonlyArray<{ readonly room: RoomId; readonly listing: Listing }> =>
      [...rooms.values()].filter(isLatest).map((one) => ({ room: one.old.room, listing: lastListing(game, one) }))
  }
}
