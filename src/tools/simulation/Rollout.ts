/** Restarts the machines of a run with the next version of the game, each at its own time, while faults continue. */
import type { AnyGame } from "../../games/Game.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import type { Disturbances } from "./faults/Disturbances.ts"
import type { SimulatedCluster } from "./SimulatedCluster.ts"
import type { Chance } from "./time/Chance.ts"
import type { VirtualClock } from "./time/VirtualClock.ts"

/** When a machine gets the new version. Its process shuts down then, or is killed. */
export interface Restart {
  readonly atMs: number
  readonly isKilled?: boolean
}

const checkEveryMs = 10
const spreadMsMax = 20_000

/** Why one game cannot follow the other in a simulation, or null if it can. */
export const problemOf = (old: AnyGame, next: AnyGame): string | null =>
  next.name !== old.name
    ? `The upgrade must be a version of ${old.name}, but it is ${next.name}.`
    : next.version <= old.version
    ? `The upgrade must have a version above ${old.version}, but it has version ${next.version}.`
    : !migratesFrom(next, old.version)
    ? `Version ${next.version} of ${next.name} has no migration from version ${old.version}. Add migrations[${old.version}].`
    : next.ordering !== old.ordering
    ? `A match cannot be migrated from the ordering "${old.ordering}" to "${next.ordering}".`
    : null

export const draw = (chance: Chance, machines: number, durationMs: number): ReadonlyArray<Restart> => {
  const fromMs = durationMs * chance.between(0.3, 0.5)
  const spreadMs = Math.min(spreadMsMax, durationMs * chance.pick([0, 0.02, 0.1, 0.3]))
  return Array.from({ length: machines }, () => ({
    atMs: fromMs + chance.between(0, spreadMs),
    isKilled: chance.happens(0.5)
  }))
}

/** A node without the rules in force serves no player, so the time from the first restart to the last counts as a fault. */
export const start = (
  restarts: ReadonlyArray<Restart>,
  cluster: SimulatedCluster,
  time: VirtualClock,
  disturbances: Disturbances,
  note: (words: string) => void
): void => {
  let left = restarts.length
  const restart = (slot: number): void => {
    if (cluster.isStopping(slot)) return void time.at(time.elapsedNanos + checkEveryMs * 1e6, () => restart(slot))
    cluster.start(slot)
    done()
  }
  const done = (): void => {
    disturbances.happen("rest")
    if (--left === 0) { for (const scope of ["cuts", "rest"] as const) disturbances.end(scope) }
  }
  time.at(Math.min(...restarts.map(({ atMs }) => atMs)) * 1e6, () => {
    for (const scope of ["cuts", "rest"] as const) disturbances.begin(scope)
  })
  for (const [slot, { atMs, isKilled = false }] of restarts.entries()) {
    time.at(atMs * 1e6, () => {
      note(`the machine in slot ${slot} gets the new version`)
      if (cluster.upgrade(slot, isKilled)) restart(slot)
      else done()
    })
  }
}
