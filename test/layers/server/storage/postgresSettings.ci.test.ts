/** The players and the replays on a database with unusual settings. `journals.ci.test.ts` does the same for the rooms. */
import { Context, Effect, Layer } from "effect"
import { assert, describe, it } from "vitest"
import { sql } from "../../../../src/core/storage/Sql.ts"
import * as ReplayDatabasePostgres from "../../../../src/layers/server/replays/ReplayDatabasePostgres.ts"
import { ReplayDatabase } from "../../../../src/services/storage/ReplayDatabase.ts"
import { hasPgBouncer, hasPostgres, session, unusualPostgres } from "../../../journeys/process/postgres.ts"
import { playersIn } from "./postgresPlayers.ts"

describe.skipIf(!hasPostgres || !hasPgBouncer)("a transaction (skipped without PostgreSQL and PgBouncer)", () => {
  it("is durable and exact whatever the database's settings, and changes none for the pooler's other clients", async () => {
    const { url } = await unusualPostgres()
    const neighbour = await session(url)
    const text = "象 ' \\ é"
    const bytes = Uint8Array.of(0, 39, 92, 255)
    await Effect.runPromise(Effect.scoped(Effect.gen(function*() {
      const players = yield* playersIn(url, "game/lan")
      const probe = sql`
        SELECT current_setting('synchronous_commit') AS sync, current_setting('transaction_isolation') AS isolation,
          ${2 / 3}::float8 AS score, ${text} AS text, length(${text}) AS length, ${bytes} AS bytes,
          (SELECT count(*)::integer FROM (VALUES (NULL::text)) AS guest WHERE column1 = ${null}) AS matches,
          (SELECT count(*)::integer FROM hostless_players) AS players`
      const expected = {
        sync: "on",
        isolation: "read committed",
        score: 2 / 3,
        text,
        length: text.length,
        bytes: Buffer.from(bytes),
        matches: 0,
        players: 0
      }
      assert.deepEqual<unknown>(yield* players.write([probe]), [expected])
      // Outlasts the database's own limit.
      yield* players.read(sql`SELECT pg_sleep(0.6)`)

      const replays = Context.get(yield* Layer.build(ReplayDatabasePostgres.layer(url, true)), ReplayDatabase)!
      assert.deepEqual<unknown>(yield* replays.read(probe), [expected])
      yield* replays.scrub

      // As pg_dump does. The pooler has one connection to the database, which keeps this.
      yield* Effect.promise(() => neighbour("SELECT set_config('search_path', '', false)"))
      assert.deepEqual<unknown>(yield* players.read(probe), [expected])
    })))
    assert.deepEqual(await neighbour("SHOW extra_float_digits"), [{ extra_float_digits: "-3" }])
  })
})
