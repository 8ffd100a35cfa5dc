/** The pure parts of sleeping rooms. `stories.ts` tests them on whole servers. */
import { Effect, TestClock, TestContext } from "effect"
import { assert, test } from "vitest"
import { outranksIn } from "../../../../src/core/storage/sleep/Marks.ts"
import { SleeperIndex } from "../../../../src/core/storage/sleep/SleeperIndex.ts"
import * as Waker from "../../../../src/layers/hosting/Waker.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as SleeperFile from "../../../../src/layers/peer/sleeping/SleeperFile.ts"
import * as SleepStore from "../../../../src/layers/peer/sleeping/SleepStore.ts"
import { bucketCount, type Mark, type Sleeper } from "../../../../src/protocol/Sleeper.ts"
import { post } from "./post.ts"

const mark = (epoch: number, seq: number, rest: object = {}): Mark =>
  ({
    room: "a",
    reign: { epoch, host: "00000001-0000-4000-8000-000000000000" },
    seq,
    seed: 1,
    version: 1,
    openedAtMs: 0,
    isSuccessor: false,
    ...rest
  }) as Mark

const sleeper = (room: string, wakeAtMs: number | null): Sleeper => ({
  ...mark(1, 1, { room }),
  format: 1,
  oldestVersion: 1,
  savedAtMs: 0,
  listing: { wakeAtMs, deadlineAtMs: null, stage: null, players: [] }
})

const other = { seed: 2, openedAtMs: 5 }

test.each<[string, Mark, Mark, boolean?]>([
  ["a later event", mark(1, 11), mark(1, 10)],
  ["a later epoch", mark(2, 10), mark(1, 20)],
  ["a much longer log, without a quorum", mark(1, 100), mark(2, 10)],
  ["a later epoch, with a quorum", mark(2, 10), mark(1, 100), true],
  ["the migrated state", mark(1, 10, { version: 2 }), mark(1, 10)],
  ["the end", mark(1, 11, { ended: true }), mark(1, 10)],
  ["the end of the next room", mark(1, 20, { ...other, isSuccessor: true, ended: true }), mark(1, 10)],
  ["the first of two unrelated rooms", mark(1, 10), mark(2, 50, other)],
  ["an unrelated room that was played for long", mark(1, 5_000, other), mark(2, 10)],
  ["a room over the end of an unrelated one", mark(1, 10), mark(2, 50, { ...other, ended: true })]
])("%s wins", (_, winner, loser, quorum = false) => {
  const outranks = outranksIn(10, quorum)
  assert.deepEqual(
    [outranks(winner, loser), outranks(loser, winner), outranks(winner, { ...winner })],
    [true, false, false]
  )
})

test("the index finds each due room, and pages through a bucket", () => {
  const index = new SleeperIndex(1)
  const due = (atMs: number) => index.due.page({ untilMs: atMs, after: null }).map(({ room }) => room).sort()
  for (const [room, atMs] of [["a", 1_000], ["b", 30_000], ["c", 50_000_000], ["d", null]] as const) {
    index.set(sleeper(room, atMs))
  }
  assert.deepEqual([due(999), due(1_000)], [[], ["a"]])
  index.set(sleeper("a", 40_000_000))
  index.set(sleeper("e", 2_000))
  assert.deepEqual([due(30_000), due(40_000_000), due(50_000_000)], [["b", "e"], ["a", "b", "e"], ["a", "b", "c", "e"]])

  const bucket = index.hashes.findIndex((hash) => hash !== 0)
  const [first, ...rest] = index.marks(bucket, null, false)
  assert.deepEqual(index.marks(bucket, first!.room, false), rest)
  for (const { room } of Array.from(index.all())) index.delete(room)
  assert.deepEqual([index.live, index.hashes], [0, Array.from({ length: bucketCount }, () => 0)])
})

test("no part of a file is mistaken for a whole one", () => {
  const { bytes } = SleeperFile.ofEnd(SleeperFile.endOf(post, mark(1, 1), 0))
  assert.isObject(SleeperFile.decode(bytes))
  for (let at = 0; at < bytes.length; at++) {
    assert.equal(SleeperFile.decode(bytes.subarray(0, at)), "torn")
    assert.isString(SleeperFile.decode(bytes.map((byte, index) => index === at ? byte ^ 1 : byte)))
  }
})

test.each([8, 3_000])("a room with a deadline wakes before %i suspended ones, and each gets its turn", (count) => {
  const [index, woken] = [new SleeperIndex(1), new Set<string>()]
  for (let at = 0; at < count; at++) index.set(sleeper(`suspended-${at}`, 10))
  index.set(sleeper("due", 30_000))
  const look = Waker.make(
    { due: (query) => Effect.succeed(index.due.page(query)) },
    { nowMs: () => 0, wallMs: () => 31_000, ruleRunner: { retries: { asleepUntilMs: () => 0 } } },
    { aheadMs: 0, wake: (rooms) => Effect.succeed(rooms.every((room) => woken.add(room))) }
  )
  Effect.runSync(Effect.zipRight(look, look))
  assert.deepEqual([[...woken][0], woken.size], ["due", count + 1])
})

test("the copy of an expired room is deleted once two successive checks find it a week old", () =>
  Effect.gen(function*() {
    const disk = new MemoryDisk()
    const store = yield* SleepStore.open(disk, post, outranksIn(10, false), { rooms: [], ends: [] } as never)
    yield* store.keepExpired({ version: 1, usedAtMs: 0, dueAtMs: 0, expiredAtMs: 0, state: mark(1, 1) as never })
    for (const day of [6, 3_650, 6, 7, 8, 8]) {
      assert.equal(disk.files.size, 1)
      yield* Effect.zipRight(TestClock.setTime(day * 86_400_000), store.tidy)
    }
    assert.equal(disk.files.size, 0)
  }).pipe(Effect.provide(TestContext.TestContext), Effect.runPromise))
