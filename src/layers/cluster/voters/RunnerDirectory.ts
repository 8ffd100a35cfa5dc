/**
 * A runner's data directory: its Raft log in `runners/`, and `runner.json` with the address at which it last ran. The
 * log says who the runner is. The address only helps to choose among the directories of several runners.
 */
import { Context, Effect, Layer, Schema, Scope } from "effect"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { IpAddress, Port } from "../../../protocol/Discovery.ts"
import { formats } from "../../../protocol/StoredFormat.ts"
import { RaftStorage } from "../../../services/consensus/RaftStorage.ts"
import type { Place } from "../../../services/Discovery.ts"
import * as RaftStorageSqlite from "../../consensus/raft/RaftStorageSqlite.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"

const fileName = "runner.json"
const fileBytesMax = 4_096
const readPlace = Schema.decodeUnknown(Schema.parseJson(Schema.Struct({ address: IpAddress, port: Port })))

export const logOf = (dataDir: string): string => join(dataDir, "runners")

/** The address at which the directory was last used, or null if that is not recorded. */
export const lastPlace = (dataDir: string): Effect.Effect<Place | null> =>
  Effect.tryPromise(() => WholeFile.read(dataDir, fileName, fileBytesMax)).pipe(
    Effect.flatMap(readPlace),
    Effect.orElseSucceed(() => null)
  )

/** Opens an existing log at once. Otherwise, unless `isListed`, nothing is created until the runner is made a voter. */
export const layer = (given: string, { address, port }: Place, isListed: boolean) =>
  Layer.scoped(
    RaftStorage,
    Effect.gen(function*() {
      const dataDir = expandHome(given)
      const scope = yield* Effect.scope
      // Forked now, so that the storage is closed after the log that uses it.
      const own = yield* Scope.fork(scope, scope.strategy)
      const open = yield* Effect.cached(Effect.gen(function*() {
        const services = yield* Layer.buildWithScope(RaftStorageSqlite.layer({ directory: logOf(dataDir) }), own)
        const storage = Context.get(services, RaftStorage)
        const stored = yield* storage.load
        yield* RaftStorageSqlite.attempt(
          `${join(dataDir, fileName)} cannot be written`,
          () => WholeFile.replace(dataDir, fileName, JSON.stringify({ hostless: formats.voters, address, port }))
        )
        return { storage, unread: [stored] }
      }))
      const isOpen = isListed || existsSync(logOf(dataDir))
      return RaftStorage.of({
        load: isOpen ? Effect.map(open, ({ unread }) => unread.pop() ?? null) : Effect.succeed(null),
        write: (writes) => Effect.flatMap(open, ({ storage }) => storage.write(writes))
      })
    })
  )
