/** Which tabs are replicas. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom, ledgerWith } from "./Classroom.ts"
import { startProcess } from "./Process.ts"

const changesIn = ({ pupils }: Classroom) => pupils.reduce((sum, { roleChanges }) => sum + roleChanges, 0)

/** Returns a function that counts the tabs that have been replicas since. */
const countEngines = (c: Classroom) => {
  const seen = new Set<unknown>()
  const look = () => {
    for (const pupil of c.awake) if (pupil.status?.role === "replica") seen.add(pupil)
    c.world.after(20, look)
  }
  look()
  return () => seen.size
}

it("the first three tabs are replicas, and a light client replaces each one that goes", () =>
  inClassroom({}, async (c) => {
    await c.join(6)
    assert.deepEqual(c.pupils.map(({ role }) => role), ["replica", "replica", "replica", "light", "light", "light"])
    assert.equal(changesIn(c), 0)
    const hidden = c.pupils[4]!
    hidden.hide()
    for (const how of ["close", "crash", "freeze"] as const) {
      assert.equal(hidden.role, "light")
      // A client without a spare would be out of reach when its replica goes.
      await c.world.sleep(5_000)
      await c.act()
      c.host![how]()
      await c.settle(3, 10_000)
    }
    await c.act()
    await c.check()
  }))

it("a host that closes is replaced at once, although a crashed replica still vouches for it", () =>
  inClassroom({}, async (c) => {
    await c.join(4)
    await c.world.sleep(5_000)
    c.host!.crash()
    await c.until("another tab hosts", () => c.host !== undefined, 1_500)
    await c.world.sleep(300)
    c.host!.close()
    await c.settle(2, 2_500)
    await c.act()
    await c.check()
  }))

it("a change of host does not prolong the wait for a crashed replica", () =>
  inClassroom({}, async (c) => {
    await c.join(5)
    await c.world.sleep(5_000)
    c.replicas.find(({ isHost }) => !isHost)!.crash()
    await c.world.sleep(2_500)
    c.host!.close()
    await c.settle(3, 3_000)
    await c.act()
    await c.check()
  }))

it("a hidden host hands over both roles, and is still light after a reload", () =>
  inClassroom({}, async (c) => {
    const founder = (await c.join(4))[0]!
    founder.hide()
    await c.world.sleep(3_000)
    assert.equal(changesIn(c), 0)
    await c.until("the founder is light", () => founder.role === "light", 5_000)
    await c.act()
    const engines = countEngines(c)
    founder.reopen()
    await c.check()
    assert.equal(engines(), 3)
  }))

it("a single replica passes the match on before it is suspended or closes its room", () =>
  inClassroom({ replicas: 1 }, async (c) => {
    const founder = (await c.join(3))[0]!
    await c.act()
    founder.tab.show("suspending")
    await c.until("the founder is light", () => founder.role === "light", 1_500)
    await c.settle(1)
    await c.act()
    const host = c.host!
    host.room!.close()
    await c.world.sleep(1_500)
    host.close()
    await c.settle(1, 1_000)
    await c.act()
    await c.check()
  }))

slow(it)("a replica that wakes after it was replaced becomes a light client", () =>
  inClassroom({}, async (c) => {
    const sleeper = (await c.join(4))[1]!
    sleeper.freeze()
    await c.settle(3)
    await c.act()
    sleeper.thaw()
    await c.settle(3)
    assert.equal(sleeper.role, "light")
    await c.act()
    await c.check()
  }))

slow(it)("roles stay while everybody is hidden, or the whole machine stalls", () =>
  inClassroom({}, async (c) => {
    for (const pupil of await c.join(6)) pupil.hide()
    await c.world.sleep(12_000)
    for (const stallMs of [500, 1_500, 2_500, 6_000, 900]) {
      for (const { tab } of c.pupils) tab.freeze(false)
      await c.world.sleep(stallMs)
      for (const { tab } of c.pupils.toReversed()) {
        tab.thaw()
        await c.world.sleep(60)
      }
    }
    await c.world.sleep(10_000)
    await c.act()
    assert.equal(changesIn(c), 0)
  }))

slow(it)("a candidate that is frozen is passed over", () =>
  inClassroom({}, async (c) => {
    const [, leaver, , frozen, hidden] = await c.join(5)
    hidden!.hide()
    await c.world.sleep(500)
    frozen!.freeze()
    leaver!.close()
    await c.settle(3, 10_000)
  }))

slow(it)(
  "a tab that cannot load the engine plays as a light client, and says why once it is alone",
  () =>
    inClassroom({ replicas: 2 }, async (c) => {
      await c.join(1)
      const unable = c.open()
      unable.tab.load = Effect.fail({ detail: "The engine was not found." })
      await c.settle(1, 3_000)
      await c.join(1)
      await c.settle(2)
      await c.act()
      for (const replica of c.replicas) replica.close()
      await c.until("it stops", () => unable.status!.stage === "stopped", 60_000)
      assert.include(unable.status!.failure, "The engine was not found.")
    })
)

slow(it)("tabs choose their replicas while a Node process hosts", () =>
  inClassroom({ replicas: 2 }, async (c) => {
    const [founder] = await c.join(1)
    await startProcess(c)
    await c.world.sleep(3_000)
    founder!.close()
    await c.world.sleep(1_000)
    for (let count = 0; count < 4; count++) c.open()
    const settle = () => c.until("all play", () => c.replicas.length === 2 && c.awake.every((one) => one.isPlaying))
    await settle()
    const hidden = c.replicas
    for (const replica of hidden) replica.hide()
    await c.until("they are light", () => hidden.every(({ role }) => role === "light"))
    for (const replica of c.replicas) replica.crash()
    await settle()
    await c.act()
    assert.isUndefined(c.host)
    assert.isEmpty(c.pupils.flatMap(({ rollbacks }) => rollbacks))
  }))

slow(it)("the highest setting applies while its tab is there", () =>
  inClassroom({ replicas: 2 }, async (c) => {
    await c.join(4)
    for (const [replicas, count] of [[1, 2], [3, 3], ["all", 5]] as const) {
      const [other] = await c.join(1, { replicas })
      await c.settle(count)
      await c.act()
      other!.close()
      await c.settle(2)
    }
    await c.check()
  }))

slow(it)("29 newcomers at once start two engines, and 27 orphans start three", () =>
  inClassroom({}, async (c) => {
    const engines = countEngines(c)
    await c.join(1)
    while (c.pupils.length < 30) c.open()
    await c.settle(3)
    await c.act()
    assert.equal(engines(), 3)
    await c.world.sleep(3_000)
    for (const replica of c.replicas) replica.crash()
    await c.choose()
    await c.settle(3)
    await c.act()
    await c.check({ mayLose: true })
    assert.equal(engines(), 6)
  }), 300_000)

slow(it)("guests who wait for the founder start one engine", () =>
  inClassroom({}, async (c) => {
    const [founder] = await c.join(1)
    founder!.close()
    const engines = countEngines(c)
    const guests = Array.from({ length: 6 }, () => c.open())
    await c.until("all see each other wait", () => guests.every(({ status }) => status?.waiting?.others.length === 5))
    assert.equal(engines(), 1)
    founder!.reopen()
    await c.settle(3)
  }))

slow(it)(
  "light clients that lose their network, or cannot reach a replica, do not fork the match",
  () =>
    inClassroom({}, async (c) => {
      await c.join(6)
      await c.world.sleep(2_000)
      const [offline, ...unreachable] = c.lights
      offline!.tab.loseNetwork()
      const heal = c.cut(unreachable)
      await c.world.sleep(60_000)
      offline!.tab.regainNetwork()
      heal()
      await c.settle(3, 60_000)
      await c.act()
      await c.check()
      assert.equal(changesIn(c), 0)
    })
)

slow(it)("the only light client continues when all replicas have crashed", () =>
  inClassroom({}, async (c) => {
    await c.join(4)
    await c.world.sleep(3_000)
    for (const replica of c.replicas) replica.crash()
    await c.choose()
    await c.settle(1)
    await c.act()
  }))

it.each([0, 1.5, "3", null])(
  "host refuses replicas: %j",
  (replicas) =>
    inClassroom({ replicas: replicas as never }, async (c) => {
      const pupil = c.open()
      await c.until("it fails", () => pupil.error !== null)
      assert.equal(pupil.error!.message, "The option replicas must be a whole number of at least 1, or \"all\".")
    })
)

it("host refuses a number of replicas for a committed game", () =>
  inClassroom({ replicas: 3, game: ledgerWith({ ordering: "committed" }) }, async (c) => {
    const pupil = c.open()
    await c.until("it fails", () => pupil.error !== null)
    assert.include(pupil.error!.message, "in a committed game every tab votes")
  }))
