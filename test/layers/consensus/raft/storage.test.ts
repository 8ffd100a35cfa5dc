/** A node's persistent state: its log and snapshots. */
import { assert, describe, it } from "@effect/vitest"
import { Chunk, Effect, Fiber, Logger, LogLevel, Stream } from "effect"
import { defaults } from "../../../../src/layers/consensus/raft/RaftLogOptions.ts"
import { RaftStorageError } from "../../../../src/services/consensus/RaftStorage.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import * as Cluster from "./cluster.ts"
import { Texts } from "./machines.ts"

const three = { machine: () => new Texts(), voters: [1, 2, 3] }
const say = (node: Cluster.Node<Texts>, text: string) => Effect.map(node.log.propose(Texts.command(text)), Texts.result)
const sayAll = (node: Cluster.Node<Texts>, texts: ReadonlyArray<string>) =>
  Effect.forEach(texts, (text) => say(node, text), { concurrency: "unbounded" })
const texts = (count: number, width = 4) => Array.from({ length: count }, (_, at) => String(at).padStart(width, "0"))

describe("the stored log", () => {
  it("survives a simultaneous crash of all nodes", () => {
    for (let seed = 1; seed <= 5; seed++) {
      VirtualTime.runSync(
        Effect.gen(function*() {
          // The disk is far slower than the network, so anything acknowledged before its sync would be lost.
          const cluster = yield* Cluster.make({ ...three, disk: () => ({ sync: Effect.sleep(20) }) })
          const [a] = yield* cluster.startAll
          const answered: Array<string> = []
          yield* Effect.fork(Effect.forEach(
            texts(5_000),
            (text) => Effect.map(say(a!, text), () => void answered.push(text)),
            { concurrency: 16 }
          ))
          yield* Effect.sleep(600)
          for (const n of [1, 2, 3]) yield* cluster.kill(n)
          const kept = [...answered]
          assert.isAbove(kept.length, 0)
          assert.isBelow(kept.length, 5_000, "it must be under way")
          yield* cluster.startAll
          const leader = yield* cluster.leader()
          const length = yield* leader.log.read(() => leader.machine.all.length)
          assert.includeMembers(leader.machine.all, kept)
          assert.strictEqual(new Set(leader.machine.all).size, length)
        }),
        { seed }
      )
    }
  })

  it("is compacted into a snapshot, from which a node restarts", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const options = { snapshotEvery: 40, core: { ...defaults.core, trailingEntries: 5, catchUpEntriesMax: 5 } }
      const cluster = yield* Cluster.make({ ...three, options })
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      const follower = cluster.live().find((node) => node !== leader)!
      yield* sayAll(leader, texts(100))
      yield* Effect.sleep(100)
      yield* cluster.kill(follower.n)
      const stored = cluster.diskOf(follower.n).stored!
      assert.isAtLeast(stored.snapshot.index, 80)
      assert.isAtMost(stored.entries.length, 60)
      const again = yield* cluster.start(follower.n)
      assert.deepStrictEqual(yield* again.log.read(() => again.machine.all.length), 100)
      assert.deepStrictEqual(again.machine.all, leader.machine.all)
      assert.strictEqual(again.machine.restores, 1)
      assert.strictEqual(yield* say(again, "more"), 101)
      // Entries covered by the snapshot are not reported individually.
      const first = yield* Stream.runHead(again.log.committed(0))
      assert.strictEqual(first._tag === "Some" && first.value._tag, "snapshot")
    })))

  it("reaches a lagging node as a snapshot in several chunks", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const options = { snapshotEvery: 40, core: { ...defaults.core, trailingEntries: 5, catchUpEntriesMax: 5 } }
      const cluster = yield* Cluster.make({ ...three, options })
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      const laggard = cluster.live().find((node) => node !== leader)!
      yield* cluster.kill(laggard.n)
      // 2.4 MB is over a dozen chunks, or three windows.
      yield* sayAll(leader, texts(80, 30_000))
      const again = yield* cluster.start(laggard.n)
      assert.strictEqual(yield* again.log.read(() => again.machine.all.length), 80)
      assert.strictEqual(again.machine.restores, 1)
      assert.deepStrictEqual(again.machine.all, leader.machine.all)
      assert.strictEqual(yield* say(again, "more"), 81)
    })))

  it("gives a waiting proposer its result from a snapshot", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const options = { snapshotEvery: 20, core: { ...defaults.core, trailingEntries: 2, catchUpEntriesMax: 2 } }
      const cluster = yield* Cluster.make({ ...three, options })
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      const [cut, other] = cluster.live().filter((node) => node !== leader)
      yield* say(cut!, "first")
      // Its proposals arrive, but the results do not.
      yield* cluster.lan.cutOneWay(leader.id, cut!.id)
      yield* cluster.lan.cutOneWay(other!.id, cut!.id)
      const proposing = yield* Effect.fork(say(cut!, "second"))
      yield* cluster.until(() => Effect.sync(() => leader.machine.all.length === 2))
      yield* sayAll(leader, texts(60))
      yield* cluster.lan.heal(leader.id, cut!.id)
      yield* cluster.lan.heal(other!.id, cut!.id)
      assert.strictEqual(yield* Fiber.join(proposing), 2)
      yield* cluster.until(() => Effect.sync(() => cut!.machine.all.length === 62))
      assert.deepStrictEqual(cut!.machine.all, (yield* cluster.leader()).machine.all)
    })))

  it("stops its node when the disk fails, while the others continue", () =>
    VirtualTime.runSync(
      Effect.gen(function*() {
        let broken = 0
        const disk = (n: number) => ({
          sync: Effect.suspend(() =>
            broken === n ? Effect.fail(new RaftStorageError({ reason: "io", detail: "no space" })) : Effect.void
          )
        })
        const cluster = yield* Cluster.make({ ...three, disk })
        yield* cluster.startAll
        const leader = yield* cluster.leader()
        const told = yield* Effect.fork(Stream.runDrain(leader.log.changes))
        broken = leader.n
        const error = yield* Effect.flip(say(leader, "proposed"))
        assert.strictEqual(error.reason, "stopped")
        assert.strictEqual((yield* Effect.flip(leader.log.read(() => 1))).reason, "stopped")
        const ended = yield* Effect.flip(Stream.runDrain(leader.log.committed(0)))
        assert.strictEqual(ended.reason, "stopped")
        assert.strictEqual((yield* Effect.flip(Fiber.join(told))).reason, "stopped")
        assert.isNull(yield* leader.log.leader)
        const others = cluster.live().filter((node) => node !== leader)
        const next = yield* cluster.leader(() => others)
        yield* say(next, "after")
        assert.strictEqual(next.machine.all.at(-1), "after")
      }).pipe(Logger.withMinimumLogLevel(LogLevel.None))
    ))

  it("lets a reader of committed entries lag up to a limit, and then fails it", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make({ ...three, options: { committedMax: 32 } })
      const [a] = yield* cluster.startAll
      yield* sayAll(a!, texts(100))
      assert.strictEqual((yield* Effect.flip(Stream.runHead(a!.log.committed(0)))).reason, "compacted")
      const applied = yield* a!.log.applied
      const last = yield* Stream.runCollect(Stream.take(a!.log.committed(applied - 9), 10))
      assert.strictEqual(Chunk.size(last), 10)
    })))
})
