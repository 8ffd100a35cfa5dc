/** Slow and overloaded devices, and when a tab loads its engine. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import { loaderOf } from "../../../../src/worker/LazyEngine.ts"
import * as tickEngine from "../../../../src/worker/tickEngine.ts"
import { inClassroom } from "./Classroom.ts"

it("a slow tab plays as a light client, and fills the vacancy once it turns out to be fast", () =>
  inClassroom({ replicas: 3 }, async (classroom) => {
    await classroom.join(1)
    const guest = classroom.open()
    guest.tab.isSlow = true
    await classroom.world.sleep(5_000)
    await classroom.act()
    assert.equal(guest.role, "light")
    guest.tab.isSlow = false
    await classroom.settle(2)
    await classroom.check()
  }))

it.each(["founder", "guest"])(
  "both sides blame an overloaded %s, and STUN only once it has recovered",
  (who) =>
    inClassroom({ replicas: 3 }, async (classroom) => {
      const { internet, pupils, world } = classroom
      internet.reach = () => null
      await classroom.join(1)
      classroom.open()
      const pair = who === "founder" ? pupils : [...pupils].reverse()
      const codes = () => pair.map(({ status }) => String(status?.diagnoses.map(({ code }) => code)))
      for (let turn = 0; turn < 20; turn++) {
        pair[0]!.tab.main.freeze(false)
        await world.sleep(700)
        pair[0]!.tab.main.thaw()
        await world.sleep(50)
        assert.notInclude(codes(), "no-stun")
      }
      assert.deepEqual(codes(), ["overloaded-here", "overloaded-there"])
      await classroom.until("both name the missing server", () => codes().every((code) => code === "no-stun"))
    })
)

it("a light client loads the engine after its first view, retries, and takes over when the site is gone", () =>
  inClassroom({ replicas: 1 }, async (classroom) => {
    const [founder] = await classroom.join(1)
    const guest = classroom.open()
    const requests: Array<readonly [query: string, hasView: boolean]> = []
    guest.tab.load = loaderOf(async (query) => {
      await classroom.world.sleep(1)
      if (requests.push([query, guest.room !== null]) === 1) throw new Error("Failed to fetch")
      return tickEngine
    }, async () => classroom.game)
    await classroom.world.sleep(5_000)
    assert.deepEqual(requests, [["", true], ["?retry=1", true]])
    await classroom.act()
    await classroom.world.sleep(5_000)
    guest.tab.load = Effect.fail({ detail: "Not found" })
    founder!.close()
    await classroom.choose()
    await classroom.settle(1)
    await classroom.act()
    await classroom.check({ mayLose: true })
  }))

it.each([
  ["have another version than the build", { version: 7 }, /than it had when the site was built/],
  ["cannot be prepared", { prepare: () => Promise.reject(new Error("no physics")) }, /prepare failed.*no physics/]
])("a founder whose rules %s stops, and says so", (_, change, message) =>
  inClassroom({}, async (classroom) => {
    const founder = classroom.open()
    founder.tab.load = loaderOf(async () => tickEngine, async () => ({ ...classroom.game, ...change }))
    await classroom.until("the founder stops", () => message.test(String(founder)))
  }))
