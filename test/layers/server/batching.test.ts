/** The parts with which runners and gateways share wake-ups, timers and time limits. */
import { Chunk, Clock, Effect, Fiber, Stream } from "effect"
import type { Socket } from "node:net"
import { PassThrough } from "node:stream"
import { setImmediate } from "node:timers/promises"
import { assert, it } from "vitest"
import { LogBatch } from "../../../src/core/cluster/LogBatch.ts"
import { alignedPauseMs } from "../../../src/core/cluster/WakeUps.ts"
import type { LinkEnd } from "../../../src/layers/network/links/Link.ts"
import { ReadBatch } from "../../../src/layers/network/links/ReadBatch.ts"
import * as TcpWire from "../../../src/layers/network/links/TcpWire.ts"
import * as Producers from "../../../src/layers/network/queues/Producers.ts"
import * as SharedTimeout from "../../../src/layers/network/queues/SharedTimeout.ts"
import type { LogEvents } from "../../../src/protocol/Replication.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"

it("messages about different rooms are prepared together, and a room's next message waits for its last", () => {
  const calls: Array<string> = []
  const batch = new LogBatch(
    (logs) => calls.push(`prepare ${logs.map(({ room }) => room).join("")}`),
    (logs) => logs.every(({ room }) => room !== "x")
  )
  const added = ["ab", "x", "c", "b"].map((rooms) =>
    batch.add(Array.from(rooms, (room) => ({ room }) as LogEvents), () => calls.push(rooms))
  )
  batch.flush()
  batch.flush()
  assert.deepEqual(added, [true, false, true, true])
  assert.deepEqual(calls, ["prepare abc", "ab", "c", "prepare b", "b"])
})

it("the bytes of several sockets are delivered together, in order, and before a socket's end", async () => {
  const [reads, calls] = [new ReadBatch(), [] as Array<string>]
  const [a, b] = [new PassThrough(), new PassThrough()]
  for (const socket of [a, b]) {
    const end: Partial<LinkEnd> = {
      batching: { enqueue: (chunk) => calls.push(String(chunk)), deliver: () => calls.push("deliver") },
      ended: (reason) => calls.push(reason)
    }
    TcpWire.make(socket as unknown as Socket, end as LinkEnd, () => {}, reads)
  }
  a.emit("data", "a1")
  b.emit("data", "b1")
  await setImmediate()
  assert.deepEqual(calls.splice(0), ["a1", "b1", "deliver"])
  a.emit("data", "a2")
  a.emit("data", "a3")
  a.emit("end")
  await setImmediate()
  assert.deepEqual(calls, ["a2", "deliver", "a3", "deliver", "closed"])
})

it("tasks keep their periods but share their wake-ups, whenever they started", () => {
  const wakeUps = new Set<number>()
  for (const [periodMs, startMs] of [[25, -507], [50, -311], [100, -999], [250, -640]] as const) {
    const own: Array<number> = []
    for (let atMs: number = startMs; atMs < 1_000; atMs += alignedPauseMs(periodMs, atMs)!) {
      if (atMs >= 0) own.push(atMs)
    }
    assert.lengthOf(own, 1_000 / periodMs)
    for (const atMs of own) wakeUps.add(atMs)
  }
  assert.equal(wakeUps.size, 40)
  assert.equal(alignedPauseMs(50, 99), 51, "a timer that fires early does not run twice")
})

it("each request that shares a timer gets its full time, and is interrupted when that is up or its caller is", () =>
  VirtualTime.runSync(Effect.scoped(Effect.gen(function*() {
    const [inTime, startMs] = [yield* SharedTimeout.make("timeouts", 2_000, "late"), yield* Clock.currentTimeMillis]
    const endsMs: Array<number> = []
    const noteEnd = Effect.map(Clock.currentTimeMillis, (nowMs) => endsMs.push(nowMs - startMs))
    const hanging = Effect.flip(inTime(Effect.ensuring(Effect.never, noteEnd)))
    yield* Effect.delay(Fiber.interrupt(yield* Effect.fork(hanging)), 100)
    const results = yield* Effect.all([
      hanging,
      Effect.delay(hanging, 700),
      inTime(Effect.delay(Effect.succeed("answer"), 1_999)),
      Effect.flip(inTime(Effect.fail("refused")))
    ], { concurrency: "unbounded" })
    assert.deepEqual(results, ["late", "late", "answer", "refused"])
    assert.deepEqual(endsMs, [100, 2_100, 2_800])
  }))))

it("a stream of producers loses nothing, ends with the last of them, and dies with any", async () => {
  const many = Producers.toStream([Stream.range(1, 1_000), Stream.empty, Stream.make(0)].map(Producers.fromStream))
  assert.equal(Chunk.size(await Effect.runPromise(Stream.runCollect(many))), 1_001)
  const broken = Producers.toStream([() => Effect.never, () => Effect.die("broken")])
  assert.equal(await Effect.runPromise(Effect.catchAllDefect(Stream.runDrain(broken), Effect.succeed)), "broken")
})
