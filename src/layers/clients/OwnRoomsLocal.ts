/** `OwnRooms` on a node, which holds every room of its cluster. */
import { Effect, Layer } from "effect"
import { listingOf, ownRoom } from "../../core/sequencer/Sleep.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { type Listing, ownRoomsMax } from "../../protocol/Listing.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { OwnRooms } from "../../services/OwnRooms.ts"
import { Replica } from "../../services/Replica.ts"
import { Sleeping } from "../../services/Sleeping.ts"

export const layer = Layer.effect(
  OwnRooms,
  Effect.gen(function*() {
    const [game, replica, sleeping] = yield* Effect.all([CurrentGame, Replica, Sleeping])
    return {
      of: (accountId) =>
        Effect.map(replica.rooms, (awake) => {
          const listings = new Map<RoomId, Listing>()
          for (const { listing, room } of sleeping?.all() ?? []) {
            if (listing?.players.some(({ id }) => id === accountId)) listings.set(room, listing)
          }
          for (const state of awake) {
            const isOwn = state.seats.some(({ account }) => account?.id === accountId)
            if (isOwn) listings.set(state.room, listingOf(game, state))
            else listings.delete(state.room)
          }
          const rooms = [...listings.keys()].sort()
          return rooms.flatMap((room) => ownRoom(room, listings.get(room)!, accountId) ?? []).slice(0, ownRoomsMax)
        })
    }
  })
)
