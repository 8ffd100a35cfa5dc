/** Carries out a plan for a simulated cluster, and draws the random plans. `ShardedSimulation` is its public part. */
import { Context, Deferred, Effect, Fiber } from "effect"
import { RoomId } from "../../../protocol/Ids.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"
import { Chance } from "../time/Chance.ts"
import * as VirtualTime from "../time/VirtualTime.ts"
import * as Deploys from "./Deploys.ts"
import * as Faults from "./Faults.ts"
import * as Partition from "./Partition.ts"
import { type Setup, versionsMax, type World, worldOf } from "./World.ts"

// -------------------------------------------------------------------- liveness

// The liveness oracles of a runner cluster. Each returns its finding, or null.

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
const settles = (world: World, withinMs: number): Effect.Effect<string | null> =>
  within(
    world,
    "settles",
    withinMs,
    Effect.map(unready(world, []), (found) => [...found, ...world.deliveries.overdue()])
  )

/** Divides a settled cluster until it has settled again, and then heals it. */
const servesThrough = Effect.fnUntraced(function*(world: World, partition: Partition.Partition, withinMs: number) {
  const { log, registries, time } = world
  const heal = Faults.divide(world, partition)
  const beganMs = time.elapsedMs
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

// -------------------------------------------------------------------- runs

export interface Outcome {
  readonly seed: number
  readonly runners: number
  /** The first violation, or null. */
  readonly finding: string | null
  readonly simulatedMs: number
  /** Counts of faults by kind, and of rooms that resumed from a standby (`hot`) or from the journal (`cold`). */
  readonly counts: Readonly<Record<string, number>>
}

const usualRooms = ["main", "north", "south"].map((name) => RoomId.make(name))
const usualSettlesWithinMs = 60_000

const randomSetup = (chance: Chance): Setup => ({
  size: chance.pick([2, 2, 3, 3, 3, 4]),
  ordering: chance.happens(0.15) ? "committed" : "tick",
  journalSync: chance.happens(0.15) ? "ack" : 500,
  gatewayCount: chance.pick([1, 1, 2]),
  rooms: usualRooms,
  closesRooms: true
})

export interface Plan {
  readonly setup: (chance: Chance) => Setup
  /** Starts the machines and injects the faults, counting them by kind. Completes when the last fault has ended. */
  readonly disturb: (world: World, count: (kind: string) => void) => Effect.Effect<unknown>
  /** The partition that is held once the cluster has recovered from the faults. */
  readonly partition: (world: World, count: (kind: string) => void) => Partition.Partition | undefined
  readonly durationMs: number
  readonly settlesWithinMs: number
  readonly deploysWithinMs?: number
}

export const simulate = (seed: number, plan: Plan, trace: ((line: string) => void) | undefined): Outcome => {
  const { durationMs, settlesWithinMs } = plan
  const limitMs = durationMs + 3 * settlesWithinMs + 140_000 + (plan.deploysWithinMs ?? 0)
  const body = Effect.gen(function*() {
    const chance = new Chance(BigInt(seed)).stream("cluster")
    const broken = yield* Deferred.make<string | null>()
    const fail = (what: string) => Deferred.unsafeDone(broken, Effect.succeed(what))
    const world = yield* worldOf(plan.setup(chance), chance, fail, trace)
    const counts: Record<string, number> = {}
    const life = Effect.gen(function*() {
      const count = (kind: string) => counts[kind] = (counts[kind] ?? 0) + 1
      yield* plan.disturb(world, count)
      const unsettled = (yield* settles(world, settlesWithinMs)) ?? (yield* Deploys.keepsTime(world))
      const partition = unsettled === null ? plan.partition(world, count) : undefined
      return partition === undefined ? unsettled : yield* servesThrough(world, partition, settlesWithinMs)
    })
    const finding = yield* Effect.raceFirst(
      broken,
      Effect.catchTag(
        Effect.timeout(life, limitMs),
        "TimeoutException",
        () => Effect.succeed("settles: a runner did not shut down")
      )
    )
    const { deliveries, lives, pools, runners, setup, time } = world
    const resumed = (how: "hot" | "cold"): number => pools.reduce((sum, { owners }) => sum + owners.counts[how], 0)
    return {
      seed,
      runners: runners.length,
      finding,
      simulatedMs: Math.round(time.elapsedMs),
      counts: {
        ...counts,
        hot: resumed("hot"),
        cold: resumed("cold"),
        ...(setup.hasEffects === true && { effects: deliveries.count }),
        ...(setup.versions !== undefined && lives.counts)
      }
    } as const
  })
  return VirtualTime.runSync(body, { seed, timeLimit: limitMs + 60_000 })
}

const randomFaults = (durationMs: number): Plan["disturb"] =>
  Effect.fnUntraced(function*(world, count) {
    const { chance, gateways, runners, time } = world
    for (const machine of [...runners, ...gateways]) machine.start()
    const faults: Array<Fiber.Fiber<unknown>> = []
    const pauseMsMax = chance.pick([3_000, 6_000, 12_000])
    while (time.elapsedMs < durationMs) {
      yield* Effect.sleep(1 + chance.below(chance.happens(0.25) ? 300 : pauseMsMax))
      const kind = chance.weighted(Faults.weights)
      count(kind)
      faults.push(yield* Effect.fork(Faults.inflict(world, kind)))
    }
    yield* Effect.forEach(faults, Fiber.join)
  })

/** A run with random faults. With `hasEffects`, the game emits effects to a simulated backend. */
export const run = (seed: number, durationMs: number, trace?: (line: string) => void, hasEffects = false): Outcome => {
  const disturb = randomFaults(durationMs)
  const partition: Plan["partition"] = ({ chance, sizes }, count) => {
    const [shape, chosen] = Partition.random(chance, sizes)
    count(`lasting ${shape}`)
    return chosen
  }
  const setup = (chance: Chance): Setup => ({ ...randomSetup(chance), hasEffects })
  const plan = { setup, disturb, partition, durationMs, settlesWithinMs: usualSettlesWithinMs }
  return simulate(seed, plan, trace)
}

/**
 * Like `run`, but two new versions of the game are deployed during the faults. In most runs the game has deadlines, and
 * some of its rooms sleep.
 */
export const runWithDeploys = (seed: number, durationMs: number, trace?: (line: string) => void): Outcome => {
  const disturb: Plan["disturb"] = Effect.fnUntraced(function*(world, count) {
    const deploys = Effect.forEach(
      Array.from({ length: versionsMax - 1 }, (_, at) => at + 2),
      (version) => Effect.delay(Deploys.deploy(world, version), 3_000 + world.chance.below(durationMs / 2))
    )
    yield* Effect.all([randomFaults(durationMs)(world, count), deploys], { concurrency: 2 })
  })
  const setup = (chance: Chance): Setup => {
    const usual = { ...randomSetup(chance), closesRooms: false }
    return { ...usual, versions: usual.ordering === "tick" && chance.happens(0.8) ? "sleeping" : "awake" }
  }
  const times = { durationMs, settlesWithinMs: usualSettlesWithinMs, deploysWithinMs: 400_000 }
  return simulate(seed, { setup, disturb, partition: () => undefined, ...times }, trace)
}
