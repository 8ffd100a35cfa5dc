/** The pass that ranks all players again, and the notes beside the players, on SQLite and PostgreSQL. */
import { Effect, Exit, Fiber, Schema, Scope } from "effect"
import { DatabaseSync } from "node:sqlite"
import { describe, expect, it, onTestFinished } from "vitest"
import { stepOf } from "../../../../src/core/host/players/Ranking.ts"
import { sql, type SqlRows, type Statement } from "../../../../src/core/storage/Sql.ts"
import { game } from "../../../../src/entries/games.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { createPlayerTables } from "../../../../src/layers/server/players/PlayerSchema.ts"
import * as PlayerStore from "../../../../src/layers/server/players/PlayerStore.ts"
import { hashOf, PlayerTables } from "../../../../src/layers/server/players/PlayerTables.ts"
import * as Ranker from "../../../../src/layers/server/players/Ranker.ts"
import { bound } from "../../../../src/layers/server/storage/postgres/PlayerDatabasePostgres.ts"
import * as PostgresDatabase from "../../../../src/layers/server/storage/postgres/PostgresDatabase.ts"
import type { PlayerDatabaseService } from "../../../../src/services/storage/PlayerDatabase.ts"
import { eventually } from "../../../journeys/process/nodes.ts"
import { hasPostgres, postgres } from "../../../journeys/process/postgres.ts"

const run = Effect.runPromise
const count = 450

const inSqlite = async (): Promise<PlayerDatabaseService> => {
  const database = new DatabaseSync(":memory:")
  database.exec(createPlayerTables)
  const all = ({ parts, values }: Statement): SqlRows => database.prepare(parts.join("?")).all(...values)
  return { read: (one) => Effect.sync(() => all(one)), write: (some) => Effect.sync(() => some.map(all).at(-1)!) }
}

const inPostgres = async (): Promise<PlayerDatabaseService> => {
  const scope = Effect.runSync(Scope.make())
  const { lane } = await run(Scope.extend(PostgresDatabase.make((await postgres()).url), scope))
  onTestFinished(() => run(Scope.close(scope, Exit.void)))
  const write = lane("write", 2, 60_000)
  await run(write(createPlayerTables))
  return { read: (one) => write(bound([one])), write: (some) => write(bound(some)) }
}

/** The function has the same text for every factor. */
const rulesWith = (factor: (wins: number) => number): AnyGame =>
  game({
    name: "wins",
    State: Schema.Struct({}),
    setup: () => ({}),
    Saved: Schema.Struct({ wins: Schema.Int }),
    savedDefaults: { wins: 0 },
    leaderboards: { wins: ({ wins }) => wins * factor(wins) }
  })

const lineOf = (wins: number, more: object = {}): string =>
  JSON.stringify({
    hostlessPlayer: 1,
    player: hashOf(`id ${wins}`),
    digest: hashOf(`p${wins}`),
    account: `p${wins}`,
    name: "P",
    saved: `{"wins":${wins}}`,
    format: 0,
    mu: null,
    sigma: null,
    boards: "",
    successor: null,
    guest: null,
    unusedSinceMs: null,
    revision: "1",
    ...more
  })

describe.for([["SQLite", inSqlite], ["PostgreSQL", inPostgres]] as const)("%s", ([name, open]) => {
  it.skipIf(name === "PostgreSQL" && !hasPostgres)(
    "ranks in one pass that outlasts a crash, and keeps a fixed name",
    async () => {
      const database = await open()
      const tables = new PlayerTables(database, "wins/a")
      const first = PlayerStore.make(tables, rulesWith(() => 1), null)
      const lines = Array.from(
        { length: count },
        (_, at) => lineOf(at + 1, at + 1 === count ? { fixedName: "Fixed" } : {})
      )
      await run(first.restore([...lines, lineOf(0, { saved: "{" })]))
      await run(
        PlayerStore.make(new PlayerTables(database, "wins/b"), rulesWith(() => 1), null).restore([lineOf(9_000)])
      )
      const sum = async (): Promise<number> =>
        Number((await run(database.read(sql`SELECT sum(score) AS sum FROM hostless_scores`)))[0]!["sum"]) - 9_000
      const rows = () => run(database.read(sql`SELECT * FROM hostless_players WHERE account <> 'p7' ORDER BY player`))
      const before = await rows()

      /** The server crashes instead of making more writes. Returns how many it has made. */
      const serve = async (rules: AnyGame, writesMax: number, isDone: () => Promise<boolean>): Promise<number> => {
        let writes = 0
        const write: PlayerDatabaseService["write"] = (some) =>
          ++writes > writesMax ? Effect.never : database.write(some)
        const ranker = Effect.runFork(
          Ranker.run(new PlayerTables({ ...database, write }, "wins/a"), rules.remembers!, 1)
        )
        await eventually("the pass", async () => writes > writesMax || await isDone() || null, { everyMs: 20 })
        await run(Fiber.interrupt(ranker))
        return writes
      }
      const tripled = rulesWith(() => 3)
      const store = PlayerStore.make(tables, tripled, null)
      const isBuilt = async (): Promise<boolean> =>
        (await run(store.leaderboard("wins", {}))).isRebuilding === undefined
      await serve(tripled, 4, isBuilt)
      expect(await isBuilt()).toBe(false)
      await run(first.update("p7", (saved) => (saved as { wins: number }).wins++))
      const total = count * (count + 1) / 2 + 1
      const writes = await serve(tripled, Infinity, async () => await isBuilt() && await sum() === 3 * total)
      expect(writes, "two pages, the end, the skipped and the stale").toBeLessThanOrEqual(5)
      expect([await run(store.skipped), await rows()]).toEqual([1, before])

      // Only the sample of the leaders shows this change.
      await serve(rulesWith((wins) => wins === count ? 4 : 3), Infinity, async () => await sum() === 3 * total + count)
      expect((await run(store.leaderboard("wins", { limit: 1 }))).entries).toMatchObject([{
        account: `p${count}`,
        name: "Fixed"
      }])
      await run(store.setName("p1", "Set"))
      const backedUp: Array<string> = []
      for (let after: string | null = "2"; after !== null;) {
        const page = await run(store.backUp({ store: "players", after, purpose: "backup" }))
        backedUp.push(...page.lines)
        after = page.next
      }
      expect(backedUp.flatMap((line) => JSON.parse(line).fixedName ?? []).sort()).toEqual(["Fixed", "Set"])
      expect((await run(store.list({ limit: 250 }))).players).toHaveLength(250)
      await run(store.erase("p1"))
      expect(await run(database.read(sql`SELECT 1 FROM hostless_notes WHERE value = 'Set'`))).toEqual([])
    }
  )
})

it("never takes the leaderboards from a higher version without a challenge", () => {
  const ranking = { scoring: "new", version: 2, after: null, isChallenged: false, revision: "" }
  const server = { scoring: "old", version: 1, isStarting: true, unchangedMs: 0 }
  expect([stepOf(ranking, server), stepOf(ranking, { ...server, version: 2 })]).toEqual(["challenge", "begin"])
})
