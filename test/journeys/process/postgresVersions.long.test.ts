/** Runners on each version of PostgreSQL, with the roles and the pooler of a managed database. */
import { Effect, Layer } from "effect"
import { assert, describe, test } from "vitest"
import * as ClusterStoragePostgres from "../../../src/layers/server/storage/postgres/ClusterStoragePostgres.ts"
import { ClusterStorage } from "../../../src/services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { fleet, settle } from "../../layers/server/fleet.ts"
import { dayMs, lettersOf, sleeping, visit } from "../../layers/server/letters.ts"
import { logTo } from "../../layers/server/signals/play.ts"
import { storageSuite } from "../../layers/server/storageSuite.ts"
import { has } from "./commands.ts"
import { fromCondaForge, hasPgBouncer, hasPostgres, pgBouncer, postgres, session } from "./postgres.ts"

const gameOf = (version: number) => lettersOf(version, { ...sleeping, lifetime: { roomMs: 365 * dayMs } })

/** Opens the storage, which creates its tables, and returns the log. */
const open = async (url: string, game = gameOf(1)): Promise<string> => {
  const log: Array<string> = []
  const layer = Layer.provide(ClusterStoragePostgres.layer({ url }), [ClusterConfig.layer(), CurrentGame.layer(game)])
  const read = Effect.flatMap(ClusterStorage, ({ registry }) => Effect.retry(registry, { times: 5 }))
  await Effect.runPromise(read.pipe(Effect.provide(layer), logTo(log)))
  return log.join("\n")
}

/** Starts a runner, scores a point and stops the runner. Returns the player's total. */
const score = (url: string, version: number): Promise<number> =>
  Effect.gen(function*() {
    const machines = yield* fleet(() => ClusterStoragePostgres.layer({ url }))
    const [runner, gateway] = [yield* machines.runner(gameOf(version)), yield* machines.gateway(gameOf(version))]
    yield* settle([runner])
    const { points } = yield* gateway.run(visit("象棋", "Ada", { points: 1, afterMs: 300 * dayMs }))
    yield* runner.end
    return points[1]
  }).pipe(Effect.scoped, logTo([]), Effect.runPromise)

const grantsOf040 = `
  GRANT SELECT ON hostless_format TO bo;
  GRANT SELECT, INSERT, UPDATE ON hostless_registry TO bo;
  GRANT SELECT, INSERT, DELETE ON hostless_journal TO bo;
  GRANT SELECT, INSERT, UPDATE, DELETE ON hostless_rooms TO bo`

const start = async (spec: string) => postgres(undefined, [], undefined, await fromCondaForge(spec))

describe.skipIf(!hasPostgres || !has("micromamba"))("(skipped without PostgreSQL and micromamba)", () => {
  describe.each(["postgresql=14", "postgresql"])("conda-forge's %s", (spec) => {
    storageSuite(async (run) => {
      const { url } = await start(spec)
      await Effect.runPromise(Effect.scoped(run(() => ClusterStoragePostgres.layer({ url }))))
    })

    test.skipIf(!hasPgBouncer)(
      "keeps and migrates a year-long match behind PgBouncer (skipped without it)",
      async () => {
        const url = await pgBouncer(await start(spec))
        assert.deepEqual([await score(url, 1), await score(url, 2)], [1, 2])
      }
    )

    test("serves a role with only the grants that 0.4.0 documents", async () => {
      const { url } = await start(spec)
      const [sql, limited] = [await session(url), url.replace("ada", "bo")]
      await open(url)
      await sql(`CREATE ROLE bo LOGIN PASSWORD 'secret'; REVOKE CREATE ON SCHEMA public FROM PUBLIC; ${grantsOf040}`)
      assert.notInclude(await open(limited), "WARN")
      assert.deepEqual([await score(limited, 1), await score(limited, 2)], [1, 2])
    })

    test("revokes default grants on new tables, and on existing ones at each start", async () => {
      const { url } = await start(spec)
      const [sql, owner] = [await session(url), url.replace("ada", "bo")]
      await sql(`
        CREATE ROLE anon; CREATE ROLE "Web API"; CREATE ROLE backup; CREATE ROLE bo LOGIN PASSWORD 'secret' IN ROLE anon;
        GRANT CREATE ON SCHEMA public TO bo;
        ALTER DEFAULT PRIVILEGES FOR ROLE bo IN SCHEMA public GRANT ALL ON TABLES TO bo, anon, "Web API";
        ALTER DEFAULT PRIVILEGES FOR ROLE bo GRANT SELECT ON TABLES TO PUBLIC`)
      const readable = async (role: string) =>
        (await sql(
          `SELECT FROM pg_tables WHERE schemaname = 'public' AND has_table_privilege('${role}', schemaname || '.' || tablename, 'SELECT')`
        )).length
      const counts = async () => [await readable("anon"), await readable("Web API"), await readable("backup")]
      assert.notInclude(await open(owner, lettersOf(1)), "WARN")
      assert.deepEqual(await counts(), [0, 0, 0])

      await sql(`GRANT SELECT ON ALL TABLES IN SCHEMA public TO PUBLIC, anon, "Web API", backup`)
      // This game adds a fourth table.
      const log = await open(owner)
      assert.include(log, "revoked other PostgreSQL roles' access")
      assert.deepEqual(await counts(), [0, 0, 3])
      assert.notInclude(await open(owner), "WARN")
    })
  })

  test("an older version and a narrow encoding get warnings", async () => {
    const { url } = await start("postgresql=13")
    await (await session(url))("CREATE DATABASE postgres1 TEMPLATE template0 ENCODING 'LATIN1' LOCALE 'C'")
    assert.match(await open(`${url}1`), /PostgreSQL 13 is not supported[^]*encoding=LATIN1/)
  })
})
