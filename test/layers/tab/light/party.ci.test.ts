/** Members, moderation and moves in a party with light clients. */
import { Effect } from "effect"
import assert from "node:assert/strict"
import { describe, it } from "vitest"
import { getRecording, listRecordings } from "../../../../src/browser/client/index.ts"
import { type Context, type Draft, move } from "../../../../src/entries/games.ts"
import { ClusterMembers } from "../../../../src/services/network/ClusterMembers.ts"
import { testRoom } from "../../../../src/tools/testkit/index.ts"
import { slow } from "../../../setup/slow.ts"
import { soaked } from "../../../setup/soak.ts"
import { inClassroom, type Ledger, ledgerGame, ledgerWith, Note, write } from "./Classroom.ts"
import { allList, done, gather, isRefused, names, nodeOf, order, type Pupil, remove } from "./moderation.ts"
import { startProcess } from "./Process.ts"

const recorded = async ({ room }: Pupil) => testRoom(ledgerGame, { recording: await getRecording(room!) }).view

describe("a party with light clients", () => {
  slow(it)(
    "with every tab a replica, lists its players, removes one and moves",
    () =>
      inClassroom({ replicas: "all" }, async (c) => {
        const [ada, bo, cy] = await c.join(3) as [Pupil, Pupil, Pupil]
        await allList(c, ada)
        await remove(ada, bo)
        await isRefused(c, bo)
        assert.equal((await nodeOf(ada).move()).text, "[]")
        await c.until("both have moved", () => cy.room!.link === ada.room!.link)
        await c.act()
        assert.equal(names(cy.room!.players), "P1,P3")
        await c.check()
      })
  )

  it("leaves a room's moderation with the founder's tab in either role, and gives any tab its recordings", () =>
    inClassroom({ replicas: 1 }, async (c) => {
      const [ada, ...others] = await c.join(3) as [Pupil, Pupil, Pupil]
      for (const role of ["replica", "light"]) {
        await c.until(`the founder's role is ${role}`, () => ada.role === role, 60_000)
        await c.settle(1)
        await c.act()
        assert.equal(names(c.awake.filter(({ room }) => room!.moderation.isModerator)), "P1")
        for (const { room } of others) await assert.rejects(room!.lock(), /Only the person who started/)
        await ada.room!.lock(role === "replica")
        assert.equal(ada.room!.moderation.isLocked, role === "replica")
        await c.until("the party has the same lock", () => nodeOf(ada).party.isLocked === (role === "replica"))
        ada.hide()
      }
      await ada.room!.remove(others[1].firstSeat!)
      assert.equal(names(ada.room!.players), "P1,P2")
      assert.deepEqual(await listRecordings(ada.room!), [])
      assert.deepEqual(await recorded(ada), ada.room!.view)
      await assert.rejects(getRecording(ada.room!, { key: "none" }), /no recording with that key/)
    }))

  it("lets a light moderator lock, remove a light client and the host, and move everybody else", () =>
    inClassroom({ replicas: 3 }, async (c) => {
      const ada = await gather(c, soaked(6, 8))
      for (const path of ["api/members/lock", "api/party/move"]) {
        assert.match((await order(c.host!, path)).text, /Only the moderator/)
      }
      assert.deepEqual(await order(ada, "api/members/lock"), done)
      const late = c.open()
      await isRefused(c, late)
      assert.equal(late.room, null)
      for (const target of [c.lights.at(-1)!, c.host!]) {
        await remove(ada, target)
        await isRefused(c, target)
        await c.settle(3)
        await c.act()
        assert.equal(names(ada.room!.players), names(c.awake))
      }
      assert.equal((await nodeOf(ada).move()).text, "[]")
      assert.notEqual(c.link, c.link = ada.room!.link)
      await c.until("all have moved", () => c.awake.every(({ room }) => room!.link === c.link))
      await c.settle(3)
      await c.join(1)
      await c.act()
      await allList(c, ada)
      await c.check()
    }))

  slow(it)(
    "frees an absent light client's seat after a reload, and keeps it out once all replicas have died",
    () =>
      inClassroom(
        { replicas: 2, game: ledgerWith({ lifetime: { roomMs: 3_600_000, seatMs: 3_600_000 } }) },
        async (c) => {
          const ada = await gather(c, 6, 2)
          const target = c.lights.at(-1)!
          target.close()
          ada.reopen()
          await c.settle(2)
          assert.equal(ada.room!.players.length, 6)
          await remove(ada, target)
          await c.act()
          assert.equal(names(ada.room!.players), names(c.awake))
          await c.world.sleep(10_000)
          for (const replica of c.replicas) replica.crash()
          target.reopen()
          await isRefused(c, target)
          assert.equal(target.room, null)
          await c.choose()
          await c.settle(2)
          await c.act()
          await c.check({ mayLose: true })
        }
      )
  )

  slow(it)("removes its only replica without a loss", () =>
    inClassroom({ replicas: 1 }, async (c) => {
      const ada = await gather(c, 4, 1)
      const target = c.host!
      await c.act()
      await remove(ada, target)
      await isRefused(c, target)
      await c.settle(1)
      await c.act()
      assert.equal(names(ada.room!.players), names(c.awake))
      await c.check()
    }))

  slow(it)(
    "passes moderation to the next oldest tab, even if that is a light client",
    () =>
      inClassroom({ replicas: 3 }, async (c) => {
        const [ada, bo] = await c.join(7) as [Pupil, Pupil]
        bo.hide()
        ada.crash()
        await allList(c, bo)
        assert.equal(bo.role, "light")
        assert.deepEqual(await order(bo, "api/members/lock"), done)
        ada.reopen()
        await c.settle(3)
        await allList(c, ada)
      })
  )

  slow(it)(
    "has a Node process as its moderator, whose lock admits the light clients",
    () =>
      inClassroom({ replicas: 2 }, async (c) => {
        const [ada] = await c.join(1) as [Pupil]
        const inProcess = await startProcess(c)
        await c.until("the process is a member", () => nodeOf(ada).party.people.length === 2)
        await c.join(5)
        ada.close()
        const moderatorOf = (pupil: Pupil) => nodeOf(pupil).party.people.find(({ isModerator }) => isModerator)?.node
        await c.until("the process moderates", () => c.awake.every((one) => moderatorOf(one) === "process"), 45_000)
        const target = c.lights[0]!
        const { id } = nodeOf(target).party.people.find(({ isSelf }) => isSelf)!
        await inProcess(Effect.flatMap(ClusterMembers, (members) => members.remove(id)))
        await isRefused(c, target)
        await isRefused(c, c.open())
        c.lights[0]!.reopen()
        await c.until("all others play", () => c.awake.every(({ isPlaying }) => isPlaying))
        await c.act()
        assert.deepEqual(c.awake.map(({ room }) => room!.seat), c.awake.map(({ firstSeat }) => firstSeat))
      })
  )

  slow(it)("takes turns between players who wait, whichever tab serves them", () => {
    const note = move(Note, (ledger: Draft<Ledger>, sent, ctx: Context) => {
      write(ledger, sent)
      ctx.end()
    })
    const game = ledgerWith({ players: { min: 2, max: 2 }, moves: { note } })
    return inClassroom({ replicas: 1, game, spectate: "if-full" }, async (c) => {
      await c.join(3)
      const seated = () => c.awake.filter(({ room }) => room!.seat !== null)
      for (const next of ["P2,P3", "P1,P3", "P1,P2"]) {
        for (const { room } of seated()) room!.setReady(true)
        await c.until("the match runs", () => seated().every(({ room }) => room!.match!.stage === "playing"))
        await c.act(seated().slice(0, 1))
        await c.world.sleep(12_000)
        assert.equal(names(seated()), next)
      }
    })
  })

  slow(it)("moves thirty tabs", () =>
    inClassroom({ replicas: 3 }, async (c) => {
      const ada = await gather(c, 30)
      assert.equal((await nodeOf(ada).move()).text, "[]")
      await c.until("all have moved", () => c.awake.every(({ room }) => room!.link === ada.room!.link))
      await c.settle(3)
      await c.act()
      await c.check()
    }))

  slow(it)(
    "takes all who wait along when one starts without the founder, who joins them later",
    () =>
      inClassroom({ replicas: 3 }, async (c) => {
        const [ada] = await c.join(1) as [Pupil]
        ada.freeze()
        const guests = Array.from({ length: 9 }, () => c.open())
        await c.until(
          "all wait together",
          () => guests.every(({ status }) => status?.waiting?.others.filter(Boolean).length === 8)
        )
        guests[8]!.status!.waiting!.startWithout()
        await c.settle(3)
        await c.act()
        ada.thaw()
        await c.until("the founder has joined them", () => ada.room!.players.length === 10)
      })
  )

  slow(it)("fetches a recording that needs many messages", () => {
    const notes = Array.from({ length: 20_000 }, (_, at) => at)
    return inClassroom({ replicas: 1, game: ledgerWith({ setup: () => ({ notes }) }) }, async (c) => {
      // The second replica's recording begins with the whole state.
      assert.deepEqual(await recorded(await gather(c, 2, 1)), { notes })
    })
  })
})
