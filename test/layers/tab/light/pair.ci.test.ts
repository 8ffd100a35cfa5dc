import { assert, it } from "vitest"
import { slow } from "../../../setup/slow.ts"
import { Browser } from "../evenings/Browser.ts"
import { type Classroom, inClassroom, ledgerGame, steplessGame } from "./Classroom.ts"
import { gather, mishaps, playFor, run } from "./pairStories.ts"

for (const mishap of Object.keys(mishaps) as Array<keyof typeof mishaps>) {
  for (const tabs of [2, 3, 8]) {
    for (let victim = 0; victim < Math.min(tabs, 4); victim++) {
      const name = `tab ${victim} of ${tabs} is ${mishap}`
      const scenario = { tabs, mishap, victim }
      ;(tabs === 2 && victim === 0 ? it : slow(it))(`no move is lost when ${name}`, () => run(scenario), 120_000)
      slow(it)(
        `no move is lost when ${name}, and meet restarts`,
        () => run({ ...scenario, restartsMeet: true }, { game: ledgerGame, isMeet: true }),
        120_000
      )
    }
  }
}

const game = steplessGame
const guestOf = (c: Classroom) => c.replicas.find(({ isHost }) => !isHost)!

it.each(["host", "partner"])(
  "continues without a click when the %s crashes",
  (who) =>
    inClassroom({ game }, async (c) => {
      await gather(c, 2)
      ;(who === "host" ? c.host! : guestOf(c)).crash()
      const note = c.awake[0]!.act()
      await c.until("the move is confirmed", () => note.state === "confirmed", 3_000)
      await c.check()
    })
)

it.each(["host", "partner"])(
  "needs no witness when the %s closes its tab",
  (who) =>
    inClassroom({ game, hasWitness: false }, async (c) => {
      await gather(c, 2)
      ;(who === "host" ? c.host! : guestOf(c)).close()
      const note = c.awake[0]!.act()
      await c.until("the move is confirmed", () => note.state === "confirmed", 2_000)
      await c.check()
    })
)

it("needs no witness when a tab of the same browser crashes", () =>
  inClassroom({ game, hasWitness: false }, async (c) => {
    const browser = new Browser("shared")
    for (const _ of [1, 2]) {
      const pupil = c.open({}, browser)
      await c.until("it plays", () => pupil.isPlaying)
    }
    await c.act()
    await c.world.sleep(2_000)
    c.host!.crash()
    await c.act()
    await c.check()
  }))

it.each([["there is no witness", false], ["meet is down", true]])(
  "asks the player when the host crashes and %s",
  (_, hasWitness) =>
    inClassroom({ game, hasWitness }, async (c) => {
      await gather(c, 2)
      const [host, guest] = [c.host!, guestOf(c)]
      if (hasWitness) c.internet.stopMeet()
      host.crash()
      const note = guest.act()
      await c.until("the player is asked", () => guest.absence !== null)
      assert.deepEqual([guest.absence!.names, note.state], [[host.name], "pending"])
      guest.continueWithout()
      await c.until("the move is confirmed", () => note.state === "confirmed")
      await c.check()
    })
)

it("pairs again for the next run of meet", () =>
  inClassroom({ game }, async (c) => {
    await gather(c, 2)
    c.world.after(1_000, c.internet.stopMeet())
    await playFor(c, 3_000)
    c.host!.crash()
    await c.act()
    await c.check()
  }))

it("gives a reopened tab no grant", () =>
  inClassroom({ game }, async (c) => {
    await gather(c, 2)
    const [host, guest] = [c.host!, guestOf(c)]
    for (const pupil of [host, guest]) pupil.crash()
    guest.reopen()
    await c.until("the player is asked", () => guest.absence !== null)
    host.reopen()
    await c.check()
  }))

it("suspects nobody while the page of the only replica is blocked", () =>
  inClassroom({ game: ledgerGame, replicas: 1 }, async (c) => {
    await c.join(2)
    const [host, guest] = c.pupils
    let wasAway = false
    host!.room!.subscribe(() => wasAway ||= host!.room!.players.some(({ away }) => away))
    const end = host!.block()
    await c.world.sleep(2_000)
    end()
    await c.act([guest!])
    await c.world.sleep(2_000)
    assert.isFalse(wasAway)
  }))

it("lets guests continue if the only replica closes just after they came", () =>
  inClassroom({ game, replicas: 1 }, async (c) => {
    const [host] = await c.join(1)
    const guests = [c.open(), c.open(), c.open()]
    while (!guests.some(({ isPlaying }) => isPlaying)) await c.world.sleep(1)
    host!.close()
    await c.choose()
    await c.settle()
    await c.act()
  }))
