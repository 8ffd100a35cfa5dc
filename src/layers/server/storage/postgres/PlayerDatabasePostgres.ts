/** `PlayerDatabase` in PostgreSQL. It has connections of its own, so that a leaderboard never delays a journal. */
import { Effect, Logger, LogLevel, type Scope } from "effect"
import type { SqlValue, Statement } from "../../../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../../../../services/cluster/ClusterStorage.ts"
import type { PlayerDatabaseService } from "../../../../services/storage/PlayerDatabase.ts"
import * as PostgresDatabase from "./PostgresDatabase.ts"
import * as PostgresFence from "./PostgresFence.ts"
import { base64, type BoundStatements, withValues } from "./PostgresValues.ts"

/** Texts and bytes stay out of the statements, which PostgreSQL logs when one fails. */
export const bound = (statements: ReadonlyArray<Statement>): BoundStatements =>
  withValues((bind) => {
    const texts = new Set(statements.flatMap(({ values }) => values.filter((value) => typeof value === "string")))
    const settings = new Map<SqlValue, string>(Array.from(texts, (text) => [text, bind(text)]))
    const textOf = (value: SqlValue): string =>
      value instanceof Uint8Array ? `decode(${bind(base64(value))}, 'base64')` : settings.get(value) ?? String(value)
    return statements.map(({ parts, values }) => String.raw({ raw: parts }, ...values.map(textOf))).join(";")
  })

/** `cluster` is the game's name, a slash and the cluster's name. */
export const make = Effect.fnUntraced(
  function*(url: string, cluster: string): Effect.fn.Return<PlayerDatabaseService, ClusterStorageError, Scope.Scope> {
    // The cluster's storage already warns about this address.
    const { lane, quote } = yield* Logger.withMinimumLogLevel(PostgresDatabase.make(url, "players"), LogLevel.Error)
    const read = lane("read", 3)
    const write = lane("write", 2)
    // A server that cannot use the tables refuses to start, so that a deploy stops before it reaches any player.
    yield* Effect.catchIf(read("SELECT 1"), ({ reason }) => reason === "away", () => Effect.void)
    const checkFence = PostgresFence.checking(quote, cluster)
    return {
      read: (statement) => read(bound([statement])),
      write: (statements) => {
        const { text, values } = bound(statements)
        return write({ text: checkFence + text, values })
      }
    }
  }
)
