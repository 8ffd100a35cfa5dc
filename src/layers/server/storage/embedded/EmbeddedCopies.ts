/** Reads the players and replays of an embedded storage from copies of its files, because its server may be running. */
import { Context, Effect, Layer, type Scope } from "effect"
import { existsSync } from "node:fs"
import type { ClusterStorageError, PlayerReader } from "../../../../services/cluster/ClusterStorage.ts"
import { ReplayDatabase, type ReplayDatabaseService } from "../../../../services/storage/ReplayDatabase.ts"
import { copyOf } from "../../../sqlite/SqliteCopy.ts"
import * as ReplayDatabaseSqlite from "../../replays/ReplayDatabaseSqlite.ts"
import * as ClusterStorageSqlite from "./ClusterStorageSqlite.ts"

/** Null if the storage has never had any. */
type Opened<A> = Effect.Effect<A | null, ClusterStorageError, Scope.Scope>

export const players = (file: string, thread?: string): Opened<PlayerReader> =>
  copyOf(file).pipe(
    Effect.flatMap((copy) => ClusterStorageSqlite.snapshot({ file: copy, thread })),
    Effect.map((snapshot) => snapshot.players)
  )

/** `file` is that of the rooms. */
export const replays = (file: string, thread?: string): Opened<ReplayDatabaseService["read"]> =>
  Effect.gen(function*() {
    if (!existsSync(`${file}.replays`)) return null
    const services = yield* Layer.build(ReplayDatabaseSqlite.layer(yield* copyOf(`${file}.replays`), false, { thread }))
    return Context.get(services, ReplayDatabase)?.read ?? null
  })
