/** The pure rules of routes: resending, the choice of a path, and the quota of frames. */
import { assert, describe, it } from "vitest"
import {
  addressFramesPerSecond,
  FrameRelay,
  framesPerSecond,
  overheadBytes,
  roomsPerAddress
} from "../../src/core/network/routes/FrameRelay.ts"
import { hourMs } from "../../src/core/network/routes/HourlyQuota.ts"
import { Ladder, Path } from "../../src/core/network/routes/Ladder.ts"
import { Sequence } from "../../src/core/network/routes/Multipath.ts"
import { Upgrades } from "../../src/core/network/routes/Upgrades.ts"
import type { FromServer } from "../../src/protocol/MeetFrames.ts"
import type { Route } from "../../src/protocol/Routes.ts"

describe("a sequence", () => {
  it("starts a new path at the oldest unacknowledged message, within its window", () => {
    const sequence = new Sequence()
    const flushed = (cursor: { sent: number }, windowBytes = Infinity): Array<number> => {
      const numbers: Array<number> = []
      sequence.flush(cursor, windowBytes, (number) => numbers.push(number))
      return numbers
    }
    for (let count = 0; count < 4; count++) sequence.add(new Uint8Array(10))
    const [first, second] = [{ sent: 0 }, { sent: 0 }]
    assert.deepEqual([flushed(first), flushed(first)], [[1, 2, 3, 4], []])
    assert.deepEqual([5, 1, 1, 0].map((number) => sequence.acknowledge(number)), [false, true, false, false])
    assert.deepEqual([flushed(second, 20), sequence.keptBytes], [[2, 3], 30])
  })

  it("accepts only the next message, also where the numbers wrap", () => {
    const sequence = new Sequence()
    sequence.received = 2 ** 32 - 1
    assert.deepEqual([1, 0, 0, 2 ** 32 - 1, 1].map((number) => sequence.accept(number)), [
      "gap",
      "next",
      "copy",
      "copy",
      "next"
    ])
  })
})

describe("the ladder", () => {
  const ladderOf = (...paths: ReadonlyArray<readonly [Route, rttMs: number]>) => {
    const ladder = new Ladder(false, 0)
    for (const [route, rttMs] of paths) {
      const path = new Path(route)
      path.answered(-rttMs, 0)
      path.heardAt = 0
      ladder.paths.add(path)
    }
    ladder.choose(0)
    return [ladder, ...ladder.paths] as const
  }

  it("prefers direct, then a player, then TURN, then the meeting server", () => {
    const [ladder] = ladderOf(["meet", 1], ["turn", 2], ["direct", 90], ["player", 50])
    const order: Array<Route> = []
    for (; ladder.chosen !== null; ladder.choose(0)) {
      order.push(ladder.chosen.route)
      ladder.paths.delete(ladder.chosen)
    }
    assert.deepEqual(order, ["direct", "player", "turn", "meet"])
  })

  it("moves to another player only if that one is clearly closer", () => {
    const [ladder, first, second] = ladderOf(["player", 100], ["player", 120])
    for (const [rttMs, chosen] of [[90, first], [50, second]] as const) {
      second!.rttMs = rttMs
      ladder.choose(1)
      assert.strictEqual(ladder.chosen, chosen)
    }
  })

  it("takes a long path through a player only if the server's is longer still", () => {
    const routeWith = (turnMs: number) => ladderOf(["player", 200], ["turn", turnMs])[0].chosen!.route
    assert.deepEqual([routeWith(150), routeWith(250)], ["turn", "player"])
  })

  it("avoids a congested player for a while", () => {
    const [ladder, player, meet] = ladderOf(["player", 100], ["meet", 100])
    player!.rttMs = 400
    ladder.choose(1)
    player!.rttMs = 100
    for (const [now, chosen] of [[19_000, meet], [21_000, player]] as const) {
      ladder.choose(now)
      assert.strictEqual(ladder.chosen, chosen)
    }
  })

  it("uses a path whose answers stay late, but only as a last resort", () => {
    const [ladder, direct, meet] = ladderOf(["direct", 20], ["meet", 100])
    direct!.isUp = false
    for (const sentAt of [1_000, 1_500]) direct!.answered(sentAt, 4_000)
    assert.isFalse(direct!.isUp, "one outage explains these")
    direct!.answered(4_500, 7_500)
    direct!.answered(4_500, 9_000)
    assert.equal(direct!.rttMs, 3_000, "a replay does not count")
    ladder.choose(9_000)
    assert.strictEqual(ladder.chosen, meet)
    ladder.paths.delete(meet!)
    ladder.choose(9_000)
    assert.strictEqual(ladder.chosen, direct)
    assert.isFalse(ladder.isSettled(9_000))
  })

  it("copies to one spare path while heartbeats are missing", () => {
    const [ladder, chosen, , turn] = ladderOf(["player", 20], ["player", 30], ["turn", 20], ["meet", 20])
    for (const now of [50, 100]) ladder.heartbeat(now)
    assert.deepEqual(ladder.targets(100), [chosen])
    ladder.heartbeat(150)
    assert.deepEqual(ladder.targets(150), [chosen, turn])
  })
})

it("a pair tries for a better route ever less often, and at once when it loses one", () => {
  const upgrades = new Upgrades(0)
  const seconds = Array.from({ length: 500 }, (_, second) => second)
  assert.deepEqual(seconds.filter((second) => upgrades.isDue("turn", false, false, 1_000 * second)).slice(0, 7), [
    5,
    16,
    37,
    78,
    159,
    280,
    401
  ])
  assert.deepEqual([500_000, 500_200].map((now) => upgrades.isDue("none", false, false, now)), [false, true])
})

describe("frames at the meeting server", () => {
  const frame = new Uint8Array(100 - overheadBytes)
  const join = (relay: FrameRelay, topic: string, endpoint: string, { address = endpoint, token = endpoint } = {}) => {
    const client = { got: [] as Array<FromServer>, isConnected: true }
    const session = relay.open({
      address,
      send: (one) => client.got.push(one),
      disconnect: () => client.isConnected = false
    }, 0)
    session.welcome(topic, 0)
    session.receive(() => ["join", endpoint, token], 0)
    return Object.assign(client, {
      session,
      send: (to: string, nowMs = 0) => session.receive(() => ["send", to, frame], nowMs),
      frames: () => client.got.filter(([kind]) => kind === "frame").length,
      states: () => client.got.flatMap((one) => one[0] === "frame" ? [] : one[1].state)
    })
  }
  const relayOf = (roomBytes: number, totalBytes = 1e9): FrameRelay => new FrameRelay({ roomBytes, totalBytes })

  it("reach only their addressee in the same room, on its newest connection", () => {
    const relay = relayOf(1e6)
    const [a, old, other, stranger] = [
      join(relay, "x", "a"),
      join(relay, "x", "b"),
      join(relay, "x", "c"),
      join(relay, "y", "b")
    ]
    const b = join(relay, "x", "b")
    join(relay, "x", "b", { token: "guessed" })
    a.send("b")
    assert.deepEqual(b.got.at(-1), ["frame", "a", frame])
    assert.deepEqual([old, other, stranger].map((one) => one.frames()), [0, 0, 0])
    assert.deepEqual([old.isConnected, b.isConnected], [false, true])
  })

  it("stop when the room's quota is used up, even for a newcomer, until the hour is over", () => {
    const relay = relayOf(200)
    const [a, b] = [join(relay, "x", "a"), join(relay, "x", "b")]
    for (let count = 0; count < 3; count++) a.send("b")
    relay.report(1)
    assert.deepEqual(
      [b.frames(), join(relay, "x", "c").states(), join(relay, "y", "d").states()],
      [2, ["used-up"], ["available"]]
    )
    relay.report(hourMs)
    a.send("b", hourMs)
    assert.deepEqual([b.frames(), b.states()], [3, ["available", "used-up", "available"]])
  })

  it.each([["one address", () => "same", roomsPerAddress], ["the server", String, 7]])(
    "are limited for %s, however many rooms there are",
    (_, addressOf, most) => {
      const relay = relayOf(100, 700)
      const clients = Array.from({ length: 10 }, (_, n) => join(relay, `room ${n}`, "a", { address: addressOf(n) }))
      for (const client of clients) client.send("a")
      assert.equal(clients.filter((one) => one.frames() > 0).length, most)
    }
  )

  it("cannot use up the total from a few addresses", () => {
    const relay = relayOf(10_000, 160_000)
    for (let n = 0; n < 40; n++) {
      const client = join(relay, `room ${n}`, "a", { address: `rude ${n % 6}` })
      for (let count = 0; count < 100; count++) client.send("a")
    }
    const [a, b] = [join(relay, "x", "a"), join(relay, "x", "b")]
    a.send("b")
    assert.deepEqual([b.frames(), join(relay, "y", "a", { address: "rude 0" }).states()], [1, ["used-up"]])
  })

  it("cannot use up a shared room's quota from one address, by sending or by claiming endpoints", () => {
    const relay = relayOf(10_000)
    const [a, b] = [join(relay, "x", "a"), join(relay, "x", "b")]
    const rude = Array.from({ length: 50 }, (_, n) => join(relay, "x", "b", { address: "rude", token: `${n}` }))
    for (let count = 0; count < 10; count++) a.send("b")
    for (let count = 0; count < 200; count++) rude[0]!.send("a")
    for (let count = 0; count < 10; count++) a.send("b")
    assert.equal(b.frames(), 20)
  })

  it("are limited in rate for an address, and end with the subscription", () => {
    const relay = relayOf(1e9)
    const b = join(relay, "x", "b")
    const clients = Array.from({ length: 12 }, (_, n) => join(relay, "x", `${n}`, { address: "rude" }))
    for (const client of clients) for (let count = 0; count < framesPerSecond; count++) client.send("b")
    assert.equal(b.frames(), 2 * addressFramesPerSecond - clients.length)
    b.session.close()
    b.session.receive(() => ["join", "b", "b"], 0)
    join(relay, "x", "a").send("b")
    assert.equal(b.frames(), 2 * addressFramesPerSecond - clients.length)
  })

  it("are not carried without a quota", () => {
    const a = join(relayOf(0), "x", "a")
    a.send("a")
    assert.deepEqual([a.states(), a.frames()], [["off"], 0])
  })

  it("cost a client its connection if they are invalid or too many", () => {
    const relay = relayOf(1e9)
    const [a, b] = [join(relay, "x", "a"), join(relay, "x", "b")]
    for (let count = 0; count < 3 * framesPerSecond; count++) a.send("nobody")
    for (let count = 0; count < 300; count++) b.session.receive(() => null, 0)
    assert.deepEqual([a.isConnected, b.isConnected], [false, false])
  })
})
