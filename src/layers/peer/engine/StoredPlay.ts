/** Lets the election find out whether this node holds play, which a meeting with another cluster must never replace. */
import { Effect, Layer } from "effect"
import type { RoomState } from "../../../core/room/Room.ts"
import { showsMoves } from "../../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { RoomOrdering } from "../../../services/host/RoomOrdering.ts"
import { Sleeping } from "../../../services/storage/Sleeping.ts"
import { Rooms } from "../committed/Rooms.ts"

const takesInputs = ({ Input: { ast } }: AnyGame): boolean =>
  ast._tag !== "NeverKeyword" && !(ast._tag === "Literal" && ast.literal === null)

/** A state does not show the inputs of a player who has left, so that player is assumed to have sent some. */
const hasPlay = (game: AnyGame, state: RoomState): boolean =>
  showsMoves(state) || (takesInputs(game) && state.nextSeat > state.seats.length + 1)

/** A room that cannot be read counts as played, and so does the record of one that has ended. */
export const ticking = Layer.effectDiscard(Effect.gen(function*() {
  const [game, { servers }, { blocking, store }] = yield* Effect.all([CurrentGame, Election, RoomOrdering])
  const sleeping = yield* Sleeping
  servers?.findPlay(() => {
    if (blocking.rooms.heads.length) return true
    if (store.ids().some((room) => hasPlay(game, store.get(room)!.state))) return true
    for (const { isUnplayed, listing } of sleeping?.all() ?? []) {
      if (listing === null || isUnplayed !== true || takesInputs(game)) return true
    }
    return false
  })
}))

export const committed = Layer.effectDiscard(Effect.gen(function*() {
  const [game, { servers }, rooms] = yield* Effect.all([CurrentGame, Election, Rooms])
  servers?.findPlay(() => {
    const log = rooms.log()
    return rooms.awaiting() !== null || [...log?.blocked.values() ?? []].some((problem) => problem !== null)
      || [...log?.all.rooms.values() ?? []].some((state) => hasPlay(game, state))
  })
}))
