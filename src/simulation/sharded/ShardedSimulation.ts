/**
 * Simulates a cluster of runners and gateways in virtual time, including the engine's `Sharding`, under crashes,
 * pauses, partitions and slow storage. The seed selects the cluster's size, its storage and its faults. After the
 * faults end, every room must be playable again.
 */
import { Context, Deferred, Effect, Fiber, FiberRef, Layer, Random, Schedule } from "effect"
import * as BotsPlaying from "../../layers/clients/BotsPlaying.ts"
import * as ClusterStorageRaft from "../../layers/cluster/ClusterStorageRaft.ts"
import { KnownRegistry } from "../../layers/cluster/KnownRegistry.ts"
import { groupOf } from "../../layers/cluster/Ring.ts"
import * as RaftStorageMemory from "../../layers/raft/RaftStorageMemory.ts"
import * as VirtualCluster from "../../layers/virtual/VirtualCluster.ts"
import * as VirtualLan from "../../layers/virtual/VirtualLan.ts"
import { peerIdOf } from "../../layers/virtual/VirtualNode.ts"
import { RoomId } from "../../protocol/Ids.ts"
import { GameClient } from "../../services/GameClient.ts"
import { NodeStatus } from "../../services/NodeStatus.ts"
import { RoomPlacement } from "../../services/RoomPlacement.ts"
import { Chance } from "../time/Chance.ts"
import { MachineClock } from "../time/VirtualClock.ts"
import { VirtualProcess, type VirtualScheduler } from "../time/VirtualScheduler.ts"
import * as VirtualTime from "../time/VirtualTime.ts"
import * as Faults from "./Faults.ts"
import { Machine, type Program } from "./Machine.ts"
import { Owners } from "./Owners.ts"
import { inject, type Script } from "./Script.ts"
import { sumsOf } from "./Sums.ts"
import { VirtualDatabase } from "./VirtualDatabase.ts"

export interface Outcome {
  readonly seed: number
  readonly storage: "raft" | "database"
  readonly runners: number
  /** The first violation, or null. */
  readonly finding: string | null
  readonly simulatedMs: number
  /** Counts of faults by kind, and of rooms that resumed from a standby (`hot`) or from the journal (`cold`). */
  readonly counts: Readonly<Record<string, number>>
}

const usualRooms = ["main", "north", "south"].map((name) => RoomId.make(name))
const usualSettlesWithinMs = 60_000
/** Heartbeats dominate the cost of a run, so they are sent less often than usual. */
const settings = { beatEveryMs: 150, suspectAfterMs: 450, stallMs: 600, repeatMs: 400 }

/** Plays a bot in each room. Occasionally a room is closed. */
const play = ({ closesRooms, rooms }: Setup, owners: Owners, played: Set<RoomId>) =>
  Effect.forEach(
    rooms,
    Effect.fnUntraced(function*(room) {
      yield* (yield* GameClient).follow(
        room,
        ({ epoch, view }) => view.ended || owners.seen(room, epoch, view.seq, view.game)
      )
      const record = ({ _tag }: BotsPlaying.BotRecord) => _tag === "acknowledged" && played.add(room)
      const bot = BotsPlaying.play({ room, profile: { name: "Ada", color: "#3f9bdc" }, record })
      yield* Effect.forkScoped(Effect.retry(bot, Schedule.spaced(500)))
      if (!closesRooms) return
      yield* Effect.forkScoped(
        Effect.delay(Effect.ignore((yield* RoomPlacement).close(room)), yield* Random.nextIntBetween(0, 600_000))
      )
    })
  )

interface Setup {
  readonly isRaft: boolean
  readonly size: number
  readonly ordering: "tick" | "committed"
  readonly journalSync: "ack" | number
  readonly gatewayCount: number
  readonly rooms: ReadonlyArray<RoomId>
  readonly closesRooms: boolean
}

const randomSetup = (chance: Chance): Setup => {
  const isRaft = chance.happens(0.4)
  return {
    isRaft,
    size: chance.pick(isRaft ? [3, 3, 3, 4] : [2, 2, 3, 3, 3, 4]),
    ordering: chance.happens(0.15) ? "committed" : "tick",
    journalSync: chance.happens(0.15) ? "ack" : 500,
    gatewayCount: chance.pick([1, 1, 2]),
    rooms: usualRooms,
    closesRooms: true
  }
}

const worldOf = Effect.fnUntraced(
  function*(setup: Setup, chance: Chance, fail: (what: string) => void, trace: ((line: string) => void) | undefined) {
    const time = yield* VirtualTime.clock
    const scheduler = (yield* FiberRef.get(FiberRef.currentScheduler)) as VirtualScheduler
    const lan = yield* VirtualLan.make({
      backsOff: true,
      chance: () => chance.float(),
      timer: (nanos, fire) => time.at(time.elapsedNanos + nanos, fire)
    })
    const log = (what: string) => trace?.(`${time.elapsedMs.toFixed(0).padStart(7)} ${what}`)
    const { isRaft, journalSync, ordering, size } = setup
    const voters = isRaft ? [0, 1, 2].map(peerIdOf) : []
    const game = sumsOf(ordering)
    const owners = new Owners(groupOf(game), journalSync === "ack" || game.ordering === "committed", fail)
    const storage = { slowMs: 0 }
    const latencyMs = () => 1 + storage.slowMs * chance.float()
    const database = new VirtualDatabase(time, latencyMs)
    const identityOf = ({ options: { name }, peerId, starts }: Machine) => ({
      game,
      settings,
      name,
      peerId,
      incarnation: starts
    })

    const storageOf = ({ disk, peerId }: Machine): VirtualCluster.Storage =>
      !isRaft ? database.layer(peerId) : !voters.includes(peerId) ?
        ClusterStorageRaft.clientLayer(voters)
        : Layer.provide(
          ClusterStorageRaft.voterLayer(voters, { tickMs: 60, resendTicks: 16, snapshotEvery: 64 }),
          RaftStorageMemory.layerOf(disk)
        )
    let version = 0
    const runner: Program = (machine) =>
      Layer.build(VirtualCluster.runnerLayer(lan, storageOf(machine), {
        ...identityOf(machine),
        journalSync,
        released: (state, ageMs) => owners.released(state, ageMs, time.elapsedMs)
      })).pipe(Effect.tap((services) =>
        Context.get(services, KnownRegistry).watch((registry) => {
          owners.learned(registry)
          if (registry.version <= version) return
          version = registry.version
          log(
            `version ${version}: ${
              registry.members.map(({ challenged, name, number }) => `${name}#${number}${challenged ? "?" : ""}`)
            }`
          )
        })
      ))
    /** For each gateway, the rooms in which an input was acknowledged. */
    const played = Array.from({ length: setup.gatewayCount }, () => new Set<RoomId>())
    const gateway = (own: Set<RoomId>): Program => (machine) =>
      Effect.tap(
        Layer.build(VirtualCluster.gatewayLayer(lan, identityOf(machine))),
        (services) => Effect.provide(play(setup, owners, own), services)
      )

    let ranks = 0
    const broke = ({ name }: { readonly name: string }, what: string) => fail(`nothing dies: ${name}: ${what}`)
    const machineOf = (kind: string, program: Program) => {
      const slot = ranks++
      const said = ({ name }: { readonly name: string }, words: string) =>
        words.includes("disputes") ? fail(`exactly once: ${words}`) : log(`${name}: ${words}`)
      const observer = { noticed: () => {}, played: () => {}, died: broke, broke, said }
      const clock = new MachineClock(time, chance.between(-20_000, 20_000))
      const disk = new RaftStorageMemory.Disk({
        sync: Effect.suspend(() => Effect.sleep(latencyMs()))
      })
      const options = {
        slot,
        peerId: peerIdOf(slot),
        name: `${kind}${slot}`,
        lan,
        clock,
        chance,
        observer,
        verbose: false
      }
      return new Machine(options, disk, program, () => new VirtualProcess(scheduler))
    }
    const runners = Array.from({ length: size }, () => machineOf("runner", runner))
    const gateways = played.map((own) => machineOf("gateway", gateway(own)))
    const newId = () => peerIdOf(ranks++)
    const nextId = (machine: Machine) =>
      voters.includes(machine.peerId) || (runners.includes(machine) && chance.happens(0.7))
        ? machine.peerId
        : newId()
    return { lan, chance, runners, gateways, database, storage, newId, nextId, log, setup, owners, played, time }
  }
)

type World = Effect.Effect.Success<ReturnType<typeof worldOf>>

/** Lists the reasons why the cluster has not settled. */
const unsettled = Effect.fnUntraced(
  function*({ gateways, played, runners, setup: { rooms } }: World) {
    const found = played.flatMap((own) =>
      rooms.filter((room) => !own.has(room)).map((room) => `no input is acknowledged in ${room}`)
    )
    for (const { process: { name, services } } of [...runners, ...gateways]) {
      const { counters, sharding, waitsFor } = yield* Context.get(services!, NodeStatus).status
      if (!sharding!.isReady || sharding!.runners.length !== runners.length) {
        found.push(
          `${name} is not ready (${waitsFor})`
        )
      }
      if (counters.regressions > 0) found.push(`a clock went back at ${name} without a notice`)
    }
    return found
  }
)

interface Plan {
  readonly setup: (chance: Chance) => Setup
  /** Starts the machines and injects the faults, counting them by kind. Completes when the last fault has ended. */
  readonly disturb: (world: World, count: (kind: string) => void) => Effect.Effect<unknown>
  readonly durationMs: number
  readonly settlesWithinMs: number
}

const simulate = (seed: number, plan: Plan, trace: ((line: string) => void) | undefined): Outcome => {
  const { durationMs, settlesWithinMs } = plan
  const body = Effect.gen(function*() {
    const chance = new Chance(BigInt(seed)).stream("cluster")
    const broken = yield* Deferred.make<string | null>()
    const fail = (what: string) => Deferred.unsafeDone(broken, Effect.succeed(what))
    const world = yield* worldOf(plan.setup(chance), chance, fail, trace)
    const counts: Record<string, number> = {}
    const life = Effect.gen(function*() {
      yield* plan.disturb(world, (kind) => counts[kind] = (counts[kind] ?? 0) + 1)
      yield* Effect.sleep(1_000)
      for (const own of world.played) own.clear()
      const left = yield* Effect.repeat(Effect.delay(unsettled(world), 1_000), {
        until: (found) => found.length === 0,
        times: Math.ceil(settlesWithinMs / 1_000)
      })
      return left.length === 0 ? null : `settles: ${left.join("; ")}`
    })
    const finding = yield* Effect.raceFirst(
      broken,
      Effect.catchTag(
        Effect.timeout(life, durationMs + settlesWithinMs + 120_000),
        "TimeoutException",
        () => Effect.succeed("settles: a runner did not shut down")
      )
    )
    const { owners, runners, setup, time } = world
    return {
      seed,
      storage: setup.isRaft ? "raft" : "database",
      runners: runners.length,
      finding,
      simulatedMs: Math.round(time.elapsedMs),
      counts: { ...counts, ...owners.counts }
    } as const
  })
  return VirtualTime.runSync(body, { seed, timeLimit: durationMs + settlesWithinMs + 180_000 })
}

/**
 * Runs one simulation. Faults start during the first `durationMs`. `trace` receives a line for each event.
 *
 * @example
 * ```ts
 * const { finding } = ShardedSimulation.run(1, 60_000, console.log)
 * ```
 */
export const run = (seed: number, durationMs: number, trace?: (line: string) => void): Outcome => {
  const disturb: Plan["disturb"] = Effect.fnUntraced(function*(world, count) {
    const { chance, gateways, runners, setup, time } = world
    for (const machine of [...runners, ...gateways]) machine.start()
    const faults: Array<Fiber.Fiber<unknown>> = []
    const pauseMsMax = chance.pick([3_000, 6_000, 12_000])
    while (time.elapsedMs < durationMs) {
      yield* Effect.sleep(1 + chance.below(chance.happens(0.25) ? 300 : pauseMsMax))
      const kind = chance.weighted({ ...Faults.weights, ...(setup.isRaft && { "no-storage": 0 }) })
      count(kind)
      faults.push(yield* Effect.fork(Faults.inflict(world, kind)))
    }
    yield* Effect.forEach(faults, Fiber.join)
  })
  return simulate(seed, { setup: randomSetup, disturb, durationMs, settlesWithinMs: usualSettlesWithinMs }, trace)
}

/** Runs a hand-written scenario. The seed still decides the order of fibers, the clocks' drift and the rooms' names. */
export const runScript = (seed: number, script: Script, trace?: (line: string) => void): Outcome => {
  const { faults, journalSync, settlesWithinMs, startsMs } = script
  const rooms = Array.from({ length: script.rooms }, (_, index) => RoomId.make(`room-${seed}-${index}`))
  const fixed = { isRaft: false, ordering: "tick", gatewayCount: 1, closesRooms: false } as const
  const setup = (): Setup => ({ ...fixed, size: startsMs.length, journalSync, rooms })
  const disturb: Plan["disturb"] = (world, count) => {
    const starts = [...world.runners, ...world.gateways].map((machine, index) =>
      Effect.delay(Effect.sync(() => machine.start()), startsMs[index] ?? 0)
    )
    for (const { kind } of faults) count(kind)
    const injected = faults.map((fault) => Effect.delay(inject(world, fault), fault.atMs))
    return Effect.all([...starts, ...injected], { concurrency: "unbounded" })
  }
  const durationMs = Math.max(...startsMs, ...faults.map(({ atMs, forMs }) => atMs + forMs))
  return simulate(seed, { setup, disturb, durationMs, settlesWithinMs }, trace)
}
