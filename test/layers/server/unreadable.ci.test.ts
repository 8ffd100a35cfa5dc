/** On runners, a room that fails, is invalid or is very large affects no other, and is never taken for absent. */
import { Effect, Schema } from "effect"
import { assert, it } from "vitest"
import { move } from "../../../src/entries/games.ts"
import { groupOf, shardOf } from "../../../src/layers/server/placement/Ring.ts"
import { restore } from "../../../src/layers/server/rooms/RoomJournal.ts"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { EffectHandler } from "../../../src/services/host/EffectHandler.ts"
import { until } from "./fleet.ts"
import { lettersOf, Play, stateOf, stay, visit } from "./letters.ts"
import { withPools } from "./pools.ts"

const game = lettersOf(1)
const typo = (): never => {
  throw new Error("a typo")
}
const neighbours = (group: string): ReadonlyArray<string> =>
  Array.from({ length: 1_000 }, (_, at) => RoomId.make(`room-${at}`)).filter((room) => shardOf(group, room) === 0)

it(
  "a stored event that fails under other rules blocks its room",
  withPools(Effect.fnUntraced(function*({ database, pool }) {
    const { run } = yield* pool(game)
    yield* run(stay("north", "Ada", 1))
    yield* Effect.sleep(600)
    const rows = database.store.journal(groupOf(game), RoomId.make("north"))
    assert.deepEqual([game, lettersOf(1, { step: typo })].map((rules) => restore(rules, rows)._tag), [
      "ready",
      "blocked"
    ])
  }))
)

it(
  "a suspended room is listed until a rolling update resumes it",
  withPools(Effect.fnUntraced(function*({ database, pool }) {
    const old = yield* pool(lettersOf(1, { step: (state) => state.points1[1] > 0 && typo() }))
    yield* old.run(visit("north", "Ada", { points: 3 }))
    yield* until(Effect.sync(() => database.store.listings.size), (size) => size === 1)
    const next = yield* pool(lettersOf(2))
    yield* old.end
    yield* until(Effect.sync(() => database.store.listings.size), (size) => size === 0)
    assert.deepInclude(yield* next.run(visit("north", "Ada", { points: 1 })), { points: { 1: 4 } })
  }))
)

it(
  "effects are delivered although their list is damaged",
  withPools(Effect.fnUntraced(function*({ database, effects, machines, pool }) {
    const emitting = lettersOf(1, {
      Effect: Schema.Int,
      moves: { play: move(Play, (_state, _played, ctx) => ctx.emit(1)) }
    })
    const runner = yield* Effect.provideService(machines.runner(emitting), EffectHandler, {
      onEffect: () => Effect.never
    })
    const gateway = yield* machines.gateway(emitting)
    yield* gateway.run(visit("north", "Ada", { points: 1 }))
    yield* Effect.sleep(500)
    yield* Effect.all([runner.kill, gateway.kill])
    const [, rows] = [...database.store.journals].find(([key]) => key.includes("utbox"))!
    rows[0].bytes.fill(0xc1)
    yield* pool(emitting)
    yield* until(Effect.succeed(effects), (all) => all.length === 1)
  }))
)

it(
  "a room that a standby and a gateway refuse leaves its shard in play",
  withPools(Effect.fnUntraced(function*({ lines, pool }) {
    const upTo = (most: number) =>
      lettersOf(1, { State: stateOf(1).pipe(Schema.filter(({ points1 }) => !(points1[1] > most))) })
    const [bad, good] = neighbours(groupOf(upTo(99)))
    const lax = yield* pool(upTo(99))
    yield* lax.run(stay(bad, "Ada", 50))
    yield* lax.run(stay(good, "Bo", 1))
    const strict = yield* pool(upTo(9))
    assert.include(yield* Effect.flip(strict.run(visit(bad, "Cy", { points: 1 }))), { reason: "unloadable" })
    yield* lax.kill
    assert.deepInclude(yield* strict.run(visit(good, "Bo", { points: 1 })), { points: { 1: 2 } })
    assert.isNotEmpty(lines.filter((line) => line.includes("Refused a snapshot")))
  }))
)

it(
  "rooms that exceed a message together survive a takeover",
  withPools(Effect.fnUntraced(function*({ lines, pool }) {
    const large = lettersOf(1, {
      State: Schema.extend(stateOf(1), Schema.Struct({ map: Schema.String })),
      setup: () => ({ points1: {}, missed: 0, sleptMs: 0, map: "x".repeat(2_200_000) })
    })
    const names = neighbours(groupOf(large)).slice(0, 2)
    const { run, runners } = yield* pool(large, 2)
    for (const room of names) yield* run(visit(room, "Ada", { points: 1 }))
    const isFirst = (yield* runners[0].status).rooms.some(({ room }) => room === names[0])
    yield* runners[isFirst ? 0 : 1].kill
    for (const room of names) assert.deepInclude(yield* run(visit(room, "Ada", { points: 1 })), { points: { 1: 2 } })
    assert.isEmpty(lines.filter((line) => line.includes("too large")))
  }))
)
