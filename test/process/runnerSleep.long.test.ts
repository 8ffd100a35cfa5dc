// @duration 120 s
/** Sleeping rooms on real runners and PostgreSQL. Most are copies of one that was played through the public client. */
import { readFileSync } from "node:fs"
import pg from "pg"
import { assert, test } from "vitest"
import type { RoomState } from "../../src/core/Room.ts"
import { locksOf } from "../../src/core/standby/Registry.ts"
import { statementsOf } from "../../src/layers/cluster/PostgresStatements.ts"
import { groupOf, shardOf } from "../../src/layers/cluster/Ring.ts"
import { snapshotRow } from "../../src/layers/runner/RoomJournal.ts"
import { decodeBody } from "../../src/protocol/Frame.ts"
import { RoomId } from "../../src/protocol/Ids.ts"
import { statusOf } from "../backend/project.ts"
import { eventually, figure, now, type RealNode, sleep } from "./nodes.ts"
import { hasPostgres, postgres, session } from "./postgres.ts"
import { median, project } from "./runnerPools.ts"

const dayMs = 86_400_000

const asleep = (runners: ReadonlyArray<RealNode>) =>
  eventually(
    "sleep",
    async () => (await Promise.all(runners.map(statusOf))).every((one) => one?.rooms.length === 0) || null,
    {
      timeoutMs: 60_000
    }
  )

const withOneRoom = async (url: string, size: number) => {
  const own = await project(url, true)
  const pool = await own.pool(1, size)
  const room = await pool.enter("first", "Ada")
  await room.send(5)
  await room.send(-30 * dayMs)
  room.close()
  await asleep(pool.runners)
  const [game, cluster, sql] = [own.games[0], `letters/${own.cluster}`, await session(url)]
  const [{ bytes }] = await sql(
    `SELECT bytes FROM hostless_journal WHERE cluster = '${cluster}' AND room = 'first' AND is_snapshot`
  )
  const first = decodeBody(bytes as Uint8Array) as RoomState

  const copy = async (count: number, dueAtMs: (at: number) => number) => {
    const [{ registry }] = await sql(`SELECT registry FROM hostless_registry WHERE cluster = '${cluster}'`)
    const [group, { append }] = [groupOf(game), statementsOf(pg.escapeLiteral, cluster, "test", game.lifetime.roomMs)]
    for (let from = 0; from < count; from += 1_000) {
      await sql(append(
        group,
        Array.from({ length: 1_000 }, (_, at) => {
          const room = RoomId.make(`room-${from + at}`)
          const time = { ...first.time!, deadlineMs: dueAtMs(from + at) - first.time!.originMs! }
          const seats = [{ ...first.seats[0]!, account: { id: at === 0 ? "Ada" : `player-${from + at}`, data: null } }]
          const shard = shardOf(group, room)
          return snapshotRow(game, shard, locksOf(registry as never, group)[shard]!.epoch, {
            ...first,
            room,
            seats,
            time
          })
        })
      ))
    }
  }
  return { ...own, ...pool, copy, sql, name: cluster }
}

const usageOf = ({ child: { pid } }: RealNode) => ({
  megabytes: Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))![1]) / 1_024,
  cpuMs: 10 *
    readFileSync(`/proc/${pid}/stat`, "utf8").split(" ").slice(13, 15).reduce((sum, ticks) => sum + Number(ticks), 0)
})

test.skipIf(!hasPostgres)("100,000 sleeping rooms cost a runner nothing (skipped without PostgreSQL)", async () => {
  const { url } = await postgres()
  const both = [await withOneRoom(url, 1), await withOneRoom(url, 1)]
  const many = both[1]!
  await many.copy(100_000, (at) => Date.now() + dayMs + at * 1_000)
  const runners = await Promise.all(both.map(async ({ ready, runner, runners: [old] }) => {
    old!.signal("SIGTERM")
    await old!.end()
    const fresh = await runner(1, old!.address)
    await ready([fresh])
    return fresh
  }))
  await sleep(5_000)
  const before = runners.map(usageOf)
  await sleep(15_000)
  const after = runners.map(usageOf)
  const [one, all] = after.map(({ cpuMs }, at) => cpuMs - before[at]!.cpuMs)
  figure("memory added by 100,000 sleeping rooms", after[1]!.megabytes - after[0]!.megabytes, "MB")
  figure("CPU time with 100,000 sleeping rooms, against one", all! / one!, "times")
  assert.isBelow(after[1]!.megabytes - after[0]!.megabytes, 50)
  assert.isBelow(all!, 2 * one!)

  const waitsMs = []
  for (let at = 0; at < 21; at++) {
    const askedMs = now()
    const room = await many.enter(`room-${at * 4_000}`, "Ada")
    waitsMs.push(now() - askedMs)
    assert.deepEqual([room.seat, room.view.moves], [1, { 1: [5] }])
    room.close()
  }
  figure("from connect to a seat in a sleeping room, p50", median(waitsMs))
}, 300_000)

test.skipIf(!hasPostgres)(
  "1,000 deadlines each fire once across a restart of everything (skipped without PostgreSQL)",
  async () => {
    const database = await postgres()
    const { copy, effects, gateway, name, ready, runner, runners } = await withOneRoom(database.url, 2)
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
      states.map(({ game, time }) => [(game as { missed: number }).missed, time!.deadlineMs]),
      Array.from({ length: 1_000 }, () => [1, null])
    )
  },
  300_000
)
