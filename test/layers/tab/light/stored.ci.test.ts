/** Six tabs of a release have stored a match. Under 0.4.0 all were replicas, and later three were light clients. */
import assert from "node:assert/strict"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { it } from "vitest"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom } from "./Classroom.ts"
import { decode, restore, type StoredParties } from "./StoredParty.ts"

const releases = ["0.4.0", "0.5.0", "0.6.0"]
const fileOf = (release: string): string =>
  join(import.meta.dirname, "../../../compat/releases", release, "tabs/parties.json.gz")
/** The parties were recorded with seed 1. With that seed, a new page can draw the random id of a recorded one. */
const seed = 2

/** The tabs return the next day in this order, and continue with three replicas. */
const resume = async (
  classroom: Classroom,
  release: string,
  how: keyof StoredParties,
  order: string,
  apartMs: number
) => {
  const { link, notes, pupils } = decode(readFileSync(fileOf(release)))[how]
  Object.assign(classroom, { link, noteCount: notes.length })
  for (const stored of [...order].map((digit) => pupils[Number(digit) - 1]!)) {
    classroom.open({}, Object.assign(restore(stored), { aheadMs: 86_400_000 })).firstSeat = stored.seat
    await classroom.world.sleep(apartMs)
  }
  await classroom.settle(3, 60_000)
  assert.deepEqual(classroom.host!.room!.view.notes, notes)
  await classroom.act()
  await classroom.check()
}

it.each(releases)(
  "a match that six tabs of %s stored continues with three replicas",
  (release) =>
    inClassroom({ seed }, (classroom: Classroom) => resume(classroom, release, "crashed together", "123456", 0))
)

const returns = [
  ["crashed together", "415263"],
  ["left in turn", "123456"],
  ["left in turn", "654321"],
  ["left in turn", "2461"]
] as const

for (const [release, how, order] of releases.flatMap((one) => returns.map((rest) => [one, ...rest] as const))) {
  slow(it)(
    `tabs of ${release} that ${how} return in the order ${order}, and outlive their replicas`,
    () =>
      inClassroom({ seed }, async (classroom: Classroom) => {
        await resume(classroom, release, how, order, 3_000)
        const { lights, replicas, world } = classroom
        await world.sleep(5_000)
        for (const replica of replicas) replica.crash()
        await classroom.choose()
        await classroom.settle(lights.length)
        await classroom.act()
        for (const replica of replicas) replica.reopen()
        await classroom.settle(3, 60_000)
        assert.deepEqual(await classroom.check({ mayLose: true }), [])
        assert.equal(classroom.host!.room!.view.notes.length, classroom.noteCount)
      })
  )
}
