/** Counts how often a room's owner reads all of a large state. */
import { Context, Effect, Logger, LogLevel, Schema } from "effect"
import { assert, it } from "vitest"
import { game as gameOf, withoutDraft } from "../../../src/entries/games.ts"
import { randomToken } from "../../../src/layers/clients/Tokens.ts"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { fleet, settle } from "./fleet.ts"

const State = Schema.Struct({
  ticks: Schema.Int,
  landmark: Schema.Struct({ x: Schema.Int }),
  objects: Schema.Array(Schema.Struct({ id: Schema.Int, x: Schema.Int }))
})

/**
 * The landmark never changes, so only a pass over the whole state reads it. Copies of the state lose the getter, so it is
 * inserted by a rule whose result is not copied. Only the owner gets it, because it runs the first tick before any other node.
 */
const worldOf = (onRead: () => void) => {
  const counting = [{
    get x() {
      onRead()
      return 0
    }
  }]
  return gameOf({
    name: "world",
    players: { max: 100 },
    State,
    setup: () => ({ ticks: 0, landmark: { x: 0 }, objects: Array.from({ length: 20_000 }, (_, id) => ({ id, x: 0 })) }),
    step: withoutDraft(({ landmark, objects, ticks }) => ({
      landmark: counting.pop() ?? landmark,
      ticks: ticks + 1,
      objects: [
        ...objects.slice(1).map((one) => one.id % 10 === ticks % 10 ? { id: one.id, x: one.x + 1 } : one),
        { id: 20_000 + ticks, x: 0 }
      ]
    })),
    view: ({ ticks }) => ticks
  })
}

it("an owner of 20,000 objects and 100 players reads them all only for a record each second, its snapshot and a digest", () => {
  let passes = 0
  const game = worldOf(() => passes++)
  const scenario = Effect.gen(function*() {
    const { gateway, runner } = yield* fleet()
    yield* settle(yield* Effect.replicateEffect(runner(game), 2))
    const gateways = yield* Effect.replicateEffect(gateway(game), 2)
    yield* Effect.forEach(
      Array(100).keys(),
      (at) =>
        Context.get(gateways[at % 2]!.services, GameClient).take(RoomId.make("world"), {
          token: randomToken(),
          profile: { name: `Ada ${at}`, color: "#3f9bdc" }
        }),
      { concurrency: "unbounded" }
    )
    // By then the state audit has had its turn, and its budget is used up for many seconds.
    yield* Effect.sleep(1_500)
    passes = 0
    yield* Effect.sleep(3_000)
    assert.isAtLeast(passes, 3)
    // Every object changes within a second, so a snapshot may follow each record. A digest has two hashes.
    assert.isAtMost(passes, 3 + 3 + 2)
  })
  VirtualTime.runSync(Logger.withMinimumLogLevel(Effect.scoped(scenario), LogLevel.Fatal))
})
