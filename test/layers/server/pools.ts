/** Runners and gateways of several versions on one virtual database, with their log lines and delivered effects. */
import { Effect, Logger, type Scope } from "effect"
import type { AnyGame } from "../../../src/games/Game.ts"
import type * as RunnerEngine from "../../../src/layers/server/RunnerEngine.ts"
import { EffectHandler, type EffectHandlerService } from "../../../src/services/host/EffectHandler.ts"
import { VirtualDatabase } from "../../../src/tools/simulation/sharded/VirtualDatabase.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { fleet, until } from "./fleet.ts"

const make = Effect.fnUntraced(function*(lines: Array<string>) {
  const database = new VirtualDatabase(yield* VirtualTime.clock, () => 1)
  const machines = yield* fleet((peerId) => database.layer(peerId))
  const effects: Array<{ room: string; key: string; effect: unknown }> = []
  const handler: EffectHandlerService = {
    onEffect: (effect, { key, room }) => Effect.sync(() => void effects.push({ room, key, effect }))
  }
  const pool = Effect.fnUntraced(function*(game: AnyGame, size = 1, options?: RunnerEngine.Options) {
    const runners = yield* Effect.replicateEffect(
      Effect.provideService(machines.runner(game, undefined, options), EffectHandler, game.Effect ? handler : null),
      size
    )
    const gateway = yield* machines.gateway(game)
    yield* until(
      Effect.forEach([...runners, gateway], ({ status }) => status),
      (all) => all.every(({ sharding }) => sharding!.isReady)
    )
    const both = (how: "end" | "kill") =>
      Effect.all([...runners.map((one) => one[how]), gateway[how]], { concurrency: "unbounded" })
    const rooms = Effect.map(
      Effect.forEach(runners, ({ status }) => status),
      (all) => all.flatMap((one) => one.rooms.map(({ room }) => room as string)).sort()
    )
    return { runners, gateway, run: gateway.run, rooms, end: both("end"), kill: both("kill") }
  })
  return { pool, machines, database, effects, lines }
})

export const withPools =
  (body: (given: Effect.Effect.Success<ReturnType<typeof make>>) => Effect.Effect<unknown, unknown, Scope.Scope>) =>
  () => {
    const lines: Array<string> = []
    const logger = Logger.map(Logger.logfmtLogger, (line) => void lines.push(line))
    VirtualTime.runSync(
      Effect.provide(Effect.scoped(Effect.flatMap(make(lines), body)), Logger.replace(Logger.defaultLogger, logger)),
      { timeLimit: 400 * 24 * 60 * 60 * 1_000 }
    )
  }
