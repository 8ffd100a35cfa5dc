import { Effect, Logger, LogLevel, Stream, TestClock, TestContext } from "effect"
import { assert, it } from "vitest"
import { game, Pong, Schema } from "../../../src/entries/games.ts"
import * as BotsPlaying from "../../../src/layers/clients/BotsPlaying.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import { GameClient, SeatError } from "../../../src/services/clients/GameClient.ts"
import { CurrentGame } from "../../../src/services/host/CurrentGame.ts"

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

it("a bot resends an unacknowledged input after its match has stopped", async () => {
  const sent: Array<unknown> = []
  let show = (_shown: unknown) => {}
  const input = (inputs: unknown) => Effect.sync(() => void sent.push(inputs))
  const seat = { seats: Stream.never, leave: Effect.void, within: () => 1, input }
  const client = {
    take: () => Effect.succeed(seat),
    follow: (_room: string, listener: typeof show) => Effect.sync(() => show = listener)
  } as unknown as GameClient["Type"]
  const paddles = game({
    State: Schema.Struct({}),
    Input: Schema.Struct({ move: Schema.Int }),
    setup: () => ({}),
    step: () => {},
    bot: () => ({ input: { move: 1 } })
  })
  const lineage = [{ reign: { epoch: 1, host: "a" }, seq: 0, clock: 0 }]
  await Effect.gen(function*() {
    yield* Effect.fork(BotsPlaying.play({ room: mainRoom, profile: { name: "Ada", color: "#3f9bdc" } }))
    for (const [seq, stage] of ["playing", "paused"].entries()) {
      yield* TestClock.adjust(1_000)
      show({ epoch: 1, view: { seq, clock: seq, lineage, game: {}, acks: { 1: [0, 0] }, match: { stage } } })
    }
    yield* TestClock.adjust(1_000)
  }).pipe(
    Effect.provideService(GameClient, client),
    Effect.provideService(CurrentGame, paddles),
    Effect.provide(TestContext.TestContext),
    Effect.runPromise
  )
  assert.deepStrictEqual(sent, [[[1, { move: 1 }]], [[1, { move: 1 }]]])
})
