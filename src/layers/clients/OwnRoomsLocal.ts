/** `OwnRooms` on a node, which holds every room of its cluster. */
import { Effect, Layer } from "effect"
import { listingOf, ownRoom } from "../../core/sequencer/Sleep.ts"
import { ownRoomsMax } from "../../protocol/Listing.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { OwnRooms } from "../../services/OwnRooms.ts"
import { Replica } from "../../services/Replica.ts"

export const layer = Layer.effect(
  OwnRooms,
  Effect.gen(function*() {
    const [game, replica] = yield* Effect.all([CurrentGame, Replica])
    return {
      of: (accountId) =>
        Effect.map(replica.rooms, (awake) =>
          awake
            .filter(({ seats }) => seats.some(({ account }) => account?.id === accountId))
            .flatMap((state) => ownRoom(state.room, listingOf(game, state), accountId) ?? [])
            .sort((a, b) => a.room < b.room ? -1 : 1)
            .slice(0, ownRoomsMax))
    }
  })
)
