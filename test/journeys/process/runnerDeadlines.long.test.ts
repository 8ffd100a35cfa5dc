import { assert, test } from "vitest"
import { ownState } from "../../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import { decodeBody } from "../../../src/protocol/Frame.ts"
import { eventually } from "./nodes.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"
import { asleep, withOneRoom } from "./sleepers.ts"

test.skipIf(!hasPostgres)(
  "a room wakes for its player, and 1,000 deadlines each fire once across a restart of everything (skipped without PostgreSQL)",
  async () => {
    const database = await postgres()
    const { copy, effects, enter, gateway, name, ready, runner, runners } = await withOneRoom(database.url, 2)
    const woken = await enter("first", "Ada")
    assert.deepEqual([woken.seat, woken.view.moves], [1, { 1: [5] }])
    woken.close()
    const firstMs = Date.now() + 3_000
    await copy(1_000, (at) => firstMs + at * 15)
    await eventually("some deadlines", async () => effects().length >= 150 || null, { everyMs: 10, timeoutMs: 60_000 })
    await Promise.all([...runners.map((one) => one.kill()), gateway.kill(), database.crash()])
    assert.isBelow(effects().length, 1_000)
    await database.start()
    const again = await Promise.all(runners.map(({ address }) => runner(1, address)))
    await ready(again)
    const roomsOf = () => new Set(effects().map(([room]) => room))
    await eventually("all deadlines", async () => roomsOf().size === 1_000 || null, { timeoutMs: 120_000 })
    await asleep(again)

    // An attempt that the crash cut short is repeated with the same key.
    assert.strictEqual(new Set(effects().map(String)).size, 1_000)
    const stored = await (await session(database.url))(
      `SELECT bytes FROM hostless_journal WHERE cluster = '${name}' AND room LIKE 'room-%' AND is_snapshot`
    )
    const states = stored.map(({ bytes }) => decodeBody(bytes as Uint8Array) as RoomState)
    assert.deepEqual(
      states.map(({ game, time }) => [(ownState(game) as { missed: number }).missed, time!.deadlineMs]),
      Array.from({ length: 1_000 }, () => [1, null])
    )
  },
  300_000
)
