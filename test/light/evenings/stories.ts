/** Evenings with a fixed story, under the same audit as the random ones. A variation changes the seed. */
import type { Play } from "../../mutation/Mutant.ts"
import { type Evening, planOf, play as playEvening, type Story } from "./Evening.ts"

/** Two replicas and two light clients play for a while. */
const gather = async ({ classroom }: Evening) => {
  await classroom.join(4)
  await classroom.act()
  await classroom.world.sleep(1_500)
}

export const stories = {
  "all replicas crash right after some actions": async (evening) => {
    const { classroom } = evening
    await gather(evening)
    for (let round = 0; round < 2; round++) await classroom.act()
    for (const replica of classroom.replicas) evening.stop(replica, "crash")
    await evening.takeover()
  }
} satisfies Record<string, Story>

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = async (scenario, variation, trace) =>
  (await playEvening({ ...planOf(variation + 1), replicas: 2 }, trace, stories[scenario])).finding
