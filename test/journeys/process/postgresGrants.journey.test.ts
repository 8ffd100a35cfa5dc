/** Tables that are open to other roles, as after a restore on a managed database. */
import { Effect, Logger } from "effect"
import { assert, test } from "vitest"
import * as PlayerDatabasePostgres from "../../../src/layers/server/storage/postgres/PlayerDatabasePostgres.ts"
import * as PostgresDatabase from "../../../src/layers/server/storage/postgres/PostgresDatabase.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"

/** Opens the database as a starting server does. Returns the refusal, or null. */
const start = (url: string): Promise<string | null> =>
  Effect.flatMap(PostgresDatabase.make(url, "listings"), ({ lane }) => lane("read", 1)("SELECT 1")).pipe(
    Effect.match({ onSuccess: () => null, onFailure: ({ detail, reason }) => `${reason}: ${detail}` }),
    Effect.scoped,
    Effect.provide(Logger.remove(Logger.defaultLogger)),
    Effect.runPromise
  )

test.skipIf(!hasPostgres)("each start revokes them, or refuses with SQL that helps (needs PostgreSQL)", async () => {
  const { url } = await postgres()
  const sql = await session(url)
  const limited = url.replace("ada", "bo")
  const readers = async (): Promise<ReadonlyArray<unknown>> =>
    (await sql(`SELECT DISTINCT role FROM pg_tables, unnest('{anon,authenticated,backup,Web API}'::text[]) AS role
      WHERE tablename LIKE 'hostless%' AND has_table_privilege(role, tablename::text, 'SELECT')`)).map((row) =>
      row["role"]
    )
  const follow = async (refusal: string | null): Promise<void> => {
    await sql(/^refused: .* then start again: (.+)$/.exec(refusal ?? "")![1]!)
  }
  await sql(`CREATE ROLE anon; CREATE ROLE authenticated; CREATE ROLE backup; CREATE ROLE "Web API";
    CREATE ROLE bo LOGIN PASSWORD 'secret'; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO "Web API"`)
  assert.isNull(await start(url))
  const all = "ON ALL TABLES IN SCHEMA public"

  await sql(`GRANT ALL ${all} TO PUBLIC, anon, "Web API"; GRANT SELECT ${all} TO backup`)
  assert.deepEqual(await Promise.all([start(url), start(url), start(url)]), [null, null, null])
  assert.deepEqual(await readers(), ["backup"], "a deliberate grant stays")

  // This role does not own the tables, and has its own rights only through PUBLIC.
  await sql(`GRANT ALL ${all} TO PUBLIC, authenticated`)
  await follow(await start(limited))
  assert.isNull(await start(limited))
  assert.deepEqual(await readers(), ["backup"])

  // Not even the owner can revoke what another role has granted.
  await sql(`GRANT SELECT ${all} TO backup WITH GRANT OPTION; SET ROLE backup; GRANT SELECT ${all} TO anon; RESET ROLE`)
  await follow(await start(url))
  assert.isNull(await start(url))
  assert.deepEqual(await readers(), ["backup"])
})

const startPlayers = (url: string): Promise<string | null> =>
  PlayerDatabasePostgres.make(url, "game/test").pipe(
    Effect.match({ onSuccess: () => null, onFailure: ({ detail }) => detail }),
    Effect.scoped,
    Effect.runPromise
  )

test.skipIf(!hasPostgres)(
  "the players' tables gain one that they lack, for the same roles (needs PostgreSQL)",
  async () => {
    const { url } = await postgres()
    const sql = await session(url)
    const limited = url.replace("ada", "bo")
    assert.isNull(await startPlayers(url))
    await sql(`CREATE ROLE anon; CREATE ROLE bo LOGIN PASSWORD 'secret'; REVOKE CREATE ON SCHEMA public FROM PUBLIC;
    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO bo; DROP TABLE hostless_refused`)

    await sql(/then start again: (.+)$/.exec((await startPlayers(limited))!)![1]!)
    assert.isNull(await startPlayers(limited))
    await sql("REVOKE INSERT ON hostless_refused FROM bo")
    assert.match((await startPlayers(limited))!, /lacks permission to INSERT on hostless_refused/)

    await sql("DROP TABLE hostless_refused; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO anon")
    assert.deepEqual(await Promise.all([startPlayers(url), startPlayers(url)]), [null, null])
    assert.isNull(await startPlayers(limited))
    assert.deepEqual(await sql("SELECT has_table_privilege('anon', 'hostless_refused', 'SELECT') AS may"), [{
      may: false
    }])

    await sql("DROP TABLE hostless_refused; GRANT CREATE ON SCHEMA public TO bo")
    assert.isNull(await startPlayers(limited), "a role that does not own the other tables")
  }
)
