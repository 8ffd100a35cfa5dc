/** The guarantees of a committed game, with real nodes on a virtual LAN in virtual time. */
import { Context, Effect, Fiber, Option } from "effect"
import { assert, describe } from "vitest"
import * as BotsPlaying from "../../../../src/layers/clients/BotsPlaying.ts"
import type { GroupDisk } from "../../../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { GameServer } from "../../../../src/services/GameServer.ts"
import { Raftian } from "../../../../src/showcase/games/raftian/Raftian.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { inTime } from "../../node/mesh/checks.ts"
import { advance, makeCluster, stateOf, statusOf } from "../../node/mesh/cluster.ts"
import { agree, awayAt, founded, goesOn, make, together, unbroken, until } from "./playing.ts"

describe("a committed game", () => {
  for (const ns of soaked([[1], [1, 2, 3]], [[1], [1, 2, 3], [1, 2, 3, 4, 5]])) {
    inTime(`reaches the same state on all of ${ns.length} nodes`, () =>
      Effect.gen(function*() {
        const cluster = yield* make()
        yield* founded(cluster, ns, { bots: 1 })
        yield* goesOn(cluster.live())
        yield* unbroken(cluster.live())
        const state = yield* stateOf(cluster.node(1))
        assert.strictEqual(state.seats.length, ns.length)
        for (const node of cluster.live()) assert.deepStrictEqual(awayAt(state, node), [])
      }))
  }

  slow(inTime)("has easy bots that play, but slowly", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: Raftian })
      const node = yield* cluster.start(1)
      for (const name of ["Ada", "Bo", "Cleo"]) {
        yield* cluster.inside(
          node,
          BotsPlaying.play({ room: mainRoom, profile: { name, color: "#123456" }, level: "easy" })
        )
      }
      yield* advance(7_000)
      assert.strictEqual((yield* stateOf(node)).clock, 0)
      yield* advance(23_000)
      assert.isAbove((yield* stateOf(node)).clock, 2)
    }))

  inTime("does not advance its clock without inputs", () =>
    Effect.gen(function*() {
      const cluster = yield* make()
      const leader = yield* founded(cluster, [1, 2, 3])
      yield* advance(500)
      const before = yield* stateOf(leader)
      yield* advance(5_000)
      const after = yield* stateOf(leader)
      assert.strictEqual(after.clock, 0)
      assert.strictEqual(after.seq, before.seq)
    }))

  for (const ns of soaked([[1, 2, 3]], [[1, 2, 3], [1, 2, 3, 4, 5]])) {
    inTime(
      `on ${ns.length} nodes survives its leader being killed during play, and loses nothing committed`,
      () =>
        Effect.gen(function*() {
          const cluster = yield* make()
          const leader = yield* founded(cluster, ns, { bots: 2 })
          yield* goesOn(cluster.live())
          const before = yield* stateOf(leader)
          const rest = cluster.live().filter((node) => node !== leader)
          yield* cluster.kill(leader)
          yield* goesOn(rest)
          yield* until(
            "the dead leader's seats to be away",
            Effect.map(stateOf(rest[0]!), (state) => awayAt(state, leader).length === 2)
          )
          yield* unbroken(rest)
          for (const node of rest) {
            const { reigns } = yield* statusOf(node)
            assert.strictEqual(reigns.at(-1)!.cause, "crash")
            assert.isAbove((yield* stateOf(node)).clock, before.clock)
          }
          const [told] = rest.flatMap(({ notices }) => notices.filter((one) => "_tag" in one && one.cause === "crash"))
          assert.isTrue(told !== undefined && "_tag" in told && told.nothingLost && told.failoverMs! < 500)
        })
    )
  }

  inTime(
    "continues without an isolated leader, which shows nothing uncommitted",
    () =>
      Effect.gen(function*() {
        const cluster = yield* make()
        const leader = yield* founded(cluster, [1, 2, 3, 4, 5], { bots: 1 })
        yield* goesOn(cluster.live())
        const others = cluster.live().filter((node) => node !== leader)
        yield* cluster.split([leader.n], others.map(({ n }) => n))
        yield* advance(3_000)
        const alone = yield* stateOf(leader)
        yield* goesOn(others)
        assert.strictEqual((yield* stateOf(leader)).seq, alone.seq)
        assert.strictEqual((yield* statusOf(leader)).role, "electing")
        assert.lengthOf(awayAt(yield* stateOf(others[0]!), leader), 1)
        yield* cluster.rejoin([leader.n], others.map(({ n }) => n))
        yield* until(
          "its player to be back",
          Effect.map(stateOf(others[0]!), (state) => awayAt(state, leader).length === 0)
        )
        yield* together(cluster, [1, 2, 3, 4, 5])
        yield* goesOn(cluster.live())
        yield* unbroken(cluster.live())
      })
  )

  inTime("is handed over when its leader shuts down", () =>
    Effect.gen(function*() {
      const cluster = yield* make()
      const leader = yield* founded(cluster, [1, 2, 3], { bots: 1 })
      yield* goesOn(cluster.live())
      yield* cluster.quit(leader)
      const rest = cluster.live()
      yield* together(cluster, rest.map(({ n }) => n))
      yield* goesOn(rest)
      yield* unbroken(rest)
      assert.isTrue(
        (yield* statusOf(rest[0]!)).reigns.some(({ cause, host }) => cause === "handover" && host !== leader.peerId)
      )
    }))

  slow(inTime)("does not delay a leader's shutdown forever when nobody can take over", () =>
    Effect.gen(function*() {
      const cluster = yield* make()
      const leader = yield* founded(cluster, [1, 2, 3], { bots: 1 })
      yield* cluster.split([leader.n], cluster.live().filter((node) => node !== leader).map(({ n }) => n))
      // This runs as a finalizer, which cannot be interrupted.
      const ended = yield* Effect.fork(Effect.uninterruptible(Context.get(leader.context, GameServer).retire))
      yield* advance(5_000)
      assert.isTrue(Option.isSome(yield* Fiber.poll(ended)))
    }))

  for (const snapshotEvery of [undefined, 20]) {
    const how = snapshotEvery === undefined ? "by the log" : "by a snapshot"
    inTime(`restores a killed node from its stored state, and catches it up ${how}`, () =>
      Effect.gen(function*() {
        const cluster = yield* make(snapshotEvery === undefined ? {} : { log: { raft: { snapshotEvery } } })
        const disks = new Map<number, GroupDisk>()
        const leader = yield* founded(cluster, [1, 2, 3], { bots: 1 }, disks)
        yield* goesOn(cluster.live())
        const rest = cluster.live().filter((node) => node !== leader)
        yield* cluster.kill(leader)
        disks.get(leader.n)!.crash()
        for (let i = 0; i < 10; i++) yield* goesOn(rest)
        const again = yield* cluster.start(leader.n, { disk: disks.get(leader.n)! })
        yield* together(cluster, [1, 2, 3])
        yield* goesOn(rest)
        yield* until(
          "it to have caught up",
          Effect.gen(function*() {
            const [own, other] = [yield* stateOf(again), yield* stateOf(rest[0]!)]
            return own.seq >= other.seq - 5
          })
        )
        yield* agree(cluster.live())
        yield* unbroken(cluster.live())
      }))
  }
})
