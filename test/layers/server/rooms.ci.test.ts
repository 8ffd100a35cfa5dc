/** The life cycle of rooms on runners and gateways, in virtual time. */
import { Context, Effect, Fiber, Logger, LogLevel, type Scope, Stream } from "effect"
import { assert, it } from "vitest"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { Drain } from "../../../src/services/cluster/Drain.ts"
import { RoomPlacement } from "../../../src/services/cluster/RoomPlacement.ts"
import { Pong } from "../../../src/showcase/games/pong/Pong.ts"
import * as ShardedSimulation from "../../../src/tools/simulation/sharded/ShardedSimulation.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { slow } from "../../setup/slow.ts"
import { tallyOf, tallyStep } from "../node/mesh/tally.ts"
import { bot, fleet, game, settle, until } from "./fleet.ts"

const test = (
  name: string,
  body: (given: Effect.Effect.Success<ReturnType<typeof fleet>>) => Effect.Effect<unknown, unknown, Scope.Scope>
) =>
  it(
    name,
    () => VirtualTime.runSync(Logger.withMinimumLogLevel(Effect.flatMap(fleet(), body), LogLevel.Fatal))
  )

const north = RoomId.make("north")

test(
  "an empty room is passivated after a minute, resumes unchanged, and can be closed",
  Effect.fnUntraced(function*({ gateway, runner }) {
    const [one, door] = [yield* runner(), yield* gateway()]
    const placement = Context.get(door.services, RoomPlacement)
    yield* settle([one])
    assert.equal((yield* Effect.flip(placement.attach(north))).reason, "no-room")
    yield* placement.open(north, null)
    yield* Effect.sleep("62 seconds")
    assert.isFalse((yield* placement.status(north)).isOpen)
    const playing = yield* Effect.fork(door.run(bot(north)))
    assert.isAbove((yield* until(door.status, ({ players }) => players[0]?.lastInput > 0)).clock, 600)
    yield* placement.close(north)
    assert.propertyVal(yield* Effect.flip(playing), "reason", "closed")
  })
)

test(
  "new rooms go to the runner with the most capacity, the lobby lists them all, and a drain misses no tick",
  Effect.fnUntraced(function*({ gateway, runner }) {
    const [runners, door] = [yield* Effect.replicateEffect(runner(), 3), yield* gateway()]
    const client = Context.get(door.services, GameClient)
    yield* settle(runners)
    const rooms = yield* Effect.replicateEffect(Context.get(door.services, RoomPlacement).reserve(null), 18)
    for (const { rooms } of yield* settle(runners)) assert.closeTo(rooms.length, 6, 1)
    yield* until(Effect.flatten(Stream.runHead(client.cluster)), (view) => view.rooms.length === rooms.length)
    const clock = yield* Effect.clock
    let longestMs = 0
    for (const room of rooms) {
      let lastMs = Infinity
      yield* client.follow(room, () => {
        longestMs = Math.max(longestMs, clock.unsafeCurrentTimeMillis() - lastMs)
        lastMs = clock.unsafeCurrentTimeMillis()
      })
    }
    yield* Effect.delay(runners.pop()!.end, 500)
    assert.lengthOf((yield* settle(runners)).flatMap(({ rooms }) => rooms), rooms.length)
    assert.isBelow(longestMs, 2 * 1_000 / game.tickRate)
  })
)

test(
  "a drained runner gets no room back when the last one drains too",
  Effect.fnUntraced(function*({ gateway, runner }) {
    const [first, last, door] = [yield* runner(), yield* runner(), yield* gateway()]
    const rooms = ["a", "b", "c", "d", "e", "f"]
    for (const room of rooms) yield* Effect.fork(door.run(bot(room)))
    yield* until(door.status, ({ players }) => players.length === rooms.length)
    for (const one of [first, last]) {
      yield* Context.get(one.services, Drain).begin
      yield* until(first.status, ({ sharding }) => sharding!.isDrained)
    }
    yield* Effect.sleep("6 seconds")
    assert.deepEqual([(yield* first.status).rooms.length, (yield* last.status).rooms.length], [0, rooms.length])
    // The drained runner is still its standby.
    yield* last.kill
    yield* until(first.status, ({ players }) => players.length === rooms.length)
  })
)

test(
  "rooms of an old version finish on their runners, and new rooms open on the new version",
  Effect.fnUntraced(function*({ gateway, runner }) {
    const [old, oldDoor] = [yield* runner(), yield* gateway()]
    const playing = yield* Effect.fork(oldDoor.run(bot("north")))
    const [next, nextDoor] = [yield* runner({ ...game, version: 2 }), yield* gateway({ ...game, version: 2 })]
    yield* settle([old, next])
    const { clock } = yield* until(old.status, ({ players }) => players.length === 1)
    yield* Context.get(old.services, Drain).begin
    yield* until(oldDoor.status, ({ sharding }) => !sharding!.isReady)
    assert.propertyVal(yield* Effect.flip(oldDoor.run(bot("south"))), "reason", "version")
    yield* Effect.fork(nextDoor.run(bot("south")))
    yield* until(next.status, ({ players }) => players[0]?.room === "south")
    assert.isFalse((yield* until(old.status, (now) => now.clock > clock + 20)).sharding!.isDrained)
    yield* Fiber.interrupt(playing)
    yield* until(old.status, ({ sharding }) => sharding!.isDrained)
  })
)

test(
  "a match starts across gateways, and pauses when one of them crashes",
  Effect.fnUntraced(function*({ gateway, runner }) {
    const [one, doors] = [yield* runner(Pong), yield* Effect.replicateEffect(gateway(Pong), 2)]
    for (const door of doors) yield* Effect.fork(door.run(bot("north")))
    yield* until(one.status, ({ rooms }) => rooms[0]?.state === "playing")
    yield* doors[0].kill
    yield* until(one.status, ({ rooms }) => rooms[0].state === "frozen")
  })
)

test(
  "rules that throw suspend their room but do not stop the runner",
  Effect.fnUntraced(function*({ gateway, runner }) {
    const failing = tallyOf({
      tickRate: game.tickRate,
      step: (state, inputs) => state.ticks === 20 ? assert.fail("a mistake") : tallyStep(state, inputs)
    })
    const [runners, door] = [yield* Effect.replicateEffect(runner(failing), 2), yield* gateway(failing)]
    yield* Effect.fork(door.run(bot("north")))
    yield* until(door.status, ({ rooms }) => rooms[0]?.suspended?.rule === "step")
    yield* settle(runners)
  })
)

slow(it)("a simulation finds no violation and is deterministic", () => {
  const outcome = ShardedSimulation.run(4, 8_000)
  assert.isNull(outcome.finding)
  assert.deepEqual(ShardedSimulation.run(4, 8_000), outcome)
})
