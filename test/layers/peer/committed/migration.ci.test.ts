/** A committed match continues in a new version of its game, on several nodes. */
import { Context, Deferred, Effect } from "effect"
import { assert } from "vitest"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { GroupDisk } from "../../../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import { type InputNumber, mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { Election } from "../../../../src/services/Election.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { slow } from "../../../setup/slow.ts"
import { inTime } from "../../node/mesh/checks.ts"
import { advance, idOf, makeCluster, type TestNode } from "../../node/mesh/cluster.ts"
import { together, until } from "./playing.ts"
import { countIn, counting } from "./upgrading.ts"

const [v1, v2, v3] = [counting(1), counting(2), counting(3)]
const failing = counting(2, { migrations: { 1: () => ({ v2: { taps: "many" } }) } })
const inLongTime = slow(inTime)

const roomOf = (node: TestNode) => Context.get(node.context, Replica).now(mainRoom)

/** Nodes with disks and one player each, who have tapped once in the first version. */
const playing = Effect.fnUntraced(function*(ns: ReadonlyArray<number>, first = v1) {
  const cluster = yield* makeCluster({
    game: first,
    settings: { seatKeptMs: 2_500 },
    log: { raft: { snapshotEvery: 8 } }
  })
  const disks = new Map<number, GroupDisk>()
  const held = new Map<number, Deferred.Deferred<Effect.Effect.Success<ReturnType<GameClient["Type"]["take"]>>>>()
  const start = Effect.fnUntraced(function*(n: number, rules: AnyGame) {
    if (!disks.has(n)) disks.set(n, new GroupDisk())
    const node = yield* cluster.start(n, { rules, disk: disks.get(n)!, settings: { undoVersion: rules.undoVersion } })
    yield* cluster.lan.attach(node.peerId)
    held.set(n, yield* Deferred.make())
    const player = { token: String(n).repeat(32) as SeatToken, profile: { name: `player ${n}`, color: "#123456" } }
    const taken = Effect.flatMap(GameClient, (client) => Effect.orDie(client.take(mainRoom, player)))
    yield* cluster.inside(node, Effect.scoped(Effect.zipRight(Effect.intoDeferred(taken, held.get(n)!), Effect.never)))
  })
  const kill = Effect.fnUntraced(function*(...some: ReadonlyArray<number>) {
    for (const n of some) yield* cluster.lan.detach(idOf(n))
    for (const n of some) {
      disks.get(n)!.crash()
      yield* cluster.kill(cluster.node(n))
    }
    yield* advance(50)
  })
  const seatOf = (n: number) => roomOf(cluster.node(n))?.seats.find(({ profile }) => profile.name === `player ${n}`)
  /** Returns as soon as the player's node has applied the tap. */
  const tap = Effect.fnUntraced(function*(n: number) {
    const seated = Effect.sync(() => seatOf(n)?.awaySince === null && seatOf(n))
    const number = (yield* until(`the seat of ${n}`, seated)).lastInput + 1 as InputNumber
    const { input } = yield* held.get(n)!
    for (let round = 0; seatOf(n)!.lastInput < number; round++) {
      assert.isBelow(round, 20_000)
      if (round % 200 === 0) yield* input([[number, "tap"]])
      yield* advance(0.25)
    }
  })
  /** Waits until the nodes have this count, with every player in the first seat. */
  const expect = Effect.fnUntraced(function*(some: ReadonlyArray<number>, taps: number, steps: ReadonlyArray<number>) {
    for (const n of some) {
      yield* until(`the return of ${n}`, Effect.sync(() => seatOf(n)?.awaySince === null))
      yield* advance(200)
      const { game, seats } = roomOf(cluster.node(n))!
      assert.deepStrictEqual([countIn(game).taps, countIn(game).steps], [taps, steps])
      assert.deepStrictEqual(seats.slice(0, ns.length).map(({ seat, tokenHash }) => [seat, tokenHash]), firstSeats)
    }
  })
  for (const n of ns) yield* start(n, first)
  const leader = (yield* together(cluster, ns)).n
  for (const n of ns) yield* tap(n)
  const firstSeats = roomOf(cluster.node(ns.at(-1)!))!.seats.map(({ seat, tokenHash }) => [seat, tokenHash])
  const [a, b] = ns.filter((n) => n !== leader) as [number, number]
  return { cluster, start, kill, tap, expect, leader, a, b }
})

inTime(
  "a node of the new version waits while the old ones play, and the newest state is migrated once",
  () =>
    Effect.gen(function*() {
      const { a, b, cluster, expect, kill, leader, start, tap } = yield* playing([1, 2, 3])
      yield* kill(a)
      yield* start(a, v3)
      for (let i = 0; i < 10; i++) yield* tap(b)
      yield* advance(4_000)
      assert.isNull(roomOf(cluster.node(a)))
      assert.include(Context.get(cluster.node(a).context, Replica).update!(), { hasRules: false })
      yield* kill(b)
      yield* start(b, v3)
      yield* expect([a, b], 13, [2, 3])
      yield* tap(a)
      yield* kill(leader)
      yield* start(leader, v3)
      yield* expect([a, b, leader], 14, [2, 3])
    })
)

inTime("a move that only the old leader has applied is not lost", () =>
  Effect.gen(function*() {
    const { a, b, cluster, expect, kill, leader, start, tap } = yield* playing([1, 2, 3])
    yield* advance(100)
    yield* tap(leader)
    for (const n of [a, b]) assert.strictEqual(countIn(roomOf(cluster.node(n))!.game).taps, 3)
    yield* kill(1, 2, 3)
    for (const n of [a, b]) yield* start(n, v2)
    yield* expect([a, b], 4, [2])
  }))

inLongTime("nodes may pass through different versions", () =>
  Effect.gen(function*() {
    const { expect, kill, start, tap } = yield* playing([1, 2, 3])
    yield* kill(1, 2, 3)
    for (const n of [1, 2]) yield* start(n, v2)
    yield* tap(1)
    yield* kill(1, 2)
    for (const n of [3, 2]) yield* start(n, v3)
    yield* expect([2, 3], 4, [2, 3])
  }))

for (const corrected of [v2, v3]) {
  inLongTime(
    `after a failed migration the old version plays on, and version ${corrected.version} migrates that`,
    () =>
      Effect.gen(function*() {
        const { cluster, expect, kill, start, tap } = yield* playing([1, 2, 3])
        const restart = (rules: AnyGame) =>
          Effect.zipRight(kill(1, 2, 3), Effect.forEach([1, 2, 3], (n) => start(n, rules)))
        yield* restart(failing)
        yield* advance(3_000)
        assert.deepStrictEqual(cluster.live().map(roomOf), [null, null, null])
        yield* restart(v1)
        yield* tap(2)
        yield* restart(failing)
        yield* advance(3_000)
        yield* restart(corrected)
        yield* expect([1, 2, 3], 4, corrected === v2 ? [2] : [2, 3])
      })
  )
}

inLongTime(
  "an update is undone on request, and a later one migrates what was played since",
  () =>
    Effect.gen(function*() {
      const { expect, kill, start, tap } = yield* playing([1, 2, 3])
      const restart = (rules: AnyGame) =>
        Effect.zipRight(kill(1, 2, 3), Effect.forEach([1, 2, 3], (n) => start(n, rules)))
      yield* restart(v2)
      for (let i = 0; i < 5; i++) yield* tap(1)
      yield* restart({ ...v1, undoVersion: 2 })
      yield* expect([1, 2, 3], 3, [])
      yield* tap(1)
      yield* restart(v3)
      yield* expect([1, 2, 3], 4, [2, 3])
    })
)

inLongTime(
  "a state that needs several entries is migrated right after a crash",
  () =>
    Effect.gen(function*() {
      const { cluster, expect, kill, start } = yield* playing([1, 2, 3], counting(1, { padBytes: 100_000 }))
      yield* kill(1, 2, 3)
      for (const n of [1, 2, 3]) yield* start(n, v2)
      yield* expect([1, 2, 3], 3, [2])
      assert.lengthOf(countIn(roomOf(cluster.node(1))!.game).pad, 100_000)
    })
)

inLongTime(
  "the last move in a large state survives on one follower",
  () =>
    Effect.gen(function*() {
      const { a, b, expect, kill, leader, start, tap } = yield* playing(
        [1, 2, 3],
        counting(1, { padBytes: 100_000 })
      )
      yield* advance(500)
      yield* kill(a)
      yield* tap(b)
      yield* kill(b, leader)
      for (const n of [a, b]) yield* start(n, v2)
      yield* expect([a, b], 4, [2])
    })
)

inLongTime("a newcomer's fresh match does not replace one that is waiting for its nodes", () =>
  Effect.gen(function*() {
    const { expect, kill, start } = yield* playing([1, 2, 3])
    yield* kill(1, 2, 3)
    for (const n of [9, 1]) yield* start(n, v2)
    yield* advance(5_000)
    yield* start(2, v2)
    yield* advance(2_000)
    yield* expect([1, 2, 9], 3, [2])
  }))

inLongTime(
  "an operator can recover the match in the new version if its majority is gone",
  () =>
    Effect.gen(function*() {
      const { cluster, expect, kill, start } = yield* playing([1, 2, 3])
      yield* advance(100)
      yield* kill(1, 2, 3)
      yield* start(1, v2)
      yield* advance(1_000)
      assert.isTrue(yield* Context.get(cluster.node(1).context, Election).recover)
      yield* expect([1], 3, [2])
    })
)

inTime("a canary votes, hands over if it is elected, and changes nothing", () =>
  Effect.gen(function*() {
    const { a, b, expect, kill, leader, start, tap } = yield* playing([1, 2, 3])
    yield* kill(a)
    yield* start(a, v2)
    yield* advance(500)
    yield* kill(b)
    yield* tap(leader)
    yield* kill(leader)
    yield* start(b, v1)
    yield* advance(2_000)
    yield* tap(b)
    yield* kill(a)
    yield* start(a, v1)
    yield* expect([a, b], 5, [])
  }))

inLongTime("a majority of the old version does not undo an update", () =>
  Effect.gen(function*() {
    const { cluster, expect, kill, start, tap } = yield* playing([1, 2, 3])
    yield* kill(1, 2, 3)
    for (const n of [1, 2]) yield* start(n, v2)
    yield* tap(1)
    yield* kill(1, 2)
    for (const n of [2, 3]) yield* start(n, v1)
    yield* advance(3_000)
    assert.deepStrictEqual(cluster.live().map(roomOf), [null, null])
    yield* start(1, v2)
    yield* expect([1], 4, [2])
  }))

inLongTime("an outdated node that is left as the only voter does not undo an update", () =>
  Effect.gen(function*() {
    const { cluster, expect, kill, start, tap } = yield* playing([1, 2, 3])
    yield* kill(1, 2)
    for (const n of [1, 2]) yield* start(n, v2)
    yield* tap(1)
    yield* advance(200)
    yield* kill(1, 2)
    yield* advance(1_000)
    assert.isTrue(yield* Context.get(cluster.node(3).context, Election).recover)
    yield* advance(3_000)
    assert.isNull(roomOf(cluster.node(3)))
    yield* start(1, v2)
    yield* advance(3_000)
    yield* expect([1], 4, [2])
  }))
