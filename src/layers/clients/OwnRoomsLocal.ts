/** `OwnRooms` on a node, which holds every room of its cluster. */
import { Effect, Layer } from "effect"
import { listingOf, ownRoom } from "../../core/host/sequencer/Sleep.ts"
import { pageOfOwnRooms } from "../../protocol/OwnRoomOrder.ts"
import { OwnRooms } from "../../services/clients/OwnRooms.ts"
import { Election } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica } from "../../services/host/Replica.ts"
import { Sleeping } from "../../services/storage/Sleeping.ts"
import { heldRooms } from "./RoomAccess.ts"

const checkEveryMs = 50

export const layer = Layer.effect(
  OwnRooms,
  Effect.gen(function*() {
    const [game, election, replica, sleeping] = yield* Effect.all([CurrentGame, Election, Replica, Sleeping])
    /** A node that has neither a room nor a host has only just started. */
    const held = Effect.gen(function*() {
      for (;; yield* Effect.sleep(checkEveryMs)) {
        const rooms = yield* heldRooms(replica)
        if (rooms.length > 0 || election.now().role !== "electing") return rooms
      }
    })
    return {
      of: Effect.fnUntraced(function*(accountId, after) {
        const awake = yield* held
        const query = { account: accountId, after: null, limit: Infinity }
        const stored = sleeping === null ? [] : (yield* Effect.orDie(sleeping.archive.list(query))).rooms
        const listings = new Map(stored.map(({ listing, room }) => [room, listing]))
        for (const state of awake) {
          const isOwn = state.seats.some(({ account }) => account?.id === accountId)
          if (isOwn) listings.set(state.room, listingOf(game, state))
          else listings.delete(state.room)
        }
        return pageOfOwnRooms(
          [...listings].flatMap(([room, listing]) => ownRoom(room, listing, accountId) ?? []),
          after
        )
      })
    }
  })
)
