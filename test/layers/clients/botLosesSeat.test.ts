import { Effect, Logger, LogLevel, Stream } from "effect"
import { assert, it } from "vitest"
import { Pong } from "../../../src/games/index.ts"
import * as BotsPlaying from "../../../src/layers/clients/BotsPlaying.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import { CurrentGame } from "../../../src/services/CurrentGame.ts"
import { GameClient, SeatError } from "../../../src/services/GameClient.ts"

it("a bot that loses its seat fails with the SeatError and logs no unhandled error", async () => {
  const lost = new SeatError({ reason: "started", detail: "The match has started." })
  const seat = { seats: Stream.merge(Stream.never, Stream.fail(lost)), leave: Effect.void }
  const client = { take: () => Effect.succeed(seat), follow: () => Effect.void } as unknown as GameClient["Type"]
  const logged: Array<unknown> = []
  const error = await BotsPlaying.play({ room: mainRoom, profile: { name: "Ada", color: "#3f9bdc" } }).pipe(
    Effect.flip,
    Effect.provideService(GameClient, client),
    Effect.provideService(CurrentGame, Pong),
    Logger.withMinimumLogLevel(LogLevel.All),
    Effect.provide(Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => logged.push(message)))),
    Effect.runPromise
  )
  assert.strictEqual(error, lost)
  assert.isEmpty(logged)
})
