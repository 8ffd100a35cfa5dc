/** What a node allows and shows its clients, on any transport. */
import { Effect, Schema } from "effect"
import { assert, describe } from "vitest"
import { viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import * as Views from "../../../../src/core/client/session/Views.ts"
import { apply, type Patch } from "../../../../src/core/data/Delta.ts"
import { sourceOf } from "../../../../src/core/network/admission/Source.ts"
import { game as gameOf } from "../../../../src/entries/games.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { RoomView } from "../../../../src/protocol/View.ts"
import { Capacity, ofPlayer } from "../../../../src/services/clients/Capacity.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { token } from "../../http/page/gatewayHouse.ts"
import { inTime } from "../../node/mesh/checks.ts"
import { peer } from "./memoryGame.ts"
import type { Saying } from "./sessionClient.ts"
import { type DeskScreen, house, joining, settle } from "./sessionsFixture.ts"

const right = { dx: 1, dy: 0 }
const inputs = (epoch: number, ...numbers: ReadonlyArray<number>) =>
  ({ _tag: "inputs", epoch, inputs: numbers.map((number) => [number, right]) }) as const
const views = (screen: DeskScreen) => screen.all("snapshot", "delta")

/** Only a game with `prediction` has no secrets, so that acks travel beside the shared view. */
const predicted = gameOf({
  prediction: true,
  State: Schema.Struct({ ticks: Schema.Int }),
  Input: Gather.Input,
  setup: () => ({ ticks: 0 }),
  step: (state) => state.ticks++
})

describe("Sessions: pongs", () => {
  inTime("are sent at once, unless the client lets them wait or wants none", () =>
    Effect.gen(function*() {
      const screen = (yield* house()).open()
      yield* screen.say({ _tag: "ping", at: 1 }, { _tag: "ping", at: 2, answer: "never" })
      assert.deepStrictEqual(screen.all("pong"), [{ _tag: "pong", at: 1 }])
      // Outside a room there is no view to wait for.
      yield* screen.say({ _tag: "ping", at: 2, answer: "later" })
      yield* screen.join("main", token(1))
      yield* screen.say({ _tag: "ping", at: 3, answer: "later" }, { _tag: "ping", at: 4, answer: "later" })
      assert.strictEqual(screen.last("pong")!.at, 3)
      yield* Effect.sleep(1_000)
      assert.deepStrictEqual(screen.all("pong").map(({ at }) => at), [1, 2, 3, 4])
      assert.isAtMost(screen.last("pong")!.heldMs!, 150)
    }))

  inTime(
    "for a ping in an input share a write with the next view, and report how long they waited",
    () =>
      Effect.gen(function*() {
        const { open, tick } = yield* house()
        const screen = open()
        yield* screen.join("main", token(1))
        yield* screen.say({ ...inputs(1, 1), at: 7 })
        yield* Effect.delay(tick, 10)
        assert.deepStrictEqual(screen.pairs, [["delta", "pong"]])
        assert.deepStrictEqual(screen.all("pong"), [{ _tag: "pong", at: 7, heldMs: 10 }])
      })
  )
})

describe("Sessions: views", () => {
  inTime("have increasing numbers on one connection, across rooms", () =>
    Effect.gen(function*() {
      const { open, tick } = yield* house({ rooms: ["main", "other"] })
      const screen = open()
      for (const room of ["main", "other", "main", "other"]) {
        yield* screen.join(room)
        for (let i = 0; i < 3; i++) yield* tick
        assert.isAtLeast(views(screen).length, 3, room)
      }
      const numbers = views(screen).map(({ number }) => number)
      assert.deepStrictEqual(numbers, [...new Set(numbers)].sort((a, b) => a - b))
    }))

  inTime(
    "of a reopened room continue its numbering, whatever was closed meanwhile",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house({ rooms: ["main", "quiet", "lone"] })
        const [screen, beside] = [open(), open()]
        yield* beside.join("quiet")
        yield* screen.join("main")
        for (let i = 0; i < 3; i++) {
          game.happened(game.rooms.get("main")!)
          yield* settle
        }
        const before = views(screen).at(-1)!.number
        yield* screen.join("lone")
        // The room with less traffic is closed last.
        yield* beside.join("main")
        yield* screen.join("main")
        assert.isAbove(views(screen).at(-1)!.number, before)
      })
  )

  inTime("are deltas against the previous view, and full on request or for a new client", () =>
    Effect.gen(function*() {
      const { game, open, tick } = yield* house()
      const screen = open()
      yield* screen.join("main")
      // Three players take seats in turn, each as a separate change.
      for (const digit of [1, 2, 3]) {
        game.seat(game.rooms.get("main")!, token(digit), { name: `P${digit}`, color: "#123456" })
      }
      yield* settle
      yield* tick
      yield* tick
      assert.strictEqual(views(screen)[0]?._tag, "snapshot")
      assert.isAtLeast(screen.all("delta").length, 3)
      assert.lengthOf(screen.all("snapshot"), 1)
      for (const delta of screen.all("delta")) {
        assert.strictEqual(delta.base, delta.number - 1)
      }
      const shown = screen.all("delta").reduce(
        (view, { patch }) => apply<unknown>(view, patch as Patch),
        screen.last("snapshot")!.view as unknown
      )
      assert.deepStrictEqual(shown, { ...game.shown(game.rooms.get("main")!).view, acks: {} })
      const last = views(screen).length
      yield* screen.say({ _tag: "resync" })
      yield* screen.join("main")
      assert.deepStrictEqual(views(screen).slice(last).map(({ _tag }) => _tag), ["snapshot", "snapshot"])
      assert.strictEqual(new Set(views(screen).slice(last - 1).map(({ number }) => number)).size, 1)
    }))

  inTime(
    "are bit-packed for clients that support it, and identical except for each client's own acks",
    () =>
      Effect.gen(function*() {
        const { game, open, tick } = yield* house({ game: predicted })
        const codec = viewCodec(predicted)
        const screen = open()
        yield* screen.say({ ...joining("main", token(1)), views: codec.hash })
        game.seat(game.rooms.get("main")!, token(2), { name: "Bo", color: "#123456" })
        let [views, read] = [Views.none, 0]
        for (let number = 1; number < 5; number++) {
          if (number < 4) yield* screen.say(inputs(1, number))
          yield* tick
          for (const message of screen.all("view").slice(read)) {
            views = Views.receive(views, message, 0, { codec, isView: Schema.is(RoomView) })[0]
            read++
          }
          const { view } = game.shown(game.rooms.get("main")!)
          assert.deepStrictEqual(views.shown?.view, { ...view, acks: { 1: view.acks[1]! } })
          assert.strictEqual(view.acks[1]![0], Math.min(number, 3))
        }
        assert.isEmpty(screen.all("snapshot", "delta"))
        assert.deepStrictEqual(screen.all("view").map(({ ack }) => ack === "same").slice(-2), [false, true])
        yield* screen.say({ _tag: "resync", views: codec.hash + 1 })
        assert.lengthOf(screen.all("snapshot"), 1, "to who reads others")
      })
  )

  inTime(
    "are always full on a lossy transport, and use the newest-wins channel",
    () =>
      Effect.gen(function*() {
        const { open, tick } = yield* house()
        const screen = open(true)
        yield* screen.join("main")
        yield* tick
        assert.deepStrictEqual(screen.newest.map(({ _tag }) => _tag), ["snapshot", "snapshot"])
        assert.isEmpty(views(screen))
        assert.isDefined(screen.last("welcome"))
        assert.isDefined(screen.last("cluster"), "the picture of the cluster comes before anything has changed")
      })
  )

  inTime(
    "are sent once each, as is the cluster status, however often the connection drains",
    () =>
      Effect.gen(function*() {
        const { open, tick } = yield* house()
        const screen = open()
        yield* screen.join("main")
        screen.buffered = 64 * 1024 + 1
        yield* tick
        screen.buffered = 0
        for (let i = 0; i < 3; i++) screen.drained()
        assert.lengthOf(views(screen), 2)
        yield* tick
        assert.lengthOf(views(screen), 3)
        assert.lengthOf(screen.all("cluster", "changes"), 1)
      })
  )

  inTime(
    "of another room are never sent as deltas against the first, whatever their numbers",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house({ rooms: ["main", "other"] })
        const [screen, beside] = [open(), open()]
        yield* screen.join("main")
        yield* beside.join("other")
        for (const room of ["other", "other", "main"]) {
          game.happened(game.rooms.get(room)!)
          yield* settle
        }
        // The other room's newest view is numbered one above this client's.
        assert.strictEqual(views(beside).at(-1)!.number, views(screen).at(-1)!.number + 1)
        yield* screen.join("other")
        assert.strictEqual(views(screen).at(-1)?._tag, "snapshot")
      })
  )

  inTime(
    "stop when a connection closes, and its late messages are ignored",
    () =>
      Effect.gen(function*() {
        const { game, open, tick } = yield* house()
        const screen = open()
        yield* screen.join("main")
        screen.ends.push("leaving")
        const before = screen.messages.length
        yield* tick
        game.tellCluster()
        game.succeed(game.self, { cause: "crash", nothingLost: true, failoverMs: 1 }, null)
        yield* Effect.sleep(5_000)
        assert.lengthOf(screen.messages, before)
        assert.strictEqual(screen.asked, 0)
        yield* screen.gone
        yield* screen.join("main", token(1))
        assert.strictEqual(game.rooms.get("main")!.watchers.size, 0)
        assert.strictEqual(game.rooms.get("main")!.seats.size, 0)
      })
  )

  inTime("of a room are no longer sent or computed once it is left", () =>
    Effect.gen(function*() {
      const { game, open, tick } = yield* house({ rooms: ["main", "other"] })
      const [first, second] = [open(), open()]
      yield* first.join("main")
      yield* second.join("main")
      assert.strictEqual(game.rooms.get("main")!.watchers.size, 1, "one subscription serves all")
      yield* first.join("other")
      yield* tick
      assert.strictEqual(first.last("delta")?.number, first.last("snapshot")!.number + 1)
      assert.isAbove(views(second).length, 1)
      yield* second.gone
      assert.strictEqual(game.rooms.get("main")!.watchers.size, 0)
      assert.strictEqual(game.rooms.get("other")!.watchers.size, 1)
    }))

  inTime("are skipped for a client that is not reading, which later gets the newest", () =>
    Effect.gen(function*() {
      const { game, open, tick } = yield* house()
      const screen = open()
      yield* screen.join("main")
      screen.buffered = 64 * 1024
      yield* tick
      assert.lengthOf(views(screen), 2, "that much may be on its way")
      screen.buffered++
      const clusters = screen.all("changes").length
      for (let i = 0; i < 3; i++) {
        yield* tick
        game.misses([`Node ${i}`])
      }
      yield* settle
      screen.drained()
      assert.lengthOf(views(screen), 2)
      assert.lengthOf(screen.all("changes"), clusters)
      screen.buffered = 64 * 1024
      screen.drained()
      assert.lengthOf(screen.all("changes"), clusters + 1, "the newest one only")
      const [, , last, ...more] = views(screen)
      assert.isEmpty(more)
      assert.strictEqual(last?._tag, "snapshot")
      yield* tick
      assert.strictEqual(views(screen).at(-1)?._tag, "delta")
      assert.isEmpty(screen.ends)
    }))
})

describe("Sessions: disconnecting", () => {
  inTime("a client that reads nothing for ten seconds, or has a huge backlog", () =>
    Effect.gen(function*() {
      const { open, tick } = yield* house()
      const [late, full, fine] = [open(), open(), open()]
      for (const screen of [late, full, fine]) yield* screen.join("main")
      late.buffered = 64 * 1024 + 1
      full.buffered = 4 * 1024 * 1024
      yield* tick
      assert.isEmpty(full.ends)
      // The client's largest view comes on top.
      full.buffered += 1_024
      yield* tick
      assert.strictEqual(full.ends[0], "slow")
      yield* Effect.sleep(9_900)
      for (const screen of [late, fine]) screen.heard()
      yield* tick
      assert.isEmpty(late.ends)
      yield* Effect.sleep(100)
      yield* tick
      assert.strictEqual(late.ends[0], "slow")
      assert.isEmpty(fine.ends)
      // A client that recovers and becomes busy again gets a fresh ten seconds.
      fine.buffered = 64 * 1024 + 1
      yield* tick
      yield* Effect.sleep(6_000)
      fine.buffered = 0
      fine.heard()
      yield* tick
      fine.buffered = 64 * 1024 + 1
      yield* tick
      yield* Effect.sleep(6_000)
      fine.heard()
      yield* tick
      assert.isEmpty(fine.ends)
    }))

  inTime("a client that sends 32 invalid messages, but not 31", () =>
    Effect.gen(function*() {
      const { open, rejected } = yield* house()
      const screen = open()
      screen.babble(31)
      yield* screen.say({ _tag: "ping", at: 1 })
      assert.isEmpty(screen.ends)
      assert.strictEqual(yield* rejected, 31)
      screen.babble(1)
      assert.deepStrictEqual(screen.ends, ["invalid"])
      assert.strictEqual(yield* rejected, 32)
    }))

  inTime(
    "a client that ignores pings for 15 s, where any message from it counts as an answer",
    () =>
      Effect.gen(function*() {
        const { open } = yield* house()
        const [dead, answering, talking] = [open(), open(), open()]
        for (const screen of [dead, answering]) yield* screen.say({ _tag: "ping", at: 0 })
        for (let i = 0; i < 3; i++) {
          yield* Effect.sleep(5_000)
          answering.heard()
          yield* talking.say({ _tag: "ping", at: i })
        }
        assert.isEmpty(dead.ends)
        assert.isAtLeast(dead.asked, 2)
        yield* Effect.sleep(5_000)
        assert.deepStrictEqual(dead.ends, ["silent"])
        for (const screen of [answering, talking]) assert.isEmpty(screen.ends)
      })
  )

  inTime("all clients, when the node shuts down", () =>
    Effect.gen(function*() {
      const screen = yield* Effect.scoped(Effect.map(house(), ({ open }) => open()))
      assert.deepStrictEqual(screen.ends, ["leaving"])
    }))

  inTime("clients beyond the node's limit, until one leaves", () =>
    Effect.gen(function*() {
      const { open, screens } = yield* house()
      const next = sourceOf("10.9.9.9")
      const all = Array.from({ length: ofPlayer.screens - 1 }, (_, i) => open(false, `10.0.${i >> 3}.1`))
      assert.isFalse(screens.isFull(next))
      open(false, "10.9.9.8")
      assert.isTrue(screens.isFull(next))
      assert.strictEqual(yield* screens.count, ofPlayer.screens)
      // This machine may open 1,000 more.
      for (let i = 0; i < 1_000; i++) {
        assert.isFalse(screens.isFull(sourceOf("127.0.0.1")))
        open()
      }
      yield* all[0]!.gone
      yield* all[0]!.gone
      assert.isFalse(screens.isFull(next))
    }))

  inTime(
    "clients beyond an address's quota of connections, seats and rooms, except on this machine",
    () =>
      Effect.gen(function*() {
        const { game, open, screens } = yield* house()
        const from = "2001:db8:1:2::7"
        const mob = Array.from({ length: 16 }, () => open(false, from))
        assert.isTrue(screens.isFull(sourceOf("2001:db8:1:2:ffff::1")), "the same /64")
        assert.isFalse(screens.isFull(sourceOf("2001:db8:1:3::1")))
        const token = (i: number) => i.toString(16).padStart(32, "0")
        // At most eight seats at a time, including those that it abandoned.
        for (const [i, screen] of mob.entries()) yield* screen.join("main", token(i))
        const seated = () => mob.filter((screen) => screen.last("seated") !== undefined)
        assert.lengthOf(seated(), 8)
        assert.strictEqual(mob[8]!.last("refused")?.reason, "address")
        yield* seated()[0]!.gone
        yield* mob[8]!.join("main", token(99))
        assert.isUndefined(mob[8]!.last("seated"))
        yield* Effect.sleep("12 seconds")
        yield* mob[8]!.join("main", token(99))
        assert.isDefined(mob[8]!.last("seated"))
        // Rooms can be opened explicitly or by visiting them.
        for (let i = 0; i < 6; i++) yield* mob[9]!.say({ _tag: "open", room: `opened-${i}`, options: {} })
        assert.deepStrictEqual([...game.rooms.keys()].slice(1), ["opened-0", "opened-1", "opened-2", "opened-3"])
        yield* mob[10]!.join("opened-5", token(200))
        assert.strictEqual(mob[10]!.last("refused")?.reason, "address")
        const own = open()
        for (let i = 0; i < 6; i++) yield* own.join(`own-${i}`, token(300 + i))
        assert.isTrue(game.rooms.has("own-5"))
      })
  )

  inTime("a client that never sends anything valid, even if it answers pings", () =>
    Effect.gen(function*() {
      const { open } = yield* house()
      const [mute, page] = [open(), open()]
      yield* page.say({ _tag: "ping", at: 1 })
      for (let i = 0; i < 4; i++) {
        mute.heard()
        page.heard()
        yield* Effect.sleep("5 seconds")
      }
      assert.deepStrictEqual([mute.ends[0], page.ends[0]], ["silent", undefined])
    }))
})

describe("Sessions: allowed messages", () => {
  const says: Readonly<
    Record<string, readonly [most: number, message: (i: number) => Saying]>
  > = {
    ping: [480, (at) => ({ _tag: "ping", at })],
    resync: [60, () => ({ _tag: "resync" })],
    act: [60, () => ({ _tag: "act", act: "ready", ballot: 0 })],
    join: [20, () => joining("main")],
    leave: [20, () => ({ _tag: "leave" })],
    open: [20, (i) => ({ _tag: "open", room: `room-${i}`, options: {} })]
  }
  for (const [kind, [most, message]] of Object.entries(says)) {
    inTime(`${kind}: a burst of ${most}, and half of that per second`, () =>
      Effect.gen(function*() {
        const { open } = yield* house()
        const pongs = (screen: DeskScreen) => screen.all("pong").filter(({ at }) => at === -1).length
        const [under, over] = [open(), open()]
        const many = (count: number) => Array.from({ length: count }, (_, i) => message(i))
        yield* over.say(...many(most), { _tag: "ping", at: -1 })
        assert.strictEqual(pongs(over), 0, "nothing is left")
        yield* under.say(...many(most - 1), { _tag: "ping", at: -1 })
        assert.strictEqual(pongs(under), 1, "one less leaves something")
        yield* Effect.sleep(1_000)
        yield* over.say(...many(most / 2), { _tag: "ping", at: -1 })
        assert.strictEqual(pongs(over), 0)
        assert.isEmpty(over.ends)
      }))
  }

  inTime("messages over the rate limit are dropped unread, without a disconnect", () =>
    Effect.gen(function*() {
      const { open, rejected } = yield* house()
      const screen = open()
      yield* screen.say(...Array.from({ length: 480 }, (_, at) => ({ _tag: "ping", at }) as const))
      screen.babble(100)
      assert.isEmpty(screen.ends)
      assert.strictEqual(yield* rejected, 0)
    }))

  inTime(
    "a client of another version is refused with a reason, and gets no room or seat",
    () =>
      Effect.gen(function*() {
        const { game, open, tick } = yield* house()
        const screen = open()
        for (const version of [0, protocolVersion + 1]) yield* screen.join("main", token(1), version)
        yield* tick
        assert.deepStrictEqual(screen.all("refused").map(({ reason }) => reason), ["version", "version"])
        assert.include(screen.last("refused")!.detail, "Reload or update it")
        assert.isEmpty(views(screen))
        assert.strictEqual(game.rooms.get("main")!.seats.size, 0)
      })
  )

  inTime(
    "inputs from an epoch older than the newest view's are ignored, since the client resends them",
    () =>
      Effect.gen(function*() {
        const { game, open, rejected } = yield* house({
          nodes: [{ peerId: peer(1), name: "A" }, { peerId: peer(2), name: "B" }]
        })
        const screen = open()
        yield* screen.join("main", token(1))
        const seat = game.rooms.get("main")!.seats.get(screen.last("seated")!.seat)!
        game.succeed(peer(2), { cause: "crash", nothingLost: true, failoverMs: 1 }, null)
        yield* settle
        yield* screen.say(inputs(1, 1, 2))
        assert.strictEqual(seat.waiting.size, 0)
        yield* screen.say(inputs(2, 1))
        assert.deepStrictEqual([...seat.waiting.keys()], [1])
        // It may have seen more at another node than is shown here.
        yield* screen.say(inputs(3, 1, 2))
        assert.deepStrictEqual([...seat.waiting.keys()], [1, 2])
        assert.strictEqual(yield* rejected, 0)
        // Content from an older epoch is not checked either.
        yield* screen.say({ _tag: "inputs", epoch: 1, inputs: [[3, "nonsense"]] })
        assert.strictEqual(yield* rejected, 0)
      })
  )

  inTime(
    "inputs without a seat, or that contradict an earlier one with the same number, are dropped",
    () =>
      Effect.gen(function*() {
        const { game, open, rejected } = yield* house()
        const [player, watcher] = [open(), open()]
        yield* player.join("main", token(1))
        yield* watcher.join("main")
        yield* watcher.say(inputs(1, 1))
        const seat = game.rooms.get("main")!.seats.get(player.last("seated")!.seat)!
        assert.strictEqual(seat.waiting.size, 0)
        yield* player.say(inputs(1, 1, 2))
        yield* player.say({ _tag: "inputs", epoch: 1, inputs: [[2, { dx: -1, dy: 0 }], [3, right]] })
        assert.strictEqual(yield* rejected, 1)
        yield* player.say(inputs(1, 4))
        assert.strictEqual(yield* rejected, 2, "a gap")
        assert.deepStrictEqual([...seat.waiting], [[1, right], [2, right]])
        yield* player.say(inputs(1, 1, 2, 3))
        assert.deepStrictEqual([...seat.waiting.keys()], [1, 2, 3])
      })
  )

  inTime("a room can be opened only with valid options", () =>
    Effect.gen(function*() {
      const Options = Schema.Struct({ goal: Schema.Int.pipe(Schema.between(1, 9)) })
      const goals = gameOf({
        Options,
        defaults: { goal: 1 },
        players: { min: 1 },
        State: Schema.Struct({}),
        setup: () => ({})
      })
      const { game: memory, open, rejected } = yield* house({ game: goals })
      const screen = open()
      const opening = (room: string, options: unknown) => ({ _tag: "open", room, options }) as const
      yield* screen.say(opening("zero", { goal: 0 }), opening("none", {}), opening("nine", { goal: 9 }))
      assert.strictEqual(yield* rejected, 2)
      assert.sameMembers([...memory.rooms.keys()], ["main", "nine"])
    }))
})

inTime(
  "a node accepts clients and rooms up to its configured limits, and then reports them",
  () =>
    Effect.gen(function*() {
      const { game, open, screens } = yield* Effect.provideService(house(), Capacity, { screens: 2, rooms: 2 })
      const [ada, bo] = [open(false, "10.0.0.1"), open(false, "10.0.0.2")]
      assert.isTrue(screens.isFull(sourceOf("10.0.0.3")))
      yield* ada.join("second", "a".repeat(32))
      game.tellCluster()
      yield* settle
      yield* bo.join("third", "b".repeat(32))
      assert.deepStrictEqual([ada, bo].map((screen) => screen.last("refused")?.reason), [undefined, "too-many-rooms"])
    })
)

inTime(
  "a player who moves from another node gets acks before this node has the seat",
  () =>
    Effect.gen(function*() {
      const { game, open } = yield* house({
        game: predicted,
        client: (client) => ({ ...client, take: () => Effect.never })
      })
      const { seat } = game.seat(game.rooms.get("main")!, token(1), { name: "Ada", color: "#3355aa" })!
      const screen = open()
      yield* screen.say({ ...joining("main", token(1)), views: viewCodec(predicted).hash, had: seat })
      assert.deepStrictEqual<unknown>(screen.last("view")?.ack, { seat, at: [0, 0] })
    })
)
