/** The embedded storage in a data directory. Opening it converts the Raft storage that a sole voter has left there. */
import { Clock, Context, Effect, Layer } from "effect"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { PeerId } from "../../../protocol/Ids.ts"
import {
  ClusterStorage,
  ClusterStorageError,
  type ClusterStorageService
} from "../../../services/cluster/ClusterStorage.ts"
import type { Place } from "../../../services/Discovery.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { background } from "../../../services/node/Supervisor.ts"
import * as VoterDirectories from "../../../upgrade/runners/VoterDirectories.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as ClusterStorageSqlite from "../../server/storage/embedded/ClusterStorageSqlite.ts"
import { fileIn } from "../../server/storage/embedded/SqliteName.ts"
import * as DirectoryGames from "./DirectoryGames.ts"
import { stateDirectory } from "./StateDirectory.ts"

export interface Options extends Pick<ClusterStorageSqlite.Options, "thread"> {
  /** The directory of the storage's file. Several games and clusters may share it. */
  readonly dataDir: string
}

/** The id of a runner on this storage. It never changes, so a runner that joins replaces the member that a crash has left. */
export const peerId: PeerId = PeerId.make("00000000-0000-4000-8000-00000000e3be")

export const defaultDirectory: Effect.Effect<string> = Effect.map(stateDirectory, (state) => join(state, "runners"))

export { fileIn }

const conversion = Effect.promise(() => import("../../../upgrade/runners/Conversion.ts"))

const originalKeptMs = 30 * 24 * 3_600_000
const checkEveryMs = 3_600_000

const votersIn = (dataDir: string, name: VoterDirectories.ClusterName) =>
  Effect.try({
    try: () => VoterDirectories.within(dataDir, name),
    catch: (cause) =>
      new ClusterStorageError({
        reason: "refused",
        detail: `Cannot use ${dataDir} (${(cause as Error).message}). Choose a directory that this user can write to.`
      })
  })

/** Whether the directory holds this game and cluster's storage, or one that opening it would convert. */
export const existsIn = (dataDir: string, game: string, cluster: string): Effect.Effect<boolean, ClusterStorageError> =>
  Effect.map(
    votersIn(expandHome(dataDir), { game, cluster }),
    (voters) => voters.length > 0 || existsSync(fileIn(dataDir, game, cluster))
  )

/** Deletes the originals of a conversion after 30 days, and before the storage erases anything that they may hold too. */
const withOriginals = Effect.fnUntraced(
  function*(storage: ClusterStorageService, all: ReadonlyArray<VoterDirectories.VoterDirectory>) {
    const originals = new Map(
      all.flatMap(({ convertedAtMs, path }) => convertedAtMs === null ? [] : [[path, convertedAtMs]])
    )
    if (originals.size === 0) return storage
    const remove = Effect.fnUntraced(function*(path: string) {
      yield* Effect.tryPromise({
        try: () => VoterDirectories.remove(path),
        catch: (cause) =>
          new ClusterStorageError({
            reason: "away",
            detail: `Cannot delete the converted Raft storage ${path} (${(cause as Error).message}). Delete it by hand.`
          })
      })
      originals.delete(path)
      yield* Effect.annotateLogs(Effect.logInfo("converted Raft storage deleted"), { directory: path })
    })
    const inTurn = (yield* Effect.makeSemaphore(1)).withPermits(1)
    const removeUpTo = (atMs: number): Effect.Effect<void, ClusterStorageError> =>
      inTurn(
        Effect.suspend(() =>
          Effect.forEach([...originals].filter(([, sinceMs]) => sinceMs <= atMs), ([path]) => remove(path), {
            discard: true
          })
        )
      )
    const removeOld = Effect.flatMap(Clock.currentTimeMillis, (nowMs) => removeUpTo(nowMs - originalKeptMs)).pipe(
      Effect.catchAll(({ detail }) => Effect.logWarning(detail))
    )
    yield* removeOld
    yield* background(
      "removal of converted storage",
      Effect.repeat(Effect.delay(removeOld, checkEveryMs), { until: () => originals.size === 0 })
    )
    const removeAll = removeUpTo(Infinity)
    return {
      ...storage,
      append: (group, rows) =>
        rows.some(({ erases }) => erases)
          ? Effect.flatMap(removeAll, () => storage.append(group, rows))
          : storage.append(group, rows),
      rooms: { ...storage.rooms, purge: (purge) => Effect.flatMap(removeAll, () => storage.rooms.purge(purge)) }
    } satisfies ClusterStorageService
  }
)

/** `place` is where the runner listens. It chooses among the directories of several earlier runners. See `OtherGames` for `newGame`. */
export const layer = ({ dataDir: given, thread }: Options, place: Place, newGame?: string) =>
  Layer.scopedContext(
    Effect.gen(function*() {
      const dataDir = expandHome(given)
      const game = yield* CurrentGame
      const name = { game: game.name, cluster: (yield* ClusterConfig).cluster }
      const options = { file: fileIn(dataDir, name.game, name.cluster), game: name.game, thread }
      const voters = yield* votersIn(dataDir, name)
      yield* DirectoryGames.check({ dataDir: given, game, cluster: name.cluster, thread }, newGame)
      if (voters.length > 0 && !existsSync(options.file)) {
        yield* (yield* conversion).convertOwn(voters, name, place, options)
      }
      const services = yield* Layer.build(ClusterStorageSqlite.layer(options))
      for (const voter of yield* votersIn(dataDir, name)) {
        if (voter.convertedAtMs === null) yield* (yield* conversion).settle(voter, options.file)
      }
      const storage = yield* withOriginals(Context.get(services, ClusterStorage), yield* votersIn(dataDir, name))
      return Context.add(services, ClusterStorage, storage)
    })
  )
