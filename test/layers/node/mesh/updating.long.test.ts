/** Nodes with journals restart one by one with a newer version of their game. */
import { Effect } from "effect"
import { assert, describe } from "vitest"
import * as Room from "../../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { soaked } from "../../../setup/soak.ts"
import { advance } from "./cluster.ts"
import { continues, faulty, orders, rollOut, test, v1, v2, v3 } from "./updatedMachines.ts"

const modes = ["bully", "quorum", "raft"] as const

describe.each(modes)("an update with %s", (mode) => {
  /** Each mode takes another of the variants, and the soak tries them all. */
  const variants = <A>(all: ReadonlyArray<A>) =>
    soaked(all.filter((_, at) => at % modes.length === modes.indexOf(mode)), all)

  for (const order of variants(orders)) {
    test(`continues from the last node to restart, in the order ${order}`, mode, function*(all) {
      const [first, second, last] = order.map((at) => all[at]) as typeof all
      yield* rollOut([first], v3)
      assert.match((yield* first.status).waitsFor, RegExp(`node ${order[2] + 1}.* to restart with this version`))
      yield* rollOut([second], v3)
      assert.equal((yield* last.status).rules.inForce.version, mode === "bully" ? 1 : 3)
      const newest = yield* rollOut([last], v3, 20_000)
      yield* continues(all, newest, 2)
      assert.isNull((yield* first.status).waitsFor)
    })
  }

  test("waits for a player who played on and stopped before anybody started again", mode, function*(all) {
    let newest!: Room.RoomState
    for (const { stop } of all) newest = yield* Effect.zipLeft(stop, advance(1_000))
    for (const { start } of all) yield* Effect.zipRight(start(v2), advance(8_000))
    yield* continues(all, newest)
  })

  for (const crashed of variants([0, 1, 2])) {
    test(
      `takes the match from the others if node ${crashed + 1} had crashed, though it starts first`,
      mode,
      function*(all) {
        yield* all[crashed]!.kill
        yield* advance(3_000)
        const others = all.filter((_, at) => at !== crashed)
        const [, newest] = yield* Effect.forEach(others, ({ stop }) => Effect.zipLeft(stop, advance(500)))
        for (const { start } of [all[crashed]!, ...others]) yield* Effect.zipRight(start(v2), advance(5_000))
        yield* continues(all, newest)
      }
    )
  }

  for (const [order, corrected] of variants([[orders[0], v2], [orders[5], v2], [orders[1], v3]] as const)) {
    test(
      `continues from the newest log when version ${corrected.version} corrects it, in the order ${order}`,
      mode,
      function*(all) {
        const newest = yield* rollOut(all, faulty)
        yield* advance(70_000)
        const { rooms } = yield* all[0].status
        yield* rollOut(order.map((at) => all[at]), corrected, 3_000)
        yield* advance(3_000)
        yield* continues(all, newest, corrected.version - 1)
        assert.equal(rooms[0].suspended.rule, "migrations")
      }
    )
  }

  test("lists the players of a room that other rules have saved, without scores", mode, function*(all) {
    const { players } = yield* all[0].status
    assert.isNotEmpty(players)
    for (const { stop } of all) yield* stop
    yield* all[0].start(v2)
    yield* advance(200)
    const waiting = yield* all[0].status
    assert.lengthOf(waiting.unscoredPlayers, waiting.rooms[0].seats)
    assert.deepEqual(waiting.unscoredPlayers.map(({ name }) => name), players.map(({ name }) => name))
    assert.notProperty(waiting.unscoredPlayers[0], "score")
    for (const { start } of all.slice(1)) yield* start(v2)
    yield* advance(20_000)
    assert.notProperty(yield* all[0].status, "unscoredPlayers")
  })

  test("returns to the old version after two failed attempts", mode, function*(all) {
    const newest = yield* rollOut(all, faulty)
    yield* rollOut(all, faulty)
    for (const { stop } of all) yield* stop
    for (const { start } of all) yield* start(v1)
    yield* advance(6_000)
    yield* continues(all, newest, 0)
  })

  test("keeps a newcomer from starting another match meanwhile", mode, function*(all, spare) {
    const newcomer = spare()
    yield* newcomer.start(v2)
    yield* advance(70_000)
    assert.equal((yield* newcomer.state).rules.version, 1)
    let newest!: Room.RoomState
    for (const { start, stop } of all) newest = yield* Effect.zipLeft(stop, Effect.zipRight(start(v2), advance(1_000)))
    yield* advance(5_000)
    yield* continues([...all, newcomer], newest)
  })

  test("is undone on request", mode, function*(all) {
    const restart = Effect.fnUntraced(function*(game: AnyGame) {
      const states = yield* Effect.forEach(all, ({ stop }) => stop)
      for (const { start } of all) yield* start(game)
      yield* advance(6_000)
      return states.at(-1)!
    })
    const before = yield* restart(v2)
    yield* continues(all, before)
    yield* restart({ ...v1, undoVersion: 2 })
    yield* continues(all, before, 0, true)
    yield* continues(all, yield* restart(v3), 2, true)
  })

  test("is over once it has played, whatever old node turns up", mode, function*(all, spare) {
    const [, , newest] = yield* Effect.forEach(all, ({ stop }) => stop)
    for (const { start } of all) yield* start(v2)
    yield* advance(6_000)
    yield* spare().start(v1)
    yield* advance(3_000)
    const statuses = yield* Effect.forEach(all, ({ status }) => status)
    const host = all[statuses.findIndex(({ role }: { role: string }) => role === "host")]!
    yield* host.kill
    yield* advance(3_000)
    yield* continues(all.filter((one) => one !== host), newest)
  })
})

test("the old version keeps the seat of an updated player for longer than usual", "bully", function*(all) {
  yield* all[0].stop
  yield* all[0].start(v2)
  yield* advance(15_000)
  const [, newest] = yield* Effect.forEach(all.slice(1), ({ stop }) => stop)
  assert.lengthOf(newest.seats, 3)
  for (const { start } of all.slice(1)) yield* start(v2)
  yield* advance(5_000)
  yield* continues(all, newest)
})

test("an update goes on without a node that has not returned after a minute", "bully", function*([first, ...others]) {
  const own = yield* first.stop
  for (const { stop } of others) yield* stop
  yield* Effect.zipRight(first.start(v2), advance(55_000))
  assert.equal((yield* first.state).seq, own.seq)
  yield* advance(10_000)
  yield* continues([first], own)
})

test("an outdated node that is left alone undoes nothing", "bully", function*(all) {
  const [outdated, ...others] = all
  yield* Effect.all([outdated.stop, rollOut(others, v2), outdated.start(v1), advance(3_000)])
  const [, newest] = yield* Effect.forEach(others, ({ stop }) => stop)
  yield* Effect.all([advance(70_000), rollOut([outdated], v1), advance(70_000)])
  assert.match(outdated.warnings.join(), /--undo-version 2/)
  yield* rollOut([...others, outdated], v2)
  yield* continues(all, newest)
})

test("a version without a migration starts a new match beside the old one", "bully", function*([first]) {
  const own = yield* first.stop
  yield* first.start({ ...v1, version: 2 })
  yield* advance(1_000)
  assert.notEqual((yield* first.state).seed, own.seed)
})

for (const isSilent of [false, true]) {
  test(
    `an update waits for a ${isSilent ? "silent" : "responding"} server without players`,
    "bully",
    function*([first, ...others], spare, lan) {
      for (const { stop } of others) yield* stop
      const server = spare()
      yield* Effect.zipRight(server.start(v1, false), advance(8_000))
      if (isSilent) yield* Effect.zipRight(lan.cut(first.peerId, server.peerId), advance(1_500))
      yield* first.stop
      yield* Effect.zipRight(lan.heal(first.peerId, server.peerId), advance(6_000))
      const newest = yield* server.stop
      // A second start must not forget the server.
      for (const _ of [1, 2]) yield* Effect.all([first.stop, first.start(v2), advance(8_000)])
      yield* Effect.zipRight(server.start(v2, false), advance(5_000))
      assert.isTrue(Room.contains(yield* first.state, newest))
      assert.isEmpty(server.losses)
    }
  )
}

test(
  "a failed migration starts no other match on a peer without a journal",
  "bully",
  function*([first, ...others], spare) {
    for (const { stop } of others) yield* stop
    yield* advance(15_000)
    // After these restarts, the node has forgotten its earlier peers.
    yield* rollOut([first, first], v1)
    const guest = spare(false)
    yield* Effect.zipRight(guest.start(v1), advance(4_000))
    const newest = yield* rollOut([guest, first], faulty)
    yield* advance(130_000)
    yield* rollOut([first, guest], v2, 3_000)
    yield* continues([first, guest], newest)
  }
)
