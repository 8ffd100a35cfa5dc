/** The lines of players and replays, from one database into another. */
import { Effect, Exit, Scope } from "effect"
import { randomBytes } from "node:crypto"
import { DatabaseSync } from "node:sqlite"
import { assert, describe, it, onTestFinished } from "vitest"
import { sql, type Statement } from "../../../../src/core/storage/Sql.ts"
import * as ReplayBackup from "../../../../src/layers/hosting/replays/ReplayBackup.ts"
import { schema } from "../../../../src/layers/hosting/replays/ReplayTables.ts"
import * as PlayerBackup from "../../../../src/layers/server/players/PlayerBackup.ts"
import { withKeysApart } from "../../../../src/layers/server/players/PlayerLines.ts"
import { createPlayerTables } from "../../../../src/layers/server/players/PlayerSchema.ts"
import { hashOf, PlayerTables } from "../../../../src/layers/server/players/PlayerTables.ts"
import { bound } from "../../../../src/layers/server/storage/postgres/PlayerDatabasePostgres.ts"
import * as PostgresDatabase from "../../../../src/layers/server/storage/postgres/PostgresDatabase.ts"
import type { BackupPage } from "../../../../src/protocol/BackupCalls.ts"
import { hasPostgres, postgres } from "../../../journeys/process/postgres.ts"
import { tallyOf } from "../../node/mesh/tally.ts"

const run = Effect.runPromise
const game = tallyOf({})
const rest = { scrub: Effect.void, spareBytes: Effect.succeed(Infinity) }

const inSqlite = async () => {
  const database = new DatabaseSync(":memory:")
  database.exec(`${createPlayerTables};${schema}`)
  const all = ({ parts, values }: Statement) => database.prepare(parts.join("?")).all(...values)
  return {
    ...rest,
    read: (statement: Statement) => Effect.sync(() => all(statement)),
    write: (statements: ReadonlyArray<Statement>) => Effect.sync(() => statements.map(all).at(-1))
  }
}

const inPostgres = async () => {
  const scope = Effect.runSync(Scope.make())
  const { lane } = await run(Scope.extend(PostgresDatabase.make((await postgres()).url), scope))
  onTestFinished(() => run(Scope.close(scope, Exit.void)))
  const write = lane("write", 1, 60_000)
  await run(write(`${createPlayerTables};${schema}`))
  return { ...rest, read: (one: Statement) => write(bound([one])), write: (all: Array<Statement>) => write(bound(all)) }
}

const linesOf = async (page: (after: string | null) => Effect.Effect<BackupPage, unknown>) => {
  const lines: Array<string> = []
  for (let found = await run(page(null));; found = await run(page(found.next))) {
    assert.isBelow(found.lines.join().length, 4 * 2 ** 20)
    lines.push(...found.lines)
    if (found.next === null) return lines
  }
}

const playersIn = (database, cluster: string) =>
  linesOf((after) =>
    PlayerBackup.page({ ...database, hasRefusedKeys: true, hasNotes: true }, cluster, {
      store: "players",
      after,
      purpose: "backup"
    })
  )

const replaysIn = (database, purpose: "move" | "rehearsal" = "move") =>
  linesOf((after) => ReplayBackup.page(database.read, "game/a", { store: "replays", after, purpose }, 1_000))

/** As format 2 has it. */
const playerWith = (account: string, keys: number, saved = "{\"gold\":1}") =>
  JSON.stringify({
    hostlessPlayer: 1,
    player: hashOf(`id ${account}`),
    digest: hashOf(account),
    account,
    name: "象",
    saved,
    format: 0,
    mu: 25 + 1 / 7,
    sigma: 1 / 3,
    boards: "",
    successor: null,
    guest: null,
    unusedSinceMs: null,
    revision: "1",
    keys: Array.from({ length: keys }, (_, at) => at.toString(16).padStart(32, "0"))
  })

const keysIn = (lines: ReadonlyArray<string>) =>
  lines.map((line) => JSON.parse(line))
    .flatMap(({ keys = [], player, refusal }) => keys.map((key: string) => `${player} ${key} ${refusal}`)).sort()

for (const [name, start, isThere] of [["SQLite", inSqlite, true], ["PostgreSQL", inPostgres, hasPostgres]] as const) {
  describe.skipIf(!isThere)(`in ${name} (skipped where none is installed)`, () => {
    it("players keep a history of any length, and stay apart from other clusters", async () => {
      const database = await start()
      const restore = (cluster: string, lines: ReadonlyArray<string>) =>
        PlayerBackup.restore(new PlayerTables(database, cluster), game, lines)
      const refusal = { hostlessKeys: 1, player: hashOf("id ada"), keys: [hashOf("no")], refusal: "Too 'poor'." }
      const many = Array.from({ length: 600 }, (_, at) => playerWith(`p${at}`, at % 3))
      const lines = [JSON.stringify(refusal), ...[playerWith("ada", 9_001), ...many].flatMap(withKeysApart)]
      await run(restore("game/b", withKeysApart(playerWith("bo", 4_500))))
      assert.deepEqual(await run(restore("game/a", lines)), { restored: 601, others: [] })
      assert.equal((await run(restore("game/a", lines))).restored, 0)

      const saved = await playersIn(database, "game/a")
      assert.deepEqual(keysIn(saved), keysIn(lines))
      const rowsIn = (all: ReadonlyArray<string>) => all.filter((line) => line.includes("hostlessPlayer")).sort()
      assert.deepEqual(rowsIn(saved), rowsIn(lines))
      assert.match((await run(Effect.flip(restore("game/c", saved)))).detail, /already has .* in "game\/a"/)

      const namesake = playerWith("bo", 3, "{}").replace(hashOf("id bo"), hashOf("another id"))
      assert.deepEqual((await run(restore("game/b", withKeysApart(namesake)))).others, [{ id: "bo", result: "taken" }])
      assert.isEmpty(
        await run(database.read(sql`SELECT 1 FROM hostless_settled WHERE player = ${hashOf("another id")}`))
      )
    })

    it("replays keep every byte, whatever the number and size of their pieces", async () => {
      const source = await inSqlite()
      const add = (id: string, expiresAtMs: number, sizes: ReadonlyArray<number>) =>
        run(source.write([
          sql`INSERT INTO hostless_replays VALUES (${id}, 'game/a', '象', 1, 1, 2, 77, 9, 0, 0, ${expiresAtMs}, 5, x'01')`,
          sql`INSERT INTO hostless_replay_players VALUES (${id}, 1, 'Ada', 'hash', NULL)`,
          ...sizes.map((size, seq) => sql`INSERT INTO hostless_replay_pieces
              VALUES (${id}, ${seq}, ${seq}, ${seq}, ${seq === 0 ? null : seq - 1}, 2, ${randomBytes(size)})`)
        ]))
      await add("large", 2_000, [700_000, 10, 600_000])
      await add("long", 2_000, Array(2_500).fill(300))
      await add("old", 999, [10])
      for (let at = 0; at < 120; at++) await add(`short${at}`, 2_000, at % 2 === 0 ? [10] : [])
      const lines = await replaysIn(source)

      const target = await start()
      for (const _ of ["first", "continued"]) {
        for (let at = 0; at < lines.length; at += 250) {
          await run(ReplayBackup.restore(target, "game/a", lines.slice(at, at + 250)))
        }
      }
      assert.deepEqual((await replaysIn(target)).sort(), lines.toSorted())
      const piecesIn = async (database) =>
        (await run(database.read(sql`SELECT id, seq, bytes FROM hostless_replay_pieces WHERE id <> 'old'`)))
          .map(({ bytes, id, seq }) => `${id} ${seq} ${hashOf(Buffer.from(bytes).toString("base64"))}`).sort()
      assert.deepEqual(await piecesIn(target), await piecesIn(source))
      assert.lengthOf(await replaysIn(target, "rehearsal"), 122 + 3 + 1 + 60)
    })
  })
}

it("a restored guest's data is checked for a merge that still waits", async () => {
  const tables = new PlayerTables(await inSqlite(), "game/a")
  const successor = hashOf("id ada")
  const guest = JSON.stringify({ ...JSON.parse(playerWith("guest:1", 0)), successor })
  await run(PlayerBackup.restore(tables, game, [guest, playerWith("ada", 0)].flatMap(withKeysApart)))
  assert.deepEqual(await run(tables.notes.players("unmerged", "", 10)), [successor])
})
