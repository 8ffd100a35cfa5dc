/** A busy replica must not be given more work for being busy. */
import { assert, it } from "vitest"
import { census } from "./Census.ts"
import { inClassroom, ledgerWith, restless } from "./Classroom.ts"
import { stepless, witness } from "./witness.ts"

const game = ledgerWith(restless)

// The seed decides which replicas each light client prefers.
it.each([1, 2, 3])(
  "replicas that keep stalling cause no new connections, and next to no signals (seed %i)",
  (seed) =>
    inClassroom({ game, isMeet: true, seed }, async (classroom) => {
      const { internet, world } = classroom
      const count = census(classroom)
      await classroom.join(6)
      await classroom.settle(3)
      await world.sleep(10_000)
      const stall = async (times: number) => {
        for (let done = 0; done < times; done++) {
          const { replicas } = classroom
          for (const { tab } of replicas) tab.freeze(false)
          await world.sleep(1_200)
          for (const { tab } of replicas) tab.thaw()
          await world.sleep(1_300)
        }
      }
      await stall(4)
      const connections = internet.created()
      const [rate] = await Promise.all([count(10), stall(4)])
      assert.equal(internet.created() - connections, 0)
      // With one seed in five, a tab sends some two dozen signals in all.
      assert.isBelow(rate(/ other$/), 3)
      await classroom.act()
      await classroom.check()
    })
)

it("a replica that thaws in an idle game stops reconnecting", () =>
  inClassroom({ game: witness(stepless) }, async (classroom) => {
    const guest = (await classroom.join(2))[1]!
    await classroom.world.sleep(3_000)
    guest.freeze()
    await classroom.world.sleep(4_000)
    guest.thaw()
    await classroom.world.sleep(4_000)
    assert.equal(guest.room!.connection.status, "connected")
  }))

it("tabs that each run for a tenth of every second keep their host, and confirm every move", () =>
  inClassroom({ game, isMeet: true }, async (classroom) => {
    const { world } = classroom
    const pupils = await classroom.join(5)
    await world.sleep(6_000)
    const endMs = world.nowMs + 36_000
    const starving = pupils.map(async ({ tab }, index) => {
      for (let turn = index; world.nowMs < endMs; turn++) {
        tab.freeze(false)
        await world.sleep(500 + (turn * 370 + index * 130) % 800)
        tab.thaw()
        await world.sleep(100)
      }
    })
    for (let round = 0; round < 3; round++) {
      const notes = pupils.map((pupil) => pupil.act())
      await world.sleep(12_000)
      assert.deepEqual(notes.map(({ state }) => state), notes.map(() => "confirmed"))
    }
    await Promise.all(starving)
    await classroom.check()
    assert.equal(pupils[0]!.room!.connection.epoch, 1)
  }))
