/** What runners do with stored rooms that they cannot simply continue. */
import { Effect, Schema } from "effect"
import { assert, it } from "vitest"
import { RecordWriter } from "../../../src/core/cluster/RecordStream.ts"
import * as Room from "../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../src/entries/games.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { restore, snapshotRow } from "../../../src/layers/server/rooms/RoomJournal.ts"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { Capacity } from "../../../src/services/clients/Capacity.ts"
import { RoomPlacement } from "../../../src/services/cluster/RoomPlacement.ts"
import { until } from "./fleet.ts"
import { lettersOf, sleeping, stateOf, stay, viewOf, visit } from "./letters.ts"
import { withPools } from "./pools.ts"

const isEmpty = (rooms: ReadonlyArray<unknown>) => rooms.length === 0

/** Fails instead of waiting for ever for a room or an effect that was lost. */
const story: typeof withPools = (body) => withPools((given) => Effect.timeout(body(given), "5 minutes"))

it(
  "seats are kept after a restart even if the room then changes its owner",
  story(Effect.fnUntraced(function*({ pool }) {
    const first = yield* pool(lettersOf(1))
    for (const name of ["Ada", "Bo"]) yield* first.run(visit("north", name, { points: 1 }))
    yield* Effect.sleep(2_000)
    yield* first.kill
    const { run, runners } = yield* pool(lettersOf(1), 2)
    yield* run(stay("north", "Ada", 1))
    yield* Effect.sleep(3_000)
    const statuses = yield* Effect.forEach(runners, ({ status }) => status)
    yield* runners[statuses.findIndex(({ rooms }) => rooms.some(({ room }) => room === "north"))]!.kill
    yield* Effect.sleep(30_000)
    assert.equal((yield* run(visit("north", "Bo", { points: 1 }))).seat, 2)
  }))
)

it(
  "a deadline does not wait for a free slot of --max-rooms",
  story(Effect.fnUntraced(function*({ effects, pool }) {
    const { rooms, run } = yield* Effect.provideService(pool(lettersOf(1, sleeping)), Capacity, {
      rooms: 1,
      screens: 8
    })
    yield* run(visit("north", "Ada", { points: 1, afterMs: 20_000 }))
    yield* until(rooms, isEmpty)
    yield* run(stay("south", "Bo", 1))
    assert.equal((yield* Effect.flip(run(stay("east", "Cy", 1)))).reason, "too-many-rooms")
    yield* Effect.sleep(20_000)
    assert.deepEqual(effects.map(({ room }) => room), ["north"])
  }))
)

const good = lettersOf(1, sleeping)
const edited = (fits: (points: number) => boolean): AnyGame =>
  lettersOf(1, { ...sleeping, State: stateOf(1).pipe(Schema.filter((state) => fits(state.points1[1] ?? 0))) })
const stricter = edited((points) => points < 7)
const throwing = edited((points) => points < 7 || assert.fail("a bug in a filter"))

for (
  const [what, bad, stop] of [
    ["refuses", stricter, "end"],
    ["refuses", stricter, "kill"],
    ["throws on", throwing, "end"]
  ] as const
) {
  it(
    `a room is kept through a deploy whose State ${what} it, after ${stop === "kill" ? "a crash" : "a clean stop"}`,
    story(Effect.fnUntraced(function*({ effects, lines, pool }) {
      const first = yield* pool(good)
      yield* first.run(visit("north", "Ada", { points: 1 }))
      yield* Effect.sleep(2_000)
      yield* first.run(visit("north", "Ada", { points: 6, afterMs: 60_000 }))
      yield* stop === "kill" ? Effect.sleep(2_000) : until(first.rooms, isEmpty)
      yield* first[stop]
      yield* Effect.sleep(60_000)

      const second = yield* pool(bad)
      for (const name of ["Ada", "Bo"]) {
        const refusal = yield* Effect.flip(second.run(visit("north", name, { points: 1 })))
        assert.equal(refusal.reason, "unloadable")
        assert.notMatch(refusal.message, /points1|a bug/)
      }
      assert.deepEqual((yield* second.run(visit("south", "Bo", { points: 2 }))).points, { 1: 2 })
      assert.lengthOf(lines.filter((line) => /ERROR.*cannot load a stored room.*State schema/.test(line)), 1)
      yield* second.kill

      const third = yield* pool(good)
      yield* until(Effect.succeed(effects), (all) => all.length > 0)
      assert.deepInclude(yield* third.run(viewOf("north")), { points: { 1: 7 }, missed: 1 })
    }))
  )
}

it(
  "an operator can close a room that cannot be loaded, which frees its name",
  story(Effect.fnUntraced(function*({ pool }) {
    const first = yield* pool(good)
    yield* first.run(visit("north", "Ada", { points: 7 }))
    yield* until(first.rooms, isEmpty)
    yield* first.end
    const { rooms, run } = yield* pool(stricter)
    yield* run(Effect.flatMap(RoomPlacement, (placement) => placement.close(RoomId.make("north"))))
    yield* until(rooms, isEmpty)
    assert.deepEqual((yield* run(visit("north", "Bo", { points: 2 }))).points, { 1: 2 })
  }))
)

it(
  "a room that cannot be loaded continues in a version that migrates it",
  story(Effect.fnUntraced(function*({ pool }) {
    const first = yield* pool(good)
    yield* first.run(visit("north", "Ada", { points: 7 }))
    yield* until(first.rooms, isEmpty)
    yield* first.end
    const [second, third] = [yield* pool(stricter), yield* pool(lettersOf(2, sleeping))]
    assert.equal((yield* Effect.flip(third.run(visit("north", "Ada", { points: 1 })))).reason, "migration")
    yield* second.end
    yield* Effect.sleep(10_000)
    assert.deepEqual((yield* third.run(visit("north", "Ada", { points: 1 }))).points, { 1: 8 })
  }))
)

it("only a room without any rows counts as absent", () => {
  const opened = Room.numbered({ _tag: "opened", room: RoomId.make("north"), seed: 1 }, null)
  const state = Room.applyUntried(
    good,
    null,
    opened,
    { epoch: 1 as never, host: peerIdOf(0) },
    () => {}
  ) as Room.RoomState
  const snapshot = snapshotRow(good, 0, state.reign.epoch, state)
  const writer = new RecordWriter(false)
  writer.whole("storage", state)
  const [second, third] = [2, 3].map((seq) => (
    { ...snapshot, seq, isSnapshot: false, bytes: writer.difference("storage", { ...state, seq }) }
  ))
  const cut = (row) => ({ ...row, bytes: row.bytes.slice(0, -1) })
  const damagedEvents = { ...second, bytes: Uint8Array.of(255) }
  assert.equal(restore(good, [])._tag, "absent")
  assert.equal(restore(good, [snapshot, second, third]).state.seq, 3)
  // The first difference is an abandoned write that has arrived late.
  assert.equal(
    restore(good, [snapshotRow(good, 0, state.reign.epoch, { ...state, seq: 2 }), second, third]).state.seq,
    3
  )
  for (
    const rows of [
      [cut(snapshot)],
      [damagedEvents],
      [snapshot, damagedEvents],
      [second],
      [snapshot, third],
      [snapshot, cut(second)]
    ]
  ) assert.equal(restore(good, rows)._tag, "blocked")
})
