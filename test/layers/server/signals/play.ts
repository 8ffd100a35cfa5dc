/** Faults that a cluster must show within 5 s of virtual time, as it must show their end. */
import { Context, Data, Effect, Layer, Logger, LogLevel, Stream } from "effect"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { ClusterStorage, ClusterStorageError } from "../../../../src/services/cluster/ClusterStorage.ts"
import type { NodeStatus } from "../../../../src/services/node/NodeStatus.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { bot, fleet, game, inMemory, settle, until } from "../fleet.ts"
import { lettersOf, playing, stay } from "../letters.ts"

class Finding extends Data.TaggedError("Finding")<{ readonly text: string }> {}

export const logTo = (lines: Array<string>) =>
  Effect.provide(Layer.merge(
    Logger.replace(Logger.defaultLogger, Logger.map(Logger.logfmtLogger, (line) => void lines.push(line))),
    Logger.minimumLogLevel(LogLevel.Info)
  ))

type Signals = Readonly<Record<string, Effect.Effect<boolean>>>

/** Fails unless every signal has the expected value from 5 s until 8 s from now. */
const expect = Effect.fnUntraced(function*(promise: string, signals: Signals, expected: boolean) {
  yield* Effect.sleep("5 seconds")
  for (let look = 0; look < 6; look++) {
    for (const [name, signal] of Object.entries(signals)) {
      if ((yield* signal) !== expected) return yield* new Finding({ text: `${promise}: ${name}` })
    }
    yield* Effect.sleep("500 millis")
  }
})
const shown = (signals: Signals) => expect("shown", signals, true)
const clear = (signals: Signals) => expect("clear", signals, false)

const isNotReady = ({ status }: NodeStatus["Type"]) => Effect.map(status, ({ sharding }) => !sharding!.isReady)

/** Whether the log has one problem without its all-clear. */
const isOpenIn = (lines: ReadonlyArray<string>, problem: RegExp, allClear: RegExp) =>
  Effect.sync(() => {
    const count = (pattern: RegExp) => lines.filter((line) => pattern.test(line)).length
    return count(problem) === count(allClear) + 1
  })

type Fault = Effect.Effect<never, ClusterStorageError>

/** Runners on a database that can be made to fail, and a gateway. */
const onDatabase = Effect.fnUntraced(
  function*(count: number, rules: AnyGame = game, probe?: Effect.Effect<void>, journalSync?: number) {
    const faults: Partial<Record<"commit" | "read" | "rows" | "write", Fault | undefined>> = {}
    const breakable = Layer.effect(
      ClusterStorage,
      Effect.map(ClusterStorage, (storage): typeof storage => ({
        ...storage,
        outageMs: 60_000,
        probe: probe ?? null,
        registry: Effect.suspend(() => faults.read ?? storage.registry),
        journal: (group, room) => faults.read ?? storage.journal(group, room),
        commit: (command) => faults.write ?? faults.commit ?? storage.commit(command),
        append: (group, rows) => faults.write ?? faults.rows ?? storage.append(group, rows)
      }))
    )
    const database = inMemory()
    const machines = yield* fleet((peerId) => Layer.provide(breakable, database(peerId)))
    const [runners, gateway] = [
      yield* Effect.replicateEffect(
        machines.runner(rules, undefined, journalSync === undefined ? {} : { journalSync }),
        count
      ),
      yield* machines.gateway(rules)
    ]
    yield* settle(runners)
    return { faults, gateway, runner: runners[0]! }
  }
)

const unwritable = (fault: Fault) =>
  Effect.fnUntraced(function*(lines: ReadonlyArray<string>) {
    const { faults, gateway, runner } = yield* onDatabase(1)
    const signals = {
      "the log": isOpenIn(lines, /storage problem.* access=write/, /storage recovered.* access=write/),
      "the runner's readiness": isNotReady(runner),
      "the gateway's readiness": isNotReady(gateway)
    }
    faults.write = fault
    yield* shown(signals)
    faults.write = undefined
    yield* clear(signals)
  })

export const scenarios = {
  "failing writes of an idle runner": unwritable(
    Effect.fail(new ClusterStorageError({ reason: "away", detail: "read-only" }))
  ),
  "hanging writes of an idle runner": unwritable(Effect.never),

  "a room that cannot open": Effect.fnUntraced(function*() {
    const { faults, gateway } = yield* onDatabase(2)
    const view = Effect.orDie(Effect.flatten(Stream.runHead(Context.get(gateway.services, GameClient).cluster)))
    const isUnavailable = (room: string) =>
      Effect.map(view, ({ unavailableRooms = [] }) => unavailableRooms.some((one) => one === room))
    const [running, waiting] = [{ "a running room": isUnavailable("old") }, { "a new room": isUnavailable("new") }]
    yield* Effect.forkScoped(gateway.run(bot("old")))
    yield* clear(running)
    faults.read = faults.write = Effect.never
    yield* clear(running)
    yield* Effect.forkScoped(gateway.run(bot("new")))
    yield* shown(waiting)
    faults.read = faults.write = undefined
    yield* clear(waiting)
  }),

  "an outage before a runner has claimed its allowance": Effect.fnUntraced(function*() {
    const { faults, gateway, runner } = yield* onDatabase(1)
    const paused = { "the end of its lease": Effect.map(runner.status, ({ role }) => role !== "host") }
    faults.commit = Effect.never
    yield* Effect.forkScoped(gateway.run(bot("first")))
    yield* until(runner.status, ({ players }) => players.length === 1)
    // The registry still lists it as unused, so another runner could replace it without waiting.
    faults.read = Effect.never
    yield* shown(paused)
    faults.read = faults.commit = undefined
    yield* clear(paused)
  }),

  "a working storage that rejects a room's rows": Effect.fnUntraced(function*() {
    const letters = lettersOf(1, { migrations: undefined })
    // By default, every move waits for its write anyway.
    const { faults, gateway, runner } = yield* onDatabase(1, letters, Effect.void, 100)
    const { held } = yield* gateway.run(stay("table", "Ada", 1))
    faults.rows = Effect.fail(new ClusterStorageError({ reason: "away", detail: "out of range" }))
    yield* Effect.sleep(1_500)
    const move = yield* Effect.fork(held.action!(playing({ points: 1 })))
    const signals = {
      "a waiting move": Effect.sync(() => move.unsafePoll()?._tag !== "Success"),
      "the runner's readiness": isNotReady(runner)
    }
    yield* shown(signals)
    faults.rows = undefined
    yield* clear(signals)
  }),

  "the loss of a runner's lease": Effect.fnUntraced(function*() {
    const { faults, gateway } = yield* onDatabase(1)
    const view = Effect.orDie(Effect.flatten(Stream.runHead(Context.get(gateway.services, GameClient).cluster)))
    const players = { "the players' view": Effect.map(view, ({ servers }) => servers === "unavailable") }
    // The runner has held no room, so it has no allowance for the outage.
    faults.read = faults.write = Effect.never
    yield* Effect.sleep(2_000)
    yield* shown(players)
    faults.read = faults.write = undefined
    yield* clear(players)
  })
}

export type Scenario = keyof typeof scenarios

export const play: Play<Scenario> = (name) => {
  const lines: Array<string> = []
  return VirtualTime.runSync(
    Effect.scoped(Effect.as(scenarios[name](lines), null)).pipe(
      Effect.catchAll((error) => error instanceof Finding ? Effect.succeed(error.text) : Effect.die(error)),
      logTo(lines)
    )
  )
}
