/**
 * A storage keeps each game's rooms under the game's name, so a renamed game would start empty, and its players would lose
 * their matches in silence. Games may also share a storage, and only the operator can tell the two cases apart.
 */
import { Effect, Option, Stream } from "effect"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import { isFinished } from "../../../core/room/BackendRecord.ts"
import { isEnvelope } from "../../../core/room/context/OwnState.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import type { ClusterStorageError, StoredGames } from "../../../services/cluster/ClusterStorage.ts"
import { refused } from "../../storage/StoredForms.ts"

/** Null stands for a room that cannot be read, and so may hold anything. */
type Found = RoomState | null

const isUsed = (state: Found): boolean => state === null || !isUnused(state)

const isOver = (state: RoomState): boolean =>
  state.ended || state.closing === true || state.match?.stage === "over" || isFinished(state)
  || (isEnvelope(state.game) && (state.game as Envelope).result !== null)

const isUnfinished = (state: Found): boolean => state === null || (isUsed(state) && !isOver(state))

const refusal = (place: string, own: string, others: ReadonlyArray<string>): ClusterStorageError => {
  const names = others.map((name) => `"${name}"`)
  return refused([
    `${place} holds unfinished rooms of the game ${names.join(" and of ")}, and no rooms of this game, "${own}".`,
    `If you have added, changed or removed the game's name, set name: ${
      names.join(" or ")
    } in its rules to continue them.`,
    `If this is another game, start it once with --new-game ${own}. The other rooms stay as they are.`
  ].join("\n  "))
}

/** Fails if the storage holds only other games' unfinished rooms, unless `newGame` is the game's name or has been before. */
export const check = Effect.fnUntraced(function*(
  stored: StoredGames<Found>,
  own: string,
  newGame: string | undefined
): Effect.fn.Return<void, ClusterStorageError> {
  const others = (yield* stored.names).filter((name) => name !== own).sort()
  if (others.length === 0 || (yield* stored.isShared(own))) return
  // The other games must not be refused later for this one's rooms.
  if (newGame === own) return yield* stored.share([own, ...others])
  const has = (game: string, test: (state: Found) => boolean): Effect.Effect<boolean, ClusterStorageError> =>
    Effect.map(Stream.runHead(Stream.filter(stored.rooms(game), test)), Option.isSome)
  if (yield* has(own, isUsed)) return yield* stored.share([own])
  const playing = yield* Effect.filter(others, (game) => has(game, isUnfinished))
  if (playing.length > 0) return yield* refusal(stored.place, own, playing)
})
