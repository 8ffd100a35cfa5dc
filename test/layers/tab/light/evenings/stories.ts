/** Evenings with a fixed story, under the same audit as the random ones. A variation changes the seed. */
import type { Play } from "../../../../mutation/Mutant.ts"
import { type Evening, planOf, play as playEvening, type Story } from "./Evening.ts"

/** Two replicas and two light clients play for a while. */
const gather = async ({ classroom }: Evening) => {
  await classroom.join(4)
  await classroom.act()
  await classroom.world.sleep(1_500)
}

/** The successor has stored a new epoch that no checkpoint shows. Its log must not replace the later play. */
const loseSuccessor = (isReplicaBack: boolean, hostsForMs = 100): Story => async (evening) => {
  const { classroom, classroom: { world } } = evening
  await gather(evening)
  await classroom.join(1)
  const { replicas } = classroom
  for (const replica of replicas) evening.stop(replica, "crash")
  await evening.takeover(2)
  if (evening.audit.finding !== null) return
  await world.sleep(hostsForMs)
  evening.stop(classroom.host!, "crash")
  if (isReplicaBack) replicas[0]!.reopen()
  await evening.takeover()
  await classroom.settle()
  await classroom.act()
  await world.sleep(2_000)
  for (const player of classroom.awake) evening.stop(player, "crash")
}

/** The first note reaches a checkpoint. Only the crashed page's stored position shows that it saw the second one. */
const loseLastMove = (isOwn: boolean): Story => async (evening) => {
  const { classroom, classroom: { world } } = evening
  await gather(evening)
  await classroom.join(2)
  await world.sleep(3_000)
  const [host, player] = [classroom.host!, classroom.lights.at(-1)!]
  host.act()
  await world.sleep(isOwn ? 60 : 130)
  const { number } = (isOwn ? player : host).act()
  while (!player.room!.view.notes.includes(number)) await world.sleep(5)
  for (const one of [player, ...classroom.replicas]) evening.stop(one, "crash")
  await evening.takeover()
}

export const stories = {
  "the successor shows a move and crashes before its notice, and the first history returns": async (evening) => {
    const { audit, classroom, classroom: { world } } = evening
    await gather(evening)
    await classroom.join(1)
    for (let round = 0; round < 2; round++) await classroom.act()
    const { replicas } = classroom
    for (const replica of replicas) evening.stop(replica, "crash")
    await evening.takeover()
    if (audit.finding !== null) return
    classroom.host!.act()
    await world.sleep(100)
    evening.stop(classroom.host!, "crash")
    for (const replica of replicas) replica.reopen()
    await evening.takeover()
    await classroom.settle()
  },
  "a page crashes with the replicas, just after its own move": loseLastMove(true),
  "a page crashes with the replicas, just after another player's move": loseLastMove(false),
  "the successor crashes at once, and a second one continues": loseSuccessor(false),
  "the successor crashes with its first view": loseSuccessor(false, 0),
  "the successor crashes at once, and a former replica continues": loseSuccessor(true),
  "all replicas crash right after some actions": async (evening) => {
    const { classroom } = evening
    await gather(evening)
    for (let round = 0; round < 2; round++) await classroom.act()
    for (const replica of classroom.replicas) evening.stop(replica, "crash")
    await evening.takeover()
  },
  "all replicas crash a while after some actions": async (evening) => {
    const { audit, classroom } = evening
    await gather(evening)
    await classroom.act()
    await classroom.world.sleep(5_000)
    for (const replica of classroom.replicas) evening.stop(replica, "crash")
    await evening.takeover()
    if (classroom.host === undefined) audit.fail("playable", "no light client can continue the match")
    await classroom.world.sleep(5_000)
  }
} satisfies Record<string, Story>

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = async (scenario, variation, trace) =>
  (await playEvening({ ...planOf(variation + 1), replicas: 2 }, trace, stories[scenario])).finding
