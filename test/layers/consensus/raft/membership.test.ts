/** Adding and removing nodes, and transferring leadership. */
import { assert, describe, it } from "@effect/vitest"
import { Chunk, Context, Effect, Fiber, Layer, Logger, LogLevel, Option, Stream } from "effect"
import { defaults } from "../../../../src/layers/consensus/raft/RaftLogOptions.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { linksOn } from "../../network/links/linkNodes.ts"
import * as Cluster from "./cluster.ts"
import { Texts } from "./machines.ts"

const { idOf } = Cluster
const three = { machine: () => new Texts(), voters: [1, 2, 3] }
const say = (node: Cluster.Node<Texts>, text: string) => Effect.map(node.log.propose(Texts.command(text)), Texts.result)

describe("the membership", () => {
  it("admits a node, which catches up before it votes", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make(three)
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      yield* Effect.forEach(Array.from({ length: 50 }, (_, at) => `${at}`), (text) => say(leader, text), {
        concurrency: "unbounded"
      })
      const fourth = yield* cluster.start(4, [])
      yield* Effect.sleep(100)
      assert.deepStrictEqual((yield* fourth.log.members).voters, [])
      yield* leader.log.addMember(fourth.id)
      assert.deepStrictEqual(yield* leader.log.members, { voters: [1, 2, 3, 4].map(idOf), learners: [] })
      assert.strictEqual(yield* say(fourth, "from the fourth"), 51)
      assert.deepStrictEqual(fourth.machine.all, leader.machine.all)
      // Three of four are now needed, so losing it and one other stops progress.
      yield* leader.log.addMember(fourth.id)
      assert.strictEqual((yield* leader.log.members).voters.length, 4)
    })))

  it("leaves an absent node as a learner, which blocks nothing", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make({ ...three, options: { timeoutTicks: 40 } })
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      yield* say(leader, "before")
      const error = yield* Effect.flip(leader.log.addMember(idOf(9)))
      assert.strictEqual(error.reason, "unavailable")
      assert.deepStrictEqual(yield* leader.log.members, { voters: [1, 2, 3].map(idOf), learners: [idOf(9)] })
      assert.strictEqual(yield* say(leader, "after"), 2)
    })))

  it("removes a node, including the leader", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make(three)
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      yield* say(leader, "before")
      yield* leader.log.removeMember(leader.id)
      const others = cluster.live().filter((node) => node !== leader)
      const next = yield* cluster.leader(() => others)
      assert.notStrictEqual(next, leader)
      assert.deepStrictEqual((yield* next.log.members).voters, others.map(({ id }) => id).sort())
      assert.strictEqual(yield* say(next, "after"), 2)
      assert.deepStrictEqual(leader.machine.all, ["before"])
    })))

  it("can be changed only by the leader, which the error names", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make(three)
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      const follower = cluster.live().find((node) => node !== leader)!
      for (const act of ["addMember", "removeMember", "transfer"] as const) {
        const error = yield* Effect.flip(follower.log[act](idOf(4)))
        assert.strictEqual(error.reason, "not-leader")
        assert.strictEqual(error.leader, leader.id)
      }
      assert.strictEqual((yield* Effect.flip(leader.log.transfer(idOf(9)))).reason, "refused")
    })))
})

describe("leadership", () => {
  it("is unaffected by a rival claim for the same term, whose sender is disconnected", () =>
    VirtualTime.runSync(
      Effect.gen(function*() {
        const cluster = yield* Cluster.make(three)
        yield* cluster.startAll
        const leader = yield* cluster.leader()
        const links = Context.get(yield* Layer.build(linksOn(cluster.lan, { n: 4 })), PeerLinks)
        yield* Effect.sleep(100)
        const ends = yield* Effect.fork(
          Stream.runHead(Stream.filter(links.changes, (one) => one._tag === "down" && one.peerId === leader.id))
        )
        const { term } = Option.getOrThrow(yield* Stream.runHead(leader.log.changes))
        const message = { _tag: "heartbeat", term, commit: 0, round: 0 } as const
        yield* links.send(leader.id, "raft", { group: defaults.group, message })
        yield* Fiber.join(ends)
        assert.strictEqual(yield* leader.log.leader, leader.id)
        assert.strictEqual(yield* say(leader, "and goes on"), 1)
      }).pipe(Effect.scoped, Logger.withMinimumLogLevel(LogLevel.None))
    ))

  it("is transferred without a noticeable pause", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make(three)
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      const to = cluster.live().find((node) => node !== leader)!
      yield* say(leader, "before")
      const before = yield* Cluster.nowMs
      yield* leader.log.transfer(to.id)
      assert.strictEqual(yield* leader.log.leader, to.id)
      assert.strictEqual(yield* say(leader, "after"), 2)
      assert.isAtMost((yield* Cluster.nowMs) - before, 50)
    })))

  it("changes are reported", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* Cluster.make(three)
      yield* cluster.startAll
      const leader = yield* cluster.leader()
      const [a, b] = cluster.live().filter((node) => node !== leader)
      const telling = yield* Effect.fork(
        Stream.runCollect(Stream.takeUntil(a!.log.changes, (one) => one.leader === b!.id))
      )
      yield* Effect.sleep(50)
      yield* leader.log.transfer(b!.id)
      const told = Chunk.toReadonlyArray(yield* Fiber.join(telling))
      assert.strictEqual(told[0]!.leader, leader.id)
      assert.isTrue(told.every((one, at) => at === 0 || one.term >= told[at - 1]!.term))
      assert.isAbove(told.at(-1)!.term, told[0]!.term)
    })))
})
