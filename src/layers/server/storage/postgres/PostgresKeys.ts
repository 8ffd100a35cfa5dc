/**
 * The public keys of a cluster's runners and gateways. They have a row of their own in the registry's table, which needs no
 * further grant, and which no earlier release reads.
 */
import { Effect } from "effect"
import { keysMax, PublicKeys } from "../../../../protocol/Registry.ts"
import type { ClusterStorageError, StoredKeys } from "../../../../services/cluster/ClusterStorage.ts"
import { readersOf } from "../StoredForms.ts"
import * as PostgresDatabase from "./PostgresDatabase.ts"
import type { Rows } from "./PostgresPool.ts"

/** `clusterName` is the game's name, a slash and the cluster's name. */
export const over = (
  { read, write }: Readonly<Record<"read" | "write", PostgresDatabase.Run>>,
  quote: (text: string) => string,
  clusterName: string
): StoredKeys => {
  // A game's name has no spaces, so no cluster has this one.
  const name = quote(`keys of ${clusterName}`)
  const decode = readersOf(
    "PostgreSQL",
    `The row ${name} of hostless_registry is damaged. Delete it, and the servers register their keys again.`
  ).checked(PublicKeys)
  const keysIn = ([row]: Rows): Effect.Effect<ReadonlyArray<string>, ClusterStorageError> =>
    row === undefined ? Effect.succeed([]) : decode(row["registry"])
  const all = Effect.flatMap(read(`SELECT registry FROM hostless_registry WHERE cluster = ${name}`), keysIn)
  // Journal writes wait for this transaction, so it does not wait for the disk. A lost key is registered again.
  const insertion = (keys: ReadonlyArray<string>): string => `
    SET LOCAL synchronous_commit = off;
    INSERT INTO hostless_registry AS kept VALUES (${name}, 1, ${quote(JSON.stringify(keys))}::jsonb)
    ON CONFLICT (cluster) DO UPDATE SET version = kept.version + 1, registry = jsonb_path_query_array(
      excluded.registry || (kept.registry - ARRAY[${keys.map((key) => quote(key))}]), '$[0 to ${keysMax - 1}]'
    )
    RETURNING registry`
  // The read refuses a damaged row before anything is added to it.
  return { all, add: (keys) => all.pipe(Effect.zipRight(write(insertion(keys))), Effect.flatMap(keysIn)) }
}

/** For a gateway, which uses the database for nothing else. Fails like a runner's storage, and logs each outage once. */
export const open = Effect.fnUntraced(function*(url: string, clusterName: string) {
  const { lane, quote } = yield* PostgresDatabase.make(url)
  const reporting = (access: "read" | "write"): PostgresDatabase.Run => {
    const run = lane(access, 1)
    let isFailing = false
    return (statements) =>
      Effect.tapBoth(run(statements), {
        onSuccess: () => Effect.sync(() => isFailing = false),
        onFailure: ({ detail, reason }) => {
          if (isFailing || reason === "refused") return Effect.void
          isFailing = true
          const advice = "This gateway cannot link with new runners until the database works."
          return Effect.annotateLogs(Effect.logWarning("storage problem"), { access, reason: detail, advice })
        }
      })
  }
  const keys = over({ read: reporting("read"), write: reporting("write") }, quote, clusterName)
  yield* Effect.catchIf(keys.all, ({ reason }) => reason === "away", () => Effect.void)
  return keys
})
