/** The cost of a leaderboard on a real server, with 10,000 players and with many more. */
import { DatabaseSync } from "node:sqlite"
import { expect, test } from "vitest"
import { hashOf } from "../../../src/layers/server/players/PlayerTables.ts"
import { fileIn } from "../../../src/layers/server/storage/embedded/SqliteName.ts"
import type { Leaderboard } from "../../../src/protocol/Leaderboard.ts"
import { soaked } from "../../setup/soak.ts"
import { stop } from "./ledgerServers.ts"
import { eventually, figure, now } from "./nodes.ts"
import { hasPostgres, session } from "./postgres.ts"
import { deployment } from "./rememberedGame.ts"

/** With fewer, the sample that estimates a rank could be a tenth off by chance. */
const manyPlayers = soaked(400_000, 1_000_000)

const median = (all: ReadonlyArray<number>): number => all.toSorted((a, b) => a - b)[all.length >> 1]!

/** Player N has the score N. The last one, who has the worst rank, can be found by the account `last`. */
const filling = (cluster: string, from: number, to: number, randomId: string): string => `
  WITH RECURSIVE numbers (n) AS (SELECT ${from} UNION ALL SELECT n + 1 FROM numbers WHERE n < ${to})
  INSERT INTO hostless_players (player, cluster, digest, account, name, format, boards, revision)
  SELECT ${randomId} AS player, '${cluster}', CASE n WHEN 1 THEN '${
    hashOf("last")
  }' ELSE CAST(n AS text) END, '', 'P', n, '', ''
  FROM numbers ORDER BY player;
  INSERT INTO hostless_scores SELECT player, cluster, 'wins', format, CASE WHEN substr(player, 1, 2) = '00' THEN 1 ELSE 0 END
  FROM hostless_players WHERE format >= ${from} ORDER BY player`

test.skipIf(!hasPostgres).for(["SQLite", "PostgreSQL"] as const)(
  `a page and a rank take at most five times as long with ${manyPlayers} players, and stall no room: %s`,
  { timeout: 600_000 },
  async (storage) => {
    const { cluster, database, dataDir, enter, servers, start } = await deployment(storage)
    const read = async (query: string): Promise<Leaderboard> =>
      (await fetch(`${servers[0]!.url}/api/game/board?${query}`)).json() as Promise<Leaderboard>
    await read("")
    const fill = async (from: number, to: number): Promise<void> => {
      await stop(servers[0]!)
      if (database === null) {
        using file = new DatabaseSync(fileIn(dataDir, "wins", cluster))
        file.exec(`PRAGMA cache_size = -500000; ${filling(`wins/${cluster}`, from, to, "lower(hex(randomblob(16)))")}`)
      } else {
        const query = await session(database)
        await query(filling(`wins/${cluster}`, from, to, "md5(n::text)"))
        await query("VACUUM ANALYZE")
      }
      await start(0)
    }
    const queries = { top: "", "deep page": `after=100 ${"f".repeat(32)}`, "last rank": "around=last" }
    const timed = async (call: () => Promise<unknown>): Promise<ReadonlyArray<number>> => {
      const times: Array<number> = []
      for (let left = 101; left > 0; left--) {
        const sinceMs = now()
        await call()
        times.push(now() - sinceMs)
      }
      return times
    }
    const measure = async (players: number): Promise<ReadonlyArray<number>> => {
      const { rank } = (await read(queries["last rank"])).entries.at(-1)!
      expect(Math.abs(rank / players - 1)).toBeLessThan(players > 10_000 ? 0.1 : 0.6)
      const medians: Array<number> = []
      for (const [name, query] of Object.entries(queries)) {
        medians.push(median(await timed(() => read(query))))
        figure(`${storage}, ${players} players, ${name}`, medians.at(-1)!)
      }
      return medians
    }
    await fill(1, 10_000)
    const few = await measure(10_000)
    await fill(10_001, manyPlayers)
    const many = await measure(manyPlayers)
    expect(Math.max(...many.map((ms, at) => ms / few[at]!))).toBeLessThanOrEqual(5)

    const pages = await Promise.all(["Ada", "Bo"].map((name) => enter(name, { room: "table" })))
    for (const page of pages) page.setReady()
    await eventually("play", async () => pages[0]!.match!.stage === "playing" || null)
    const poke = () => pages[0]!.moves["poke"]!()
    figure(`${storage}, a move`, median(await timed(poke)))
    const readers = new AbortController()
    const reading = Array.from({ length: 8 }, async () => {
      while (!readers.signal.aborted) await read(queries["last rank"])
    })
    const moves = await timed(poke)
    readers.abort()
    await Promise.all(reading)
    figure(`${storage}, a move beside eight readers`, median(moves))
    figure(`${storage}, the slowest of those moves`, Math.max(...moves))
    expect(Math.max(...moves)).toBeLessThan(500)
  }
)
