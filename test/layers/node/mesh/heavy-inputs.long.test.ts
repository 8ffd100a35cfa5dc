import { Context, Effect, Fiber } from "effect"
import { assert } from "vitest"
import { InputNumber, RoomId, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, makeCluster, stateOf, statusOf } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

inTime("large inputs in many rooms at once are all applied, and do not disturb the host", () =>
  Effect.gen(function*() {
    const cluster = yield* makeCluster({ game: tallyOf({ seatsMax: 16 }) })
    yield* cluster.startAll([1, 2])
    const [follower, host] = [cluster.node(1), cluster.node(2)]
    const client = Context.get(host.context, GameClient)
    const rooms = Array.from({ length: 28 }, (_, n) => RoomId.make(`room-${n}`))
    const taking = yield* cluster.inside(
      host,
      Effect.forEach(
        rooms.flatMap((room) => Array.from({ length: 16 }, () => room)),
        (room, n) =>
          client.take(room, {
            token: `${n}`.padStart(32, "0") as SeatToken,
            profile: { name: `player ${n}`, color: "#abcdef" }
          }),
        { concurrency: "unbounded" }
      )
    )
    yield* advance(300)
    const seats = yield* Fiber.join(taking)
    const { epoch } = yield* statusOf(host)

    // Together they are larger than a message between nodes may be.
    const inputOf = (n: number) => ({ add: 1, pad: `${n}`.padEnd(5_300, "語") })
    yield* cluster.inside(host, Effect.forEach(seats, (held, n) => held.input([[InputNumber.make(1), inputOf(n)]])))
    yield* advance(600)

    for (const room of rooms) {
      const { seats } = yield* stateOf(follower, room)
      assert.deepStrictEqual(seats.map(({ lastInput }) => Number(lastInput)), Array(16).fill(1), room)
    }
    assert.strictEqual((yield* statusOf(follower)).epoch, epoch)
    yield* settledOn(cluster, 2)
    yield* unbroken([follower, host])
  }))
