/** Everything is killed during play, and the next version starts in its place. */
import { Effect } from "effect"
import { assert, onTestFailed, test } from "vitest"
import { createListings } from "../../../src/layers/server/storage/postgres/PostgresListings.ts"
import { createTables } from "../../../src/layers/server/storage/postgres/PostgresStatements.ts"
import * as StoredStates from "../../../src/programs/cluster/StoredStates.ts"
import { eventually, sleep } from "./nodes.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"
import { emittedFrom, project } from "./runnerPools.ts"

/** The privileges that docs/postgresql.md has listed since release 0.4.0. */
const grants = `
  CREATE ROLE bo LOGIN PASSWORD 'secret';
  GRANT SELECT ON hostless_format TO bo;
  GRANT SELECT, INSERT, UPDATE ON hostless_registry TO bo;
  GRANT SELECT, INSERT, DELETE ON hostless_journal TO bo;
  GRANT SELECT, INSERT, UPDATE, DELETE ON hostless_rooms TO bo;
  CREATE ROLE cy LOGIN PASSWORD 'secret';
  GRANT SELECT ON hostless_format, hostless_journal TO cy`

test.skipIf(!hasPostgres)(
  "version 2 has every acknowledged action, and each effect has one key (skipped without PostgreSQL)",
  async () => {
    const { url } = await postgres()
    await (await session(url))([createTables, createListings, grants].join(";"))
    const { cluster, effects, games, pool, started } = await project(url.replace("ada", "bo"), true)
    onTestFailed(() => void console.log(started.map((one) => one.address + one.stderr.slice(-2_500)).join("\n")))
    const old = await pool(1, 2)
    const names = Array.from({ length: 6 }, (_, at) => `room-${at}`)
    const rooms = await Promise.all(names.map((name) => old.enter(name, "Ada")))
    const acknowledged = names.map((): Array<number> => [])
    const players = rooms.map(async (room, at) => {
      room.onError(() => {})
      for (let move = emittedFrom; await room.moves.play(move).then(() => true, () => false); move++) {
        acknowledged[at]!.push(move)
        await sleep(50)
      }
    })
    await eventually("play", async () => acknowledged.every(({ length }) => length > 20) || null, { timeoutMs: 60_000 })
    await Promise.all(started.map((one) => one.kill()))
    for (const room of rooms) room.close()
    await Promise.all(players)

    const stored = await Effect.runPromise(StoredStates.inDatabase(url.replace("ada", "cy"), games[1], cluster))
    assert.includeMembers<string>(stored.flatMap((one) => "state" in one ? one.room : []), names)

    const next = await pool(2, 2, old.runners.map(({ address }) => address))
    for (const [at, name] of names.entries()) {
      const room = await next.enter(name, "Ada")
      await room.moves.play(2 * emittedFrom)
      const moves = room.view.moves[room.seat!] as ReadonlyArray<number>
      room.close()
      assert.deepEqual(moves.slice(0, acknowledged[at]!.length), acknowledged[at])
      const own = () => effects().filter(([from]) => from === name)
      await eventually(
        "all effects",
        async () => moves.every((move) => own().some(([, effect]) => Number(effect) === move)) || null
      )
      assert.strictEqual(new Set(own().map(String)).size, moves.length)
      assert.strictEqual(new Set(own().map(([, , key]) => key)).size, moves.length)
    }
  },
  300_000
)
