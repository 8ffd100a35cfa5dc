import { Context, Effect, Exit, Fiber, Option, Scope, Stream } from "effect"
import { assert, describe } from "vitest"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { RoomId, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient, type SeatError } from "../../../../src/services/clients/GameClient.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { slow } from "../../../setup/slow.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, type Cluster, idOf, makeCluster, stateOf, statesOf, statusOf, type TestNode } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

const main = RoomId.make("main")
const tokenOf = (n: number) => `${n}`.repeat(32) as SeatToken
const player = (n: number) => ({ token: tokenOf(n), profile: { name: `player ${n}`, color: "#abcdef" } })

/** Takes a seat at a node, for as long as the scope is open. */
const take = (cluster: Cluster, node: TestNode, n: number, room = main) =>
  Effect.gen(function*() {
    const scope = yield* Scope.make()
    const client = Context.get(node.context, GameClient)
    const taking = yield* cluster.inside(node, Scope.extend(client.take(room, player(n)), scope))
    yield* advance(100)
    return { scope, held: yield* Fiber.join(taking), leave: Scope.close(scope, Exit.void) }
  })

describe("a seat", () => {
  inTime("can be taken at any node, and its token always gives the same seat", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2])
      const first = yield* take(cluster, cluster.node(1), 7)
      yield* first.leave
      yield* advance(100)
      assert.isTrue((yield* statusOf(cluster.node(2))).players[0]!.away)
      const again = yield* take(cluster, cluster.node(2), 7)
      assert.strictEqual(again.held.seat, first.held.seat)
      const [seat] = (yield* stateOf(cluster.node(1))).seats
      assert.deepInclude(seat, { node: idOf(2), awaySince: null })
    }))

  inTime(
    "follows a player who moved to another node during a split",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster()
        yield* cluster.startAll([1, 2, 3])
        // This node is not notified that its player has gone.
        yield* take(cluster, cluster.node(3), 7)
        yield* cluster.split([1], [2, 3])
        yield* advance(1_000)
        const moved = yield* take(cluster, cluster.node(1), 7)
        yield* cluster.rejoin([1], [2, 3])
        yield* advance(4_000)
        yield* settledOn(cluster, 3)
        for (let times = 0; times < 5; times++) {
          yield* moved.held.input([[1 as never, { add: 5 }]])
          yield* advance(100)
        }
        const [seat] = (yield* stateOf(cluster.node(3))).seats
        assert.deepInclude(seat, { node: idOf(1), lastInput: 1 as never })
      })
  )

  inTime("looks different from the others in its room, whatever colours were requested", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2])
      for (const n of [4, 5, 6]) yield* take(cluster, cluster.node(1 + n % 2), n)
      const colors = (yield* stateOf(cluster.node(1))).seats.map(({ profile }) => profile.color)
      assert.strictEqual(colors[0], player(4).profile.color)
      assert.strictEqual(new Set(colors).size, 3)
    }))

  inTime("stays valid under the next host, at whichever node its client reconnects", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2, 3])
      const atHost = yield* take(cluster, cluster.node(3), 7)
      const input = [1 as never, { add: 5 }] as const
      yield* atHost.held.input([input])
      yield* advance(200)
      yield* cluster.kill(cluster.node(3))
      yield* advance(500)
      const moved = yield* take(cluster, cluster.node(1), 7)
      assert.strictEqual(moved.held.seat, atHost.held.seat)
      const [seat] = (yield* stateOf(cluster.node(2))).seats
      assert.strictEqual(seat!.lastInput, 1 as never, "its inputs are counted on, not anew")
      yield* moved.held.input([input, [2 as never, { add: 6 }]])
      yield* advance(200)
      const state = yield* stateOf(cluster.node(2))
      assert.deepInclude(ownState(state.game) as object, {
        seats: { [seat!.seat]: { sum: 11, count: 2, away: false } }
      })
    }))

  slow(inTime)("is kept for a while for an absent player, and then released", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { seatKeptMs: 3_000 } })
      yield* cluster.startAll([1, 2])
      const { leave } = yield* take(cluster, cluster.node(1), 7)
      yield* leave
      yield* advance(2_800)
      assert.lengthOf((yield* stateOf(cluster.node(1))).seats, 1)
      yield* advance(300)
      assert.isEmpty((yield* stateOf(cluster.node(1))).seats)
      assert.isEmpty((ownState((yield* stateOf(cluster.node(1))).game) as { seats: object[] }).seats)
    }))

  inTime("is marked away even if the host was silent when its player left", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { seatKeptMs: 60_000 } })
      yield* cluster.startAll([1, 2, 3])
      const { leave } = yield* take(cluster, cluster.node(1), 7)
      yield* cluster.freeze(cluster.node(3))
      yield* advance(10)
      yield* leave
      yield* advance(4_000)
      assert.isNotNull((yield* stateOf(cluster.node(2))).seats[0]!.awaySince)
      const again = yield* take(cluster, cluster.node(2), 7)
      yield* advance(3_000)
      const [seat] = (yield* stateOf(cluster.node(1))).seats
      assert.deepInclude(seat, { seat: again.held.seat, node: idOf(2), awaySince: null })
    }))

  inTime("is released at once when its player leaves for good", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2])
      const { held } = yield* take(cluster, cluster.node(1), 7)
      yield* cluster.inside(cluster.node(1), held.leave)
      yield* advance(100)
      assert.isEmpty((yield* stateOf(cluster.node(2))).seats)
    }))

  inTime("is refused in a full room, unless a player has been away for 10 s", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: tallyOf({ seatsMax: 2 }), settings: { seatKeptMs: 600_000 } })
      yield* cluster.startAll([1, 2])
      const [first] = [yield* take(cluster, cluster.node(1), 5), yield* take(cluster, cluster.node(2), 6)]
      const client = Context.get(cluster.node(1).context, GameClient)
      const third = yield* cluster.inside(cluster.node(1), Effect.scoped(Effect.flip(client.take(main, player(7)))))
      yield* advance(200)
      assert.strictEqual((yield* Fiber.join(third)).reason, "full" satisfies SeatError["reason"])
      yield* first.leave
      yield* advance(10_200)
      yield* take(cluster, cluster.node(1), 7)
      const names = (yield* statusOf(cluster.node(2))).players.map(({ name }) => name)
      assert.deepStrictEqual(names, ["player 6", "player 7"])
    }))

  inTime("is refused at once to a whole crowd arriving at a full room, at any node", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game: tallyOf({ seatsMax: 2 }) })
      yield* cluster.startAll([1, 2])
      yield* take(cluster, cluster.node(1), 5)
      yield* take(cluster, cluster.node(2), 6)
      for (const node of [cluster.node(1), cluster.node(2)]) {
        const client = Context.get(node.context, GameClient)
        const crowd = Array.from({ length: 150 }, (_, i) => `${1_000 + i}`.repeat(8) as SeatToken)
        const refused: Array<SeatError["reason"]> = []
        yield* cluster.inside(
          node,
          Effect.forEach(
            crowd,
            (token) =>
              Effect.scoped(Effect.flip(client.take(main, { ...player(7), token }))).pipe(
                Effect.tap(({ reason }) => Effect.sync(() => refused.push(reason)))
              ),
            { concurrency: "unbounded", discard: true }
          )
        )
        yield* advance(50)
        assert.deepStrictEqual(refused, crowd.map(() => "full"))
      }
    }))

  inTime("lost in a split is reported as gone if the room has since filled up", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({
        game: tallyOf({ seatsMax: 2 }),
        settings: { preempt: false, seatKeptMs: 1_000 }
      })
      yield* cluster.startAll([1, 2, 3])
      yield* take(cluster, cluster.node(1), 5)
      const lost = yield* take(cluster, cluster.node(3), 6)
      const told = yield* cluster.inside(cluster.node(3), Effect.flip(Stream.runDrain(lost.held.seats)))
      yield* cluster.split([1, 2], [3])
      yield* advance(4_000)
      yield* take(cluster, cluster.node(2), 7)
      assert.isNull(yield* Fiber.poll(told).pipe(Effect.map(Option.getOrNull)), "it plays on, on its side")
      yield* cluster.rejoin([1, 2], [3])
      yield* advance(4_000)
      assert.strictEqual((yield* Fiber.join(told)).reason, "full" satisfies SeatError["reason"])
      yield* lost.leave
      yield* advance(500)
      const players = (yield* statusOf(cluster.node(3))).players.map(({ away, name }) => ({ away, name }))
      assert.deepStrictEqual(players, [{ away: false, name: "player 5" }, { away: false, name: "player 7" }])
    }))

  inTime("cannot be played or released by anyone else", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2, 3])
      yield* take(cluster, cluster.node(1), 7)
      const other = yield* take(cluster, cluster.node(2), 8)
      const before = yield* stateOf(cluster.node(3))
      const theirs = before.seats.find((seat) => seat.node === idOf(1))!.seat
      const node = cluster.node(2)
      const { reign } = node.standings.at(-1)!
      const links = Context.get(node.context, PeerLinks)
      yield* links.send(idOf(3), "input", {
        _tag: "inputs",
        reign: reign!,
        room: main,
        seat: theirs,
        inputs: [[1 as never, { add: 1 }]]
      })
      yield* links.send(idOf(3), "input", { _tag: "quit-seat", reign: reign!, room: main, seat: theirs, for: "leave" })
      yield* advance(200)
      const after = yield* stateOf(cluster.node(3))
      assert.deepStrictEqual(
        after.seats.find((seat) => seat.seat === theirs),
        before.seats.find((seat) => seat.seat === theirs)
      )
      assert.isDefined(other)
    }))

  slow(inTime)("waits indefinitely for a host", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { quorum: true } })
      yield* cluster.startAll([1, 2])
      yield* cluster.kill(cluster.node(2))
      yield* advance(300)
      const client = Context.get(cluster.node(1).context, GameClient)
      const taking = yield* cluster.inside(cluster.node(1), Effect.scoped(client.take(main, player(7))))
      yield* advance(3_000)
      assert.isNull(taking.unsafePoll())
    }))
})

describe("a room", () => {
  inTime("is opened by the first seat request, and exists on every node", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2])
      const blue = RoomId.make("blue")
      yield* take(cluster, cluster.node(1), 7, blue)
      yield* advance(200)
      for (const node of cluster.live()) {
        assert.deepStrictEqual((yield* statesOf(node)).map(({ room }) => room), [blue, main])
      }
      const { clock } = yield* stateOf(cluster.node(2), blue)
      yield* advance(500)
      assert.isAtLeast((yield* stateOf(cluster.node(2), blue)).clock, clock + 9)
      assert.isEmpty((yield* stateOf(cluster.node(2))).seats, "who plays in one room has no seat in another")
    }))

  inTime("continues under the next host, independently of other rooms", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      const rooms = ["blue", "green"].map((name) => RoomId.make(name))
      for (const room of rooms) yield* cluster.addBot(cluster.node(1), room)
      yield* advance(500)
      const before = yield* Effect.forEach(rooms, (room) => stateOf(cluster.node(2), room))
      yield* cluster.kill(cluster.node(3))
      yield* advance(1_000)
      yield* settledOn(cluster, 2)
      for (const [i, room] of rooms.entries()) {
        const state = yield* stateOf(cluster.node(1), room)
        assert.isAbove(state.clock, before[i]!.clock)
        assert.strictEqual(state.seats[0]!.seat, before[i]!.seats[0]!.seat)
        assert.isAbove(state.seats[0]!.lastInput, before[i]!.seats[0]!.lastInput)
      }
    }))

  slow(inTime)(
    "closes on every node after being empty for a minute, unless it is the main room",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({
          settings: { beatEveryMs: 100, stallMs: 1_000 },
          game: tallyOf({ tickRate: 4 })
        })
        yield* cluster.startAll([1, 2])
        const blue = RoomId.make("blue")
        const { held } = yield* take(cluster, cluster.node(1), 7, blue)
        yield* cluster.inside(cluster.node(1), held.leave)
        yield* advance(59_000)
        assert.lengthOf(yield* statesOf(cluster.node(1)), 2)
        yield* advance(3_000)
        for (const node of cluster.live()) {
          assert.deepStrictEqual((yield* statesOf(node)).map(({ room }) => room), [main])
        }
        // It can be reopened, as a different room.
        yield* take(cluster, cluster.node(2), 7, blue)
        yield* advance(500)
        for (const node of cluster.live()) assert.isBelow((yield* stateOf(node, blue)).clock, 20)
        yield* advance(300)
        assert.isEmpty((yield* stateOf(cluster.node(1))).seats)
      })
  )

  inTime("shows each client every state once and in order", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2], { bots: 1 })
      const client = Context.get(cluster.node(1).context, GameClient)
      const seen: Array<number> = []
      yield* cluster.inside(
        cluster.node(1),
        Stream.runForEach(client.watch(main), ({ view }) => Effect.sync(() => void seen.push(view.seq)))
      )
      yield* advance(1_000)
      assert.isAtLeast(seen.length, 20)
      assert.deepStrictEqual(seen, [...new Set(seen)].sort((a, b) => a - b))
      yield* unbroken(cluster.live())
    }))
})
