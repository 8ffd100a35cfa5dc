/** The liveness oracles of a runner cluster. Each returns its finding, or null. */
import { Context, Effect } from "effect"
import { NodeStatus } from "../../services/NodeStatus.ts"
import { divide } from "./Faults.ts"
import type { Partition } from "./Partition.ts"
import type { World } from "./World.ts"

/** Players must play again before they would lose their seats, which takes 10 s. */
const playsWithinMs = 7_000
/** The registry counts as settled when it has not changed for this long. */
const quietMs = 3_000

type Reasons = ReadonlyArray<string>

const unplayed = ({ played, setup: { rooms } }: World): Reasons =>
  played.flatMap((own) => rooms.filter((room) => !own.has(room)).map((room) => `no input is acknowledged in ${room}`))

const unready = Effect.fnUntraced(function*({ gateways, runners }: World, outside: ReadonlyArray<number>) {
  const inside = runners.filter((_, index) => !outside.includes(index))
  const found: Array<string> = []
  for (const { process: { name, services } } of [...inside, ...gateways]) {
    const { counters, sharding, waitsFor } = yield* Context.get(services!, NodeStatus).status
    const { isReady, runners: members } = sharding!
    if (!isReady) found.push(`${name} is not ready (${waitsFor})`)
    if (members.length !== inside.length) found.push(`${name} lists the runners ${members.map((one) => one.name)}`)
    if (counters.regressions > 0) found.push(`a clock went back at ${name} without a notice`)
  }
  return found
})

/** Waits until there is no reason left, and inputs are acknowledged in every room from now on. */
const within = Effect.fnUntraced(function*(world: World, promise: string, ms: number, more: Effect.Effect<Reasons>) {
  yield* Effect.sleep(1_000)
  for (const own of world.played) own.clear()
  const left = yield* Effect.repeat(Effect.delay(Effect.map(more, (found) => [...unplayed(world), ...found]), 1_000), {
    until: (found) => found.length === 0,
    times: Math.ceil(ms / 1_000)
  })
  return left.length === 0 ? null : `${promise}: ${left.join("; ")}`
})

/** Every runner is in the registry, every process is ready, every room is played, and effects are handled. */
export const settles = (world: World, withinMs: number): Effect.Effect<string | null> =>
  within(
    world,
    "settles",
    withinMs,
    Effect.map(unready(world, []), (found) => [...found, ...world.deliveries.overdue()])
  )

/** Divides a settled cluster until it has settled again, and then heals it. */
export const servesThrough = Effect.fnUntraced(function*(world: World, partition: Partition, withinMs: number) {
  const { log, registries, time } = world
  const [heal, beganMs] = [divide(world, partition), time.elapsedMs]
  log(`lasting partition ${JSON.stringify(partition)}`)
  const changing = Effect.sync((): Reasons =>
    time.elapsedMs - Math.max(beganMs, registries.changedAtMs) < quietMs ? ["the registry keeps changing"] : []
  )
  const plays = within(world, "plays through a cut", playsWithinMs - 2_000, Effect.succeed([]))
  const unsettled = Effect.zipWith(changing, unready(world, partition.outside ?? []), (a, b) => [...a, ...b])
  const finding = (yield* plays) ?? (yield* within(world, "registry settles", withinMs, unsettled)) ?? (yield* plays)
  log("the partition heals")
  heal()
  return finding ?? (yield* settles(world, withinMs))
})
