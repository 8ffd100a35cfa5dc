/** The faults of a simulated runner cluster. Each fault ends by itself, and faults may overlap. */
import { Effect } from "effect"
import type { VirtualLan } from "../../../layers/node/virtual/VirtualLan.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Chance } from "../time/Chance.ts"
import type { Machine } from "./Machine.ts"
import * as Partition from "./Partition.ts"
import type { VirtualDatabase } from "./VirtualDatabase.ts"

export interface World {
  readonly chance: Chance
  readonly runners: ReadonlyArray<Machine>
  readonly lan: VirtualLan
  readonly gateways: ReadonlyArray<Machine>
  readonly sizes: Partition.Sizes
  readonly database: VirtualDatabase
  /** The directions that are cut, once for each fault that cuts them. */
  readonly cuts: Array<ReadonlyArray<PeerId>>
  /** The maximum latency of the database, in milliseconds. */
  readonly storage: { slowMs: number }
  /** The id with which a machine restarts: its old one, or a new one as if its address had changed. */
  readonly nextId: (machine: Machine) => PeerId
  readonly newId: () => PeerId
  readonly log: (what: string) => void
}

export const weights = {
  kill: 4,
  "kill-two": 1,
  stop: 4,
  leave: 2,
  split: 4,
  cut: 2,
  partial: 5,
  "slow-storage": 2,
  "no-storage": 2,
  jitter: 1,
  gateway: 1
}
export type Kind = keyof typeof weights

/** Short faults only raise suspicion. Long ones outlast leases and links. */
const lengthsMs = [50, 400, 1_000, 2_000, 2_000, 5_000, 5_000, 14_000]

/** Cuts these directions between machines, and these runners from the database. Returns a function that undoes it. */
export const isolate = (
  { cuts, database, lan: { network } }: World,
  directions: ReadonlyArray<ReadonlyArray<PeerId>>,
  fromDatabase: ReadonlyArray<PeerId>
): () => void => {
  for (const [from, to] of directions) network.cut(from!, to!)
  cuts.push(...directions)
  database.cuts.add(fromDatabase)
  return () => {
    for (const direction of directions) {
      const [from, to] = direction
      cuts.splice(cuts.indexOf(direction), 1)
      if (!cuts.some((other) => other[0] === from && other[1] === to)) network.heal(from!, to!)
    }
    database.cuts.delete(fromDatabase)
  }
}

/** Like `isolate`, for machines given by index. */
export const divide = (world: World, { directions, fromDatabase = [] }: Partition.Partition): () => void => {
  const idOf = (index: number) => [...world.runners, ...world.gateways][index]!.peerId
  return isolate(world, directions.map((direction) => direction.map(idOf)), fromDatabase.map(idOf))
}

/** Injects a fault of this kind, with a random target and duration. */
export const inflict = (world: World, kind: Kind): Effect.Effect<unknown> => {
  const { chance, gateways, lan: { setConditions }, log, nextId, runners, storage } = world
  const ms = Math.round(chance.pick(lengthsMs) * (0.5 + chance.float()))
  const all = chance.shuffled([...runners, ...gateways])
  const lasting = (whom: ReadonlyArray<Machine>, begin: () => unknown, end: () => unknown) =>
    Effect.suspend(() => {
      log(`${kind} ${whom.map(({ options }) => options.name)} for ${ms} ms`)
      begin()
      return Effect.delay(Effect.sync(end), ms)
    })
  const some = (among: ReadonlyArray<Machine>, count: number, fault: (machine: Machine) => Effect.Effect<unknown>) => {
    const chosen = chance.shuffled(among.filter(({ hasFault }) => !hasFault)).slice(0, count)
    for (const machine of chosen) machine.hasFault = true
    return Effect.forEach(chosen, (machine) => Effect.map(fault(machine), () => machine.hasFault = false), {
      concurrency: "unbounded"
    })
  }
  const restart = (machine: Machine) => () => {
    machine.peerId = nextId(machine)
    machine.start()
  }
  const kill = (machine: Machine) => lasting([machine], () => machine.kill(), restart(machine))
  const idsOf = (machines: ReadonlyArray<Machine>) => machines.map(({ peerId }) => peerId)
  const apart = (
    whom: ReadonlyArray<Machine>,
    directions: ReadonlyArray<ReadonlyArray<PeerId>>,
    fromDatabase: ReadonlyArray<PeerId>
  ) => {
    let reconnect = (): void => {}
    return lasting(whom, () => reconnect = isolate(world, directions, fromDatabase), () => reconnect())
  }
  switch (kind) {
    case "kill":
      return some(runners, 1, kill)
    case "kill-two":
      return some(runners, 2, kill)
    case "gateway":
      return some(gateways, 1, kill)
    case "stop":
      return some(all, 1, (machine) => lasting([machine], () => machine.stop(), () => machine.resume()))
    case "leave":
      return some(runners, 1, (machine) =>
        lasting([machine], () => machine.process.leave(), () => {}).pipe(
          Effect.zipRight(Effect.repeat(Effect.sleep(100), { until: () => machine.process.state === "ended" })),
          Effect.map(restart(machine))
        ))
    case "split": {
      const side = all.splice(0, 1 + chance.below(all.length - 1))
      const directions = idsOf(side).flatMap((one) => idsOf(all).flatMap((other) => [[one, other], [other, one]]))
      return apart(side, directions, chance.happens(0.75) ? idsOf(side) : [])
    }
    case "cut":
      return apart(all.slice(0, 2), [idsOf(all)], [])
    case "partial":
      return Effect.suspend(() => {
        const [shape, partition] = Partition.random(chance, world.sizes)
        log(`${kind} ${shape} ${JSON.stringify(partition)} for ${ms} ms`)
        return Effect.delay(Effect.sync(divide(world, partition)), ms)
      })
    case "no-storage":
      return apart([], [], idsOf(runners))
    case "slow-storage":
      return lasting([], () => storage.slowMs = chance.pick([50, 500, 3_000]), () => storage.slowMs = 0)
    case "jitter":
      return Effect.all([
        setConditions({ jitterMs: 60, loss: 0.03 }),
        lasting([], () => {}, () => {}),
        setConditions({ jitterMs: 0, loss: 0 })
      ])
  }
}
