/**
 * `npm run bench -- waking`: the cost of waking a fiber with Effect's queues and schedules, and with lighter
 * alternatives.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Mailbox, Queue, Schedule, type Scope } from "effect"
import { setImmediate } from "node:timers/promises"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as VirtualTime from "../src/tools/simulation/time/VirtualTime.ts"

const options = {
  rounds: OptionChecks.count("rounds", 1, 100, 9, "how many times to measure each method"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

const wakes = 20_000
/** The number of messages waiting at each wake-up. */
const burst = 4
const capacity = 65_536

interface Waiting {
  readonly offer: (message: number) => unknown
  readonly take: Effect.Effect<unknown>
}

const queues: Readonly<Record<string, Effect.Effect<Waiting, never, Scope.Scope>>> = {
  // The minimal implementation.
  "a list and a latch": Effect.sync(() => {
    const latch = Effect.unsafeMakeLatch(false)
    let all: Array<number> = []
    return {
      offer: (message) => all.length < capacity && all.push(message) === 1 && latch.unsafeOpen(),
      take: Effect.map(latch.await, () => {
        const taken = all
        all = []
        latch.unsafeClose()
        return taken
      })
    }
  }),
  "Effect's Mailbox": Effect.map(Mailbox.make<number>({ capacity, strategy: "dropping" }), (mailbox) => ({
    offer: (message) => mailbox.unsafeOffer(message),
    take: mailbox.takeAll
  })),
  "Effect's Queue": Effect.map(Queue.dropping<number>(capacity), (queue) => ({
    offer: (message) => queue.unsafeOffer(message),
    take: Queue.takeBetween(queue, 1, capacity)
  }))
}

const pauses: Readonly<Record<string, (turn: Effect.Effect<void>) => Effect.Effect<unknown>>> = {
  "sleep, for ever": (turn) => Effect.forever(Effect.zipRight(Effect.sleep(1), turn)),
  "Effect's Schedule": (turn) => Effect.schedule(turn, Schedule.spaced(1))
}

/** The CPU time used since then, in microseconds. */
const usedSince = (before: NodeJS.CpuUsage): number => {
  const { system, user } = process.cpuUsage(before)
  return system + user
}

const ofQueue = (make: Effect.Effect<Waiting, never, Scope.Scope>) =>
  Effect.scoped(Effect.gen(function*() {
    const { offer, take } = yield* make
    yield* Effect.forkScoped(Effect.forever(take))
    const before = process.cpuUsage()
    yield* Effect.promise(async () => {
      for (let wake = 0; wake < wakes; wake++) {
        for (let message = 0; message < burst; message++) offer(message)
        await setImmediate()
      }
    })
    return usedSince(before) / wakes
  }))

const ofPause = (pause: (turn: Effect.Effect<void>) => Effect.Effect<unknown>) =>
  Effect.sync(() => {
    const before = process.cpuUsage()
    VirtualTime.runSync(Effect.raceFirst(pause(Effect.void), Effect.sleep(wakes)))
    return usedSince(before) / wakes
  })

const measured = (rounds: number) =>
  Effect.gen(function*() {
    const costs = new Map<string, Array<number>>()
    const all = [
      ...Object.entries(queues).map(([name, make]) => [name, ofQueue(make)] as const),
      ...Object.entries(pauses).map(([name, pause]) => [name, ofPause(pause)] as const)
    ]
    for (let round = 0; round < rounds; round++) {
      for (const [name, cost] of all) costs.set(name, [...costs.get(name) ?? [], yield* cost])
    }
    return Array.from(costs, ([name, values]) => ({ name, us: Figures.distribution(values) }))
  })

export const command = Command.make(
  "waking",
  options,
  ({ json, rounds }) =>
    Effect.flatMap(measured(rounds), (rows) =>
      Console.log(
        json
          ? JSON.stringify(rows, null, 2)
          : Figures.table([
            Figures.titles("µs of CPU time per wake-up"),
            ...rows.map(({ name, us }) => Figures.row(name, us))
          ])
      ))
).pipe(Command.withDescription("Measures the cost of waking a fiber with Effect's queues and schedules."))
