/** Runs a script against the Raft core. As after a random schedule, the cluster must then recover. */
import type { Play } from "../../../mutation/Mutant.ts"
import { calm } from "../simulation/Calm.ts"
import { findingOf } from "../simulation/run.ts"
import { Schedule } from "../simulation/Schedule.ts"
import type { Script } from "./scripts.ts"
import { Stage } from "./Stage.ts"

export const play: Play<Script> = (script, variation, trace) => {
  const schedule = new Schedule(variation + 1, script)
  const finding = findingOf(() => {
    script.steps(new Stage(schedule, trace))
    calm(schedule)
  })
  return finding && `${finding.promise}: ${finding.detail}`
}
