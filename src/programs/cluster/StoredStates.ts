/** Reads the rooms of a cluster, which may be running. It writes, locks and creates nothing in the storage. */
import { Effect } from "effect"
import { rulesOf } from "../../core/host/RulesId.ts"
import type { Stored } from "../../core/raft/Entry.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { groupOf, versionOf } from "../../layers/cluster/Ring.ts"
import * as Namesakes from "../../layers/cluster/runner/Namesakes.ts"
import { isReserved } from "../../layers/cluster/runner/RoomJournal.ts"
import { StorageMachine } from "../../layers/cluster/StorageMachine.ts"
import { logOf } from "../../layers/cluster/voters/RunnerDirectory.ts"
import * as VoterDisk from "../../layers/cluster/voters/VoterDisk.ts"
import { Applied } from "../../layers/consensus/raft/Applied.ts"
import { defaults } from "../../layers/consensus/raft/RaftLogOptions.ts"
import * as StoredRooms from "../../layers/host/committed/StoredRooms.ts"
import * as RunnerData from "../../layers/node/RunnerData.ts"
import { refused } from "../../layers/storage/postgres/PostgresErrors.ts"
import * as PostgresReader from "../../layers/storage/postgres/PostgresReader.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { JournalRow } from "../../protocol/Registry.ts"
import type { ClusterStorageError } from "../../services/cluster/ClusterStorage.ts"

/** The room that a runner of the game would continue under this name, or why it cannot be read. */
export type StoredState = { readonly room: RoomId } & ({ readonly state: RoomState } | { readonly problem: string })

type Journals = ReadonlyArray<readonly [group: string, rows: ReadonlyArray<JournalRow>]>

const statesOf = (game: AnyGame, journals: Journals): ReadonlyArray<StoredState> => {
  const rules = rulesOf(game)
  const own = groupOf(game)
  const byName = new Map<RoomId, ReadonlyArray<Namesakes.Namesake>>()
  for (const [group, rows] of journals) {
    const { room } = rows[0]!
    if (isReserved(room) || versionOf(group) < rules.oldest) continue
    const one = Namesakes.read({ game, rules }, group, rows)!
    if (Namesakes.isRelatedTo(rules, one)) byName.set(room, [...byName.get(room) ?? [], one])
  }
  return [...byName].flatMap(([room, all]) =>
    Namesakes.ranked(all, own).slice(0, 1).map(({ problem, state }) =>
      problem === null ? { room, state: state! } : { room, problem }
    )
  )
}

export const inDatabase = (
  url: string,
  game: AnyGame,
  cluster: string
): Effect.Effect<ReadonlyArray<StoredState>, ClusterStorageError> =>
  Effect.map(PostgresReader.journals(url, `${game.name}/${cluster}`), (journals) => statesOf(game, journals))

const ignore = (): void => {}

/** It includes the entries that are not known to be committed, because they usually are. */
const journalsOf = ({ entries, snapshot }: Stored): Journals => {
  const machine = new StorageMachine()
  const proposals = { opened: ignore, settled: ignore, unknownSession: ignore, restored: ignore }
  const applied = new Applied(machine, defaults.sessions, proposals, { add: ignore, addEntry: ignore })
  if (snapshot.data.length > 0) applied.restore(snapshot)
  for (const entry of entries) if (entry.index > snapshot.index) applied.apply(entry)
  return Array.from(machine.store.journals, ([key, rows]) => [key.split("/")[0]!, rows])
}

/** Null if `dataDir` has no voter's log of that game and cluster. Of several, it reads the one that was written last. */
export const inDirectory = (
  dataDir: string,
  game: AnyGame,
  cluster: string
): Effect.Effect<ReadonlyArray<StoredState> | null, ClusterStorageError> =>
  Effect.gen(function*() {
    const directory = yield* RunnerData.latestIn(dataDir, game.name, cluster)
    // A voter that writes meanwhile can make the copy inconsistent.
    const found = directory === null
      ? null
      : yield* Effect.retry(StoredRooms.load(logOf(directory), undefined), { times: 2 })
    return found && statesOf(game, journalsOf((yield* VoterDisk.read(found)).stored))
  }).pipe(Effect.mapError(({ detail }) => refused(detail)))
