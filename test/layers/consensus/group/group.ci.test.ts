/** How unconfigured nodes become, and remain, the voters of one Raft log. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, type Scope } from "effect"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { soaked } from "../../../setup/soak.ts"
import * as Groups from "./groups.ts"

const { idOf, say, standingOf, textsOf } = Groups

const inTime = <E>(name: string, body: () => Effect.Effect<void, E, Scope.Scope>): void =>
  it(name, () => VirtualTime.runSync(body()))

const startAll = (groups: Effect.Effect.Success<ReturnType<typeof Groups.make>>, ns: ReadonlyArray<number>) =>
  Effect.zipRight(Effect.forEach(ns, groups.start), groups.together(ns))

describe("starting nodes", () => {
  inTime("found a group after listening, if alone", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const node = yield* groups.start(1)
      yield* Effect.sleep(290)
      assert.isNull(node.group.now())
      yield* Effect.sleep(60)
      assert.isTrue(standingOf(node).isEstablished)
      assert.strictEqual(yield* say(node, "alone"), 1)
    }))

  for (const order of soaked([[3, 1, 5, 2, 4]], [[1, 2, 3, 4, 5], [5, 4, 3, 2, 1], [3, 1, 5, 2, 4]])) {
    inTime(
      `in the order ${order.join(", ")} form one group, founded by the highest`,
      () =>
        Effect.gen(function*() {
          const groups = yield* Groups.make()
          yield* Effect.forEach(order, groups.start)
          const leader = yield* groups.together(order, 2_000)
          assert.strictEqual(leader.n, 5)
          assert.strictEqual(yield* say(groups.node(1), "all there"), 1)
        })
    )
  }

  inTime("join an existing group at once, and learn its log", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const first = yield* groups.start(1)
      yield* Effect.sleep(400)
      yield* say(first, "before")
      const second = yield* groups.start(2)
      yield* groups.together([1, 2], 200)
      assert.deepStrictEqual(textsOf(second), ["before"])
      assert.strictEqual(standingOf(second).leader, idOf(1))
    }))
})

describe("a newcomer whose group loses its majority", () => {
  for (const atMs of [6, 8, 10, 12, 14, 20]) {
    inTime(
      `${atMs} ms after joining waits with the remaining voter, and founds no group from its partial log`,
      () =>
        Effect.gen(function*() {
          const groups = yield* Groups.make({ kept: true })
          const leader = yield* startAll(groups, [1, 2, 3])
          yield* say(leader, "before")
          const { group } = standingOf(leader)
          const newcomer = yield* groups.start(4)
          yield* Effect.sleep(atMs)
          const [left, gone] = [1, 2, 3].filter((n) => n !== leader.n)
          yield* groups.kill(leader.n)
          yield* groups.kill(gone!)
          yield* Effect.sleep(10_000)
          if (!newcomer.machines.has(group)) return
          assert.deepStrictEqual([standingOf(newcomer).group, standingOf(groups.node(left!)).group], [group, group])
          assert.isNull(standingOf(newcomer).leader)
          yield* groups.start(gone!)
          yield* groups.until("those three to go on", () => standingOf(newcomer).leader !== null && newcomer)
        })
    )
  }

  inTime("before it is a member joins a group that has a leader", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      yield* groups.split([5], [1, 2, 3, 4])
      const other = yield* groups.start(5)
      const leader = yield* startAll(groups, [1, 2, 3])
      const newcomer = yield* groups.start(4)
      while (newcomer.group.now() === null) yield* Effect.sleep(1)
      for (const n of [leader.n, leader.n === 1 ? 2 : 1]) yield* groups.kill(n)
      yield* groups.rejoin([5], [4])
      yield* groups.until("it to follow the other", () => newcomer.group.now()?.leader === other.id, 3_000)
    }))
})

describe("a group", () => {
  inTime("continues when its leader is killed", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const leader = yield* startAll(groups, [1, 2, 3])
      yield* say(leader, "before")
      yield* groups.kill(leader.n)
      const others = groups.live()
      yield* groups.until("a new leader", () => others.find((node) => standingOf(node).isEstablished), 100)
      assert.strictEqual(yield* say(others[0]!, "after"), 2)
    }))

  inTime(
    "of five removes two killed nodes, but never shrinks below three voters",
    () =>
      Effect.gen(function*() {
        const groups = yield* Groups.make({ options: { removeAfterMs: 2_000 } })
        yield* startAll(groups, [1, 2, 3, 4, 5])
        yield* groups.kill(5)
        yield* groups.kill(4)
        yield* groups.together([1, 2, 3], 4_000)
        yield* groups.kill(3)
        yield* Effect.sleep(4_000)
        const left = yield* groups.until("a leader", () => groups.live().find((node) => standingOf(node).isEstablished))
        assert.deepStrictEqual(standingOf(left).voters, [1, 2, 3].map(idOf))
        yield* say(left, "two of three")
      })
  )

  inTime(
    "waits without a majority, and resumes when a paused member returns",
    () =>
      Effect.gen(function*() {
        const groups = yield* Groups.make()
        const leader = yield* startAll(groups, [1, 2])
        const other = groups.live().find((node) => node !== leader)!
        yield* groups.freeze(leader.n)
        yield* Effect.sleep(3_000)
        assert.isNull(standingOf(other).leader)
        yield* groups.thaw(leader.n)
        yield* groups.together([1, 2], 2_000)
        yield* say(other, "both again")
      })
  )

  inTime("of two continues alone when the follower is killed", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const leader = yield* startAll(groups, [1, 2])
      yield* groups.kill(leader.n === 1 ? 2 : 1)
      yield* groups.together([leader.n], 100)
      assert.strictEqual(yield* say(leader, "alone"), 1)
    }))

  inTime("removes members that say goodbye", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const leader = yield* startAll(groups, [1, 2, 3])
      for (const node of groups.live()) {
        if (node === leader) continue
        yield* groups.end(node)
        yield* groups.together(groups.live().map(({ n }) => n), 200)
      }
      assert.strictEqual(yield* say(leader, "alone"), 1)
    }))

  inTime("readmits a node that was removed while unreachable", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make({ options: { removeAfterMs: 2_000 } })
      yield* startAll(groups, [1, 2, 3, 4])
      const far = groups.live().find((node) => standingOf(node).leader !== node.id)!
      const near = groups.live().filter((node) => node !== far).map(({ n }) => n)
      yield* groups.split([far.n], near)
      yield* groups.together(near, 6_000)
      yield* say(groups.node(near[0]!), "without")
      yield* groups.rejoin([far.n], near)
      yield* groups.together([1, 2, 3, 4], 3_000)
      assert.deepStrictEqual(textsOf(far), ["without"])
    }))

  inTime("readmits a node that has lost everything but its id", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const leader = yield* startAll(groups, [1, 2, 3])
      yield* say(leader, "before")
      const lost = groups.live().find((node) => node !== leader)!.n
      yield* groups.kill(lost)
      yield* Effect.sleep(50)
      const again = yield* groups.start(lost)
      yield* groups.together([1, 2, 3], 1_000)
      assert.deepStrictEqual(textsOf(again), ["before"])
      yield* groups.kill(leader.n)
      yield* groups.until("a leader", () => groups.live().find((node) => standingOf(node).isEstablished), 500)
      assert.strictEqual(yield* say(again, "after"), 2)
    }))

  inTime("is restored from storage after all its nodes were killed", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make({ kept: true })
      const leader = yield* startAll(groups, [1, 2, 3])
      yield* say(leader, "before")
      const { group } = standingOf(leader)
      for (const n of [1, 2, 3]) yield* groups.kill(n)
      for (const n of [1, 2, 3]) yield* groups.start(n)
      const next = yield* groups.together([1, 2, 3], 1_500)
      assert.strictEqual(standingOf(next).group, group)
      assert.strictEqual(yield* say(next, "after"), 2)
    }))

  inTime("continues even if its leader cannot reach some members", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const leader = yield* startAll(groups, [1, 2, 3, 4, 5])
      const others = groups.live().filter((node) => node !== leader)
      const [one, two, three, four] = others.map(({ n }) => n)
      yield* groups.split([leader.n], [one!, two!])
      yield* Effect.sleep(1_500)
      yield* say(leader, "with two others")
      // Nodes that cannot reach it directly hear from it through those.
      yield* say(groups.node(one!), "by way of another")
      yield* groups.split([leader.n], [three!, four!])
      yield* groups.until("another leader", () => others.find((node) => standingOf(node).isEstablished), 1_500)
      yield* say(others[0]!, "without it")
    }))
})

describe("two groups", () => {
  inTime(
    "founded separately merge, with the lighter one dissolving into the other",
    () =>
      Effect.gen(function*() {
        const groups = yield* Groups.make()
        const [few, many] = [[1, 5], [2, 3, 4]]
        for (const n of [...few, ...many]) {
          const node = yield* groups.start(n)
          yield* groups.split([node.n], few.includes(n) ? many : few)
        }
        const [small, large] = [yield* groups.together(few), yield* groups.together(many)]
        yield* say(small, "of few")
        yield* say(large, "of many")
        const { group } = standingOf(large)
        yield* groups.rejoin(few, many)
        yield* groups.together([1, 2, 3, 4, 5], 3_000)
        for (const node of groups.live()) {
          assert.strictEqual(standingOf(node).group, group)
          assert.deepStrictEqual(textsOf(node), ["of many"])
        }
      })
  )

  inTime("founded at the same time by many isolated nodes eventually merge", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const all = [1, 2, 3, 4, 5]
      for (const n of all) {
        yield* groups.start(n)
        yield* groups.split([n], all.filter((other) => other !== n))
      }
      yield* Effect.sleep(2_500)
      assert.isTrue(groups.live().every((node) => standingOf(node).isEstablished))
      yield* groups.rejoin(all, all)
      yield* groups.together(all, 6_000)
    }))
})

describe("a member that was down when its group dissolved", () => {
  inTime("learns of that from nodes that have restarted since", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make({ kept: true })
      const [light, heavy] = [[1, 2, 3], [4, 5, 6, 7]]
      yield* groups.split(light, heavy)
      yield* startAll(groups, light)
      yield* startAll(groups, heavy)
      yield* groups.kill(1)
      yield* groups.rejoin(light, heavy)
      const others = [2, 3, ...heavy]
      yield* groups.together(others)
      yield* Effect.forEach(others, groups.kill)
      yield* startAll(groups, others)
      yield* groups.start(1)
      yield* groups.together([1, ...others])
    }))
})

describe("a newcomer", () => {
  inTime("ignores the outdated note in a snapshot from before its welcome", () =>
    Effect.gen(function*() {
      const groups = yield* Groups.make()
      const leader = yield* startAll(groups, [2])
      leader.group.note(Uint8Array.of(1))
      for (let n = 0; n < 600; n++) yield* say(leader, "")
      leader.group.note(Uint8Array.of(2))
      yield* say(leader, "")
      const seen = new Set<number>()
      const newcomer = yield* groups.start(1)
      yield* newcomer.group.watch((standing) => Effect.sync(() => standing?.note && seen.add(standing.note.body[0]!)))
      yield* groups.together([1, 2])
      assert.deepStrictEqual([...seen], [2])
    }))
})
