import { readFileSync } from "node:fs"
import { assert, test } from "vitest"
import { type RealNode, sleep } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"
import { dayMs, withOneRoom } from "./sleepers.ts"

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
  assert.isBelow(after[1]!.megabytes - after[0]!.megabytes, 50)
  assert.isBelow(all!, 2 * one!)

  for (let at = 0; at < 21; at++) {
    const room = await many.enter(`room-${at * 4_000}`, "Ada")
    assert.deepEqual([room.seat, room.view.moves], [1, { 1: [5] }])
    room.close()
  }
}, 300_000)
