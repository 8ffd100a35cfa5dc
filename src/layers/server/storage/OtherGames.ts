/**
 * A storage keeps each game's data under the game's name, so a renamed game would start empty, and its players would lose
 * their matches, saved data and replays in silence. Games may also share a storage, and only the operator can tell the two
 * cases apart.
 */
import { Effect, Option, Stream } from "effect"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import { isFinished } from "../../../core/room/BackendRecord.ts"
import { isEnvelope } from "../../../core/room/context/OwnState.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import { type ByStore, storeNames } from "../../../protocol/Stores.ts"
import type { ClusterStorageError, StoredGames } from "../../../services/cluster/ClusterStorage.ts"
import { refused } from "./StoredForms.ts"

/** Null stands for a room that cannot be read, and so may hold anything. */
type Found = RoomState | null

const isUsed = (state: Found): boolean => state === null || !isUnused(state)

const isOver = (state: RoomState): boolean =>
  state.ended || state.closing === true || state.match?.stage === "over" || isFinished(state)
  || (isEnvelope(state.game) && (state.game as Envelope).result !== null)

const isUnfinished = (state: Found): boolean => state === null || (isUsed(state) && !isOver(state))

type Holds = (stored: StoredGames<Found>, game: string) => Effect.Effect<boolean, ClusterStorageError>

const hasRoomThat = (test: (state: Found) => boolean): Holds => (stored, game) =>
  Effect.map(Stream.runHead(Stream.filter(stored.rooms(game), test)), Option.isSome)

const hasPlayers: Holds = (stored, game) => stored.hasPlayers(game)
const hasReplays: Holds = (stored, game) => stored.hasReplays(game)

/** Whether a game `isUsed` at all, and whether it has something that its players `wouldMiss`. */
const stores: ByStore<{ readonly noun: string; readonly isUsed: Holds; readonly wouldMiss: Holds }> = {
  players: { noun: "players", isUsed: hasPlayers, wouldMiss: hasPlayers },
  replays: { noun: "replays", isUsed: hasReplays, wouldMiss: hasReplays },
  rooms: { noun: "unfinished rooms", isUsed: hasRoomThat(isUsed), wouldMiss: hasRoomThat(isUnfinished) }
}

const refusal = (place: string, own: string, others: ReadonlyMap<string, string>): ClusterStorageError => {
  const names = Array.from(others.keys(), (name) => `"${name}"`)
  const nouns = [...new Set(others.values())].join(" and ")
  return refused([
    `${place} holds ${nouns} of the game ${names.join(" and of ")}, and no rooms of this game, "${own}".`,
    `If you have added, changed or removed the game's name, set name: ${
      names.join(" or ")
    } in its rules to continue them.`,
    `If this is another game, start it once with --new-game ${own}. The other games' data stays as it is.`
  ].join("\n  "))
}

/** Fails if the storage holds only what other games' players would miss, unless `newGame` is the game's name or has been before. */
export const check = Effect.fnUntraced(function*(
  stored: StoredGames<Found>,
  own: string,
  newGame: string | undefined
): Effect.fn.Return<void, ClusterStorageError> {
  const others = (yield* stored.names).filter((name) => name !== own).sort()
  if (others.length === 0 || (yield* stored.isShared(own))) return
  // The other games must not be refused later for this one's rooms.
  if (newGame === own) return yield* stored.share([own, ...others])
  const all = storeNames.toReversed().map((name) => stores[name])
  if (yield* Effect.exists(all, (store) => store.isUsed(stored, own))) return yield* stored.share([own])
  const missed = new Map<string, string>()
  for (const game of others) {
    const found = yield* Effect.findFirst(all, (store) => store.wouldMiss(stored, game))
    if (Option.isSome(found)) missed.set(game, found.value.noun)
  }
  if (missed.size > 0) return yield* refusal(stored.place, own, missed)
})
