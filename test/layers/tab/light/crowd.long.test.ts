/** Thirty people behind one address fit the default limits of `hostless meet`. */
import { assert, it } from "vitest"
import { defaults } from "../../../../src/layers/http/meet/MeetServer.ts"
import { inClassroom, ledgerWith, restless } from "./Classroom.ts"
import { meetAtSchool } from "./SchoolMeet.ts"

const game = ledgerWith(restless)

it.for([
  ["with direct routes", false],
  ["on Wi-Fi that isolates its clients", true]
])(
  "a class joins at once and outlives all its replicas, %s",
  async ([, isIsolated], test) => {
    // This waits for Vitest's pending calls, which would time out while the story blocks the thread.
    await test.annotate("30 tabs")
    await inClassroom({ game }, async (classroom) => {
      const { internet, world } = classroom
      const seen = meetAtSchool(classroom)
      const diagnosed = new Set<string>()
      if (isIsolated) internet.reach = () => null
      await classroom.join(1)
      while (classroom.pupils.length < 30) {
        classroom.open({ onStatus: ({ diagnoses }) => diagnoses.forEach(({ code }) => diagnosed.add(code)) })
        await world.sleep(100)
      }
      await classroom.settle(3, 5_000)
      // The clients find their spares and spread over the replicas. Each new link costs signals and a directory.
      await world.sleep(25_000)
      assert.isBelow(seen.events, 30 * 20, "every event is signed once and decrypted thirty times")

      const before = { ...seen, atMs: world.nowMs }
      await classroom.act()
      await world.sleep(6_000)
      assert.isBelow(seen.events - before.events, 5)
      const bytesPerHour = 3_600_000 * (seen.frameBytes - before.frameBytes) / (world.nowMs - before.atMs)
      assert.isBelow(bytesPerHour, 1e6 * defaults.roomMegabytes / 3.8, "the quota must also carry a faster game")

      for (const replica of classroom.replicas) replica.crash()
      await classroom.choose()
      await classroom.settle(3)
      await world.sleep(6_000)
      await classroom.act()
      await classroom.check({ mayLose: true })
      assert.deepEqual([...seen.refusals], [])
      assert.equal(seen.sockets, 30)
      assert.deepEqual([...diagnosed], [], "a replica that has crashed is no fault of the network")
    })
  }
)

it("a party with light clients sends its meeting server at most 120 events an hour", async (test) => {
  const minutes = 9
  await test.annotate(`${minutes} virtual minutes`)
  await inClassroom({}, async (classroom) => {
    const seen = meetAtSchool(classroom)
    await classroom.join(8)
    await classroom.settle(3)
    await classroom.world.sleep(25_000)
    const before = seen.events
    for (let minute = 0; minute < minutes; minute++) {
      await classroom.act()
      await classroom.world.sleep(60_000)
    }
    await classroom.check()
    assert.isAbove(seen.events, before)
    assert.isAtMost((seen.events - before) * 60 / minutes, 120)
  })
})
