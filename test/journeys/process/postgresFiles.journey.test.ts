/** Who may read and write `hostless_files`, in a database with default grants. */
import { Effect } from "effect"
import { assert, test } from "vitest"
import * as PageArchivePostgres from "../../../src/layers/server/storage/postgres/PageArchivePostgres.ts"
import { findDefaultGrants, revocationOf } from "../../../src/layers/server/storage/postgres/PostgresGrants.ts"
import { PageArchive } from "../../../src/services/http/PageArchive.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"

test.skipIf(!hasPostgres)("other roles keep only their default SELECT on the files (needs PostgreSQL)", async () => {
  const { url } = await postgres()
  const sql = await session(url)
  const start = () =>
    Effect.flatMap(Effect.flatten(Effect.serviceOption(PageArchive)), (archive) => archive.renew([])).pipe(
      Effect.provide(PageArchivePostgres.layer(url, "game/lan")),
      Effect.runPromise
    )
  const grants = async () =>
    (await sql(`SELECT grantee || ' ' || privilege_type AS line FROM information_schema.table_privileges
      WHERE table_name = 'hostless_files' AND grantee <> 'ada' ORDER BY 1`)).map(({ line }) => line)
  const reads = ["Web API SELECT", "backup SELECT"]
  await sql(`CREATE ROLE backup; CREATE ROLE "Web API"; ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO backup;
    ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON TABLES TO "Web API";
    ALTER DEFAULT PRIVILEGES GRANT INSERT ON TABLES TO PUBLIC`)
  await start()
  assert.sameMembers(await grants(), reads)
  assert.isEmpty(await sql(findDefaultGrants))

  await sql(`GRANT ALL ON hostless_files TO "Web API"`)
  await sql(revocationOf(await sql(findDefaultGrants)))
  assert.sameMembers(await grants(), reads)

  await sql(`REVOKE ALL ON hostless_files FROM backup, "Web API"`)
  await start()
  assert.isEmpty(await grants(), "an administrator's choice stays")

  // This is the table as 0.5.0 has created it.
  await sql("COMMENT ON TABLE hostless_files IS NULL")
  await start()
  assert.sameMembers(await grants(), reads)
})
