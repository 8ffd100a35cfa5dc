/** Evenings with a fixed story, under the same audit as the random ones. A variation changes the seed. */
import type { Play } from "../../mutation/Mutant.ts"
import { type Evening, planOf, play as playEvening, type Story } from "./Evening.ts"

/** Two replicas and two light clients play for a while. */
const gather = async ({ classroom }: Evening) => {
  await classroom.join(4)
  await classroom.act()
  await classroom.world.sleep(1_500)
}

/** The successor has stored a new epoch that no checkpoint shows. Its log must not replace the later play. */
const loseSuccessor = (isReplicaBack: boolean): Story => async (evening) => {
  const { classroom, classroom: { world } } = evening
  await gather(evening)
  await classroom.join(1)
  const { replicas } = classroom
  for (const replica of replicas) evening.stop(replica, "crash")
  await evening.takeover()
  await world.sleep(100)
  evening.stop(classroom.host!, "crash")
  if (isReplicaBack) replicas[0]!.reopen()
  await evening.takeover()
  await classroom.settle()
  await classroom.act()
  await world.sleep(2_000)
  for (const player of classroom.awake) evening.stop(player, "crash")
}

export const stories = {
  "the successor crashes at once, and a second one continues": loseSuccessor(false),
  "the successor crashes at once, and a former replica continues": loseSuccessor(true),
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
