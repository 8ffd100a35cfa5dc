/** Engines that start and stop in tabs that stay open, and the other nodes that a light client may find. */
import { Effect, Fiber } from "effect"
import { assert, it } from "vitest"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { inClassroom, ledgerWith } from "./Classroom.ts"
import { startProcess } from "./Process.ts"

it("two tabs swap roles again and again on one connection, and leave no fiber behind", () =>
  inClassroom({ replicas: 1 }, async (c) => {
    await c.join(2)
    const created = c.internet.created()
    const fibers: Array<number> = []
    for (let round = 0; round < soaked(4, 24); round++) {
      const [replica, light] = [c.replicas[0]!, c.lights[0]!]
      replica.tab.show("suspending")
      await c.until("they have swapped", () => light.isHost && replica.role === "light")
      replica.show()
      await c.act()
      await c.world.sleep(3_000)
      fibers.push(Effect.runSync(Fiber.roots).length)
    }
    await c.check()
    assert.equal(c.internet.created(), created)
    assert.isAtMost(Math.min(...fibers.slice(-2)), Math.max(...fibers.slice(0, 2)), String(fibers))
  }))

slow(it)(
  "a process links with the replicas alone, and keeps the match when they all crash",
  () =>
    inClassroom({ replicas: 2 }, async (c) => {
      await c.join(5)
      const process = await (await startProcess(c))(PeerLinks)
      const isLinkedWithReplicas = () => {
        const linked = Effect.runSync(process.peers).map(({ name }) => name.split("-")[0])
        return linked.length === 2 && String(linked.sort()) === String(c.replicas.map(({ name }) => name))
      }
      await c.until("the process has linked", isLinkedWithReplicas)
      const hidden = c.replicas[1]!
      hidden.hide()
      await c.until("the hidden tab is replaced", () => hidden.role === "light" && isLinkedWithReplicas())
      await c.act()
      await c.world.sleep(200)
      for (const replica of c.replicas) replica.crash()
      await c.until("two other tabs are replicas", isLinkedWithReplicas, 60_000)
      await c.act()
      await c.until("all see every note", () => c.awake.every(({ room }) => room!.view.notes.length === 8))
      for (const { firstSeat, rollbacks, room } of c.awake) assert.deepEqual([room!.seat, rollbacks], [firstSeat, []])
      assert.equal(Effect.runSync(process.counters).framesRejected, 0)
    })
)

it.each([
  ["other-game", ledgerWith({ name: "diary" })],
  ["other-version", ledgerWith({ version: 7 })]
])("a newcomer is told of an %s", (code, game) =>
  inClassroom({ replicas: 1 }, async (c) => {
    await c.join(1)
    const newcomer = c.open({ game })
    await c.until("it knows why", () => newcomer.status?.diagnoses[0]?.code === code, 3_000)
  }))

it("both sides learn why a light client finds no route, and it joins once there is one", () =>
  inClassroom({ replicas: 1 }, async (c) => {
    const heal = c.cut(await c.join(1))
    const newcomer = c.open()
    const codes = () => String(c.pupils.map(({ status }) => status?.diagnoses[0]?.code ?? "none"))
    await c.until("both know why", () => codes() === "no-stun,no-stun", 10_000)
    assert.deepEqual([newcomer.role, newcomer.status!.stage], ["light", "unreachable"])
    heal()
    await c.until("it plays", () => newcomer.isPlaying && codes() === "none,none")
  }))
