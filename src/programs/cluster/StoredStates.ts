/** Reads the rooms of a cluster, which may be running. It writes, locks and creates nothing in the storage. */
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { rulesOf } from "../../core/host/RulesId.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import * as EmbeddedStorage from "../../layers/node/directory/EmbeddedStorage.ts"
import * as Namesakes from "../../layers/server/deploys/Namesakes.ts"
import { groupOf, versionOf } from "../../layers/server/placement/Ring.ts"
import { isReserved } from "../../layers/server/rooms/RoomJournal.ts"
import * as ClusterStorageSqlite from "../../layers/server/storage/embedded/ClusterStorageSqlite.ts"
import * as PostgresReader from "../../layers/server/storage/postgres/PostgresReader.ts"
import { copyOf } from "../../layers/sqlite/SqliteCopy.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { JournalRow } from "../../protocol/Registry.ts"
import type { ClusterStorageError } from "../../services/cluster/ClusterStorage.ts"

/** The room that a runner of the game would continue under this name, or why it cannot be read. */
export type StoredState = { readonly room: RoomId } & ({ readonly state: RoomState } | { readonly problem: string })

type Journals = ReadonlyArray<readonly [group: string, rows: ReadonlyArray<JournalRow>]>

const statesOf = (game: AnyGame, journals: Journals): ReadonlyArray<StoredState> => {
  const rules = rulesOf(game)
  const own = groupOf(game)
  const byName = new Map<RoomId, Array<Namesakes.Namesake>>()
  for (const [group, rows] of journals) {
    const { room } = rows[0]!
    if (isReserved(room) || versionOf(group) < rules.oldest) continue
    const one = Namesakes.read({ game, rules }, group, rows)!
    if (Namesakes.isRelatedTo(rules, one)) byName.getOrInsert(room, []).push(one)
  }
  return [...byName].flatMap(([room, all]) =>
    Namesakes.ranked(all, own).slice(0, 1).map(({ problem, state }) =>
      problem === null ? { room, state: state! } : { room, problem }
    )
  )
}

export const { defaultDirectory } = EmbeddedStorage

export const inDatabase = (
  url: string,
  game: AnyGame,
  cluster: string
): Effect.Effect<ReadonlyArray<StoredState>, ClusterStorageError> =>
  Effect.map(PostgresReader.journals(url, `${game.name}/${cluster}`), (journals) => statesOf(game, journals))

/** Null if `dataDir` has no storage of that game and cluster. */
export const inDirectory = (
  dataDir: string,
  game: AnyGame,
  cluster: string
): Effect.Effect<ReadonlyArray<StoredState> | null, ClusterStorageError> =>
  Effect.gen(function*() {
    const file = EmbeddedStorage.fileIn(dataDir, game.name, cluster)
    if (existsSync(file)) return statesOf(game, yield* ClusterStorageSqlite.journals({ file: yield* copyOf(file) }))
    const { peek } = yield* Effect.promise(() => import("../../upgrade/runners/Conversion.ts"))
    const contents = yield* peek(dataDir, { game: game.name, cluster })
    return contents && statesOf(game, contents.rooms.map(({ group, rows }) => [group, rows]))
  }).pipe(Effect.scoped)
