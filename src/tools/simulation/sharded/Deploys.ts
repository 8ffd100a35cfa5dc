/** The operator of a simulated cluster, who deploys new versions of its game while faults go on. */
import { Effect } from "effect"
import type * as Faults from "./Faults.ts"
import type { Machine } from "./Machine.ts"
import { turnMs } from "./Versions.ts"
import type { World } from "./World.ts"

const waitFor = (holds: () => boolean): Effect.Effect<unknown> => Effect.repeat(Effect.sleep(100), { until: holds })

/** Restarts a machine with a version, once no fault controls it. */
export const replace = Effect.fnUntraced(
  function*(world: Faults.World, machine: Machine, version: number, isKilled = false, downMs = 0) {
    if (machine.hasFault) yield* waitFor(() => !machine.hasFault && (machine.hasFault = true))
    machine.hasFault = true
    world.log(`deploy version ${version} on ${machine.options.name}${isKilled ? " by force" : ""}`)
    if (isKilled) machine.kill()
    else {
      machine.process.leave()
      yield* waitFor(() => machine.process.state === "ended")
    }
    if (downMs > 0) yield* Effect.sleep(downMs)
    machine.version = version
    machine.peerId = world.nextId(machine)
    machine.start()
    machine.hasFault = false
  }
)

/** Restarts every machine with the version: one at a time, or sometimes all at once. */
export const deploy = (world: World, version: number): Effect.Effect<unknown> => {
  const { chance, gateways, runners } = world
  return Effect.forEach(
    chance.shuffled([...runners, ...gateways]),
    (machine) => Effect.delay(replace(world, machine, version, chance.happens(0.1)), chance.below(3_000)),
    { concurrency: chance.happens(0.2) ? "unbounded" : 1 }
  )
}

/** Every room's deadlines continue to fire. One that was refused during a deploy is tried again after 30 s. Returns the finding, or null. */
export const keepsTime = Effect.fnUntraced(function*({ lives }: World) {
  const before = lives.progress()
  if (before.size === 0) return null
  const stuck = () => [...before].filter(([room, fired]) => lives.progress().get(room) === fired).map(([room]) => room)
  yield* Effect.timeoutOption(waitFor(() => stuck().length === 0), 30_000 + turnMs)
  return stuck().length === 0 ? null : `deadlines fire: nothing wakes ${stuck()}`
})
