/** "Move to a new link": the party changes its invitation while it plays. */
import { Effect } from "effect"
import assert from "node:assert/strict"
import { describe, it } from "vitest"
import { repeat } from "../../../../src/browser/webrtc/Clock.ts"
import { ClusterMembers } from "../../../../src/services/network/ClusterMembers.ts"
import { slow } from "../../../setup/slow.ts"
import { type Classroom, inClassroom } from "./Classroom.ts"
import { allList, gather, isRefused, names, nodeOf, type Pupil, remove } from "./moderation.ts"
import { startProcess } from "./Process.ts"
import { meetAtSchool } from "./SchoolMeet.ts"

/** Returns the old link, and the ids of those left behind. Tabs that are opened afterwards use the new link. */
const move = async (c: Classroom, moderator: Pupil) => {
  const old = c.link!
  c.world.log("the move begins")
  const { isDone, text } = await nodeOf(moderator).move()
  assert(isDone, text)
  c.world.log(`moved, without ${text}`)
  c.link = moderator.room!.link
  assert.notEqual(c.link, old)
  return { old, behind: JSON.parse(text) as Array<string> }
}

const assertAdmitsNobody = async (c: Classroom, link: string) => {
  const current = c.link
  c.link = link
  const stranger = c.open()
  c.link = current
  await c.until("the old link leads to nobody", () => stranger.status?.stage === "nobody")
  assert.equal(stranger.room, null)
  assert.equal(stranger.status!.otherMatch, null)
  assert.equal(stranger.status!.waiting!.others.length, 0)
  stranger.close()
}

/** Everybody acts ten times a second until `stop`, which returns the longest wait for a confirmation. */
const keepActing = (c: Classroom) => {
  const waits: Array<() => number> = []
  const stops = c.awake.map((pupil) =>
    repeat(pupil.tab.clock, 100, () => {
      const sentAtMs = c.world.nowMs
      const note = pupil.act()
      waits.push(() => note.settledAtMs - sentAtMs)
    })
  )
  return async () => {
    for (const stop of stops) stop()
    await c.check()
    return Math.max(...waits.map((wait) => wait()))
  }
}

const connections = (c: Classroom) =>
  c.awake.map(({ role, room, tab }) => [role, room!.connection.epoch, room!.connection.node, tab.homes.length])

describe("a move to a new link", () => {
  slow(it.each([
    { count: 2, route: "direct" },
    { count: 5, route: "direct" },
    { count: 3, route: "meet" }
  ]))(
    "does not pause $count tabs on the route $route",
    ({ count, route }) =>
      inClassroom({ isMeet: true, replicas: 2 }, async (c) => {
        if (route === "meet") c.internet.reach = () => null
        const seen = meetAtSchool(c)
        const [ada] = await c.join(count) as [Pupil]
        await c.settle(2)
        await c.world.sleep(2_000)
        const stopEarlier = keepActing(c)
        await c.world.sleep(2_000)
        const usualMs = await stopEarlier()
        const before = connections(c)
        const stop = keepActing(c)
        assert.deepEqual((await move(c, ada)).behind, [])
        for (const { room, tab } of c.awake) assert.deepEqual([room!.link, tab.url], [c.link, c.link])
        await c.world.sleep(12_000)
        const longestMs = await stop()
        assert.deepEqual(connections(c), before)
        assert(longestMs < usualMs + 100, `An action waited for ${longestMs} ms instead of ${usualMs} ms.`)
        assert.deepEqual([...seen.refusals], [])
        await c.join(1)
        await c.act()
      })
  )

  it("shuts a removed player out, and admits a newcomer only by the new link", () =>
    inClassroom({ replicas: 2 }, async (c) => {
      const [ada, mal] = await c.join(4) as [Pupil, Pupil]
      await allList(c, ada)
      await remove(ada, mal)
      await isRefused(c, mal)
      const { old } = await move(c, ada)
      assert.equal(mal.tab.url, old)
      assert.equal(ada.room!.moderation.isLocked, false)
      await assertAdmitsNobody(c, old)
      await c.join(1)
      await c.act()
      await allList(c, ada)
      await c.check()
    }))

  it("leads a tab back to its seat after a reload, and from either old link after a second move", () =>
    inClassroom({ replicas: 2 }, async (c) => {
      const [ada, bo, cy] = await c.join(3) as [Pupil, Pupil, Pupil]
      await c.act()
      const first = await move(c, ada)
      ada.reopen()
      await c.check()
      await allList(c, ada)
      const second = await move(c, ada)
      const newest = c.link
      for (const [pupil, { old }] of [[bo, first], [cy, second]] as const) {
        pupil.close()
        c.link = old
        pupil.reopen()
        await c.check()
        assert.equal(pupil.room!.link, newest)
      }
      for (const pupil of c.awake) pupil.close()
      for (const pupil of c.pupils) pupil.reopen()
      await c.settle()
      await c.act()
      await c.check()
    }))

  it("takes a tab along that is reloading when it begins", () =>
    inClassroom({ replicas: 2 }, async (c) => {
      const [ada, bo] = await c.join(3) as [Pupil, Pupil]
      await allList(c, ada)
      await c.act()
      bo.reopen()
      await c.world.sleep(50)
      assert.deepEqual((await move(c, ada)).behind, [])
      await c.act(c.awake.filter(({ isPlaying }) => isPlaying))
      await c.check()
      assert.equal(bo.room!.link, c.link)
    }))

  const crashDuringMove = (afterMs: number, victim: "host" | "partner" | "moderator") =>
    inClassroom({ isMeet: true, replicas: 2 }, async (c) => {
      const ada = await gather(c, 4, 2)
      await c.world.sleep(2_000)
      await c.act()
      const old = c.link
      const moving = nodeOf(ada).move()
      await c.until("the moderator has moved", () => ada.tab.url !== old)
      await c.world.sleep(afterMs)
      const targets = { host: c.host!, partner: c.replicas.find(({ isHost }) => !isHost)!, moderator: ada }
      targets[victim].crash()
      if (victim !== "moderator") await moving
      c.link = ada.tab.url
      await c.act()
      assert(!c.isAsking)
      for (const { tab } of c.awake) assert.equal(tab.url, c.link)
      if (victim === "moderator") ada.reopen()
      await c.check()
    })

  slow(it.each([[0, "host"], [40, "host"], [40, "moderator"]] as const))(
    "survives a crash %i ms into it, of the %s",
    crashDuringMove
  )
  slow(it.each([10, 20, 30, 60, 100, 500].flatMap((ms) => [[ms, "host"], [ms, "partner"]] as const)))(
    "survives a crash %i ms into it, of the %s",
    crashDuringMove
  )

  it("names a tab that does not answer, and keeps no link with it", () =>
    inClassroom({ replicas: 2 }, async (c) => {
      const [ada] = await c.join(4) as [Pupil]
      await c.settle(2)
      await allList(c, ada)
      const sleeper = c.lights.at(-1)!
      const { id } = nodeOf(sleeper).party.people.find(({ isSelf }) => isSelf)!
      const heal = c.cut([sleeper])
      const { behind } = await move(c, ada)
      assert.deepEqual(behind, [id])
      const online = nodeOf(ada).party.people.filter(({ isOnline }) => isOnline)
      assert.equal(names(online), names(c.awake.filter((one) => one !== sleeper)))
      sleeper.close()
      heal()
      await c.act()
      await c.check()
    }))

  it("locks out a linked tab whose page stays on the old link", () =>
    inClassroom({ replicas: 2 }, async (c) => {
      const [ada, bo] = await c.join(3) as [Pupil, Pupil]
      await allList(c, ada)
      const run = nodeOf(bo)["run"]
      const hear = run["hear"].bind(run)
      run["hear"] = (message) => message._tag === "moved" ? undefined : hear(message)
      const { behind, old } = await move(c, ada)
      assert.equal(behind.length, 1)
      assert.equal(bo.tab.url, old)
      await isRefused(c, bo)
      await c.act()
      await c.check()
    }))

  it("stops a Node process, which first hands over, so that the old link does not lead to the game through it", () =>
    inClassroom({ isMeet: true, replicas: 2 }, async (c) => {
      const [ada] = await c.join(3) as [Pupil]
      const inProcess = await startProcess(c)
      await c.until("all list the process", () => c.awake.every((one) => nodeOf(one).party.people.length === 4))
      const isHosting = () => ada.room!.connection.host === "process"
      await c.until("the process hosts", () => {
        if (!isHosting()) c.host?.tab.show("suspending")
        return isHosting()
      })
      for (const pupil of c.awake) pupil.show()
      await c.act()
      const ending = inProcess(Effect.flip(Effect.flatMap(ClusterMembers, ({ excluded }) => excluded)))
      const { behind, old } = await move(c, ada)
      assert.equal(behind.length, 1)
      assert.match((await ending).detail, /has moved to a new link/)
      await c.act()
      await allList(c, ada)
      await assertAdmitsNobody(c, old)
      await c.check()
    }))

  slow(it)(
    "of a light moderator leaves neither a process nor a sleeping tab on the old link in the party",
    () =>
      inClassroom({ isMeet: true, replicas: 3 }, async (c) => {
        const ada = await gather(c, 6)
        await startProcess(c)
        await c.until("all list the process", () => c.awake.every((one) => nodeOf(one).party.people.length === 7))
        const sleeper = c.lights.at(-1)!
        sleeper.freeze()
        const { behind, old } = await move(c, ada)
        assert.equal(behind.length, 2)
        await allList(c, ada)
        await c.act()
        sleeper.thaw()
        await c.world.sleep(10_000)
        assert(sleeper.tab.url === c.link || !sleeper.isPlaying, "A tab plays on the old link.")
        sleeper.close()
        await assertAdmitsNobody(c, old)
        await c.check()
      })
  )

  slow(it)(
    "takes a separate match to a link of its own",
    () =>
      inClassroom({ replicas: 2 }, async (c) => {
        const [founder] = await c.join(1) as [Pupil]
        founder.close()
        const [bo, cy] = [c.open(), c.open()]
        await c.until("both wait", () => [bo, cy].every(({ status }) => status?.waiting?.others.length === 1))
        bo.status!.waiting!.startWithout()
        await c.settle(2)
        await c.act()
        await allList(c, bo)
        assert.match(c.link = bo.room!.link, /match=/)
        const { old } = await move(c, bo)
        assert.doesNotMatch(c.link!, /match=/)
        await assertAdmitsNobody(c, old)
        cy.reopen()
        await c.join(1)
        await c.act()
        await c.check()
      })
  )
})
