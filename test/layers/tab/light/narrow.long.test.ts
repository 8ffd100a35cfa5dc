import { assert, it } from "vitest"
import { type Classroom, inClassroom } from "./Classroom.ts"
import { Freshness, heavy } from "./heavy.ts"

it("a replica that receives its first state over a narrow link disturbs nobody, and gets it once", () =>
  inClassroom({ game: heavy(), isMeet: true }, async (classroom) => {
    const { internet, world } = classroom
    const [ada] = await classroom.join(2)
    await ada!.room!.moves.note!({ note: 0, blob: 300_000 })
    const ofAda = new Freshness(world).watch(ada!.room!)
    const phone = classroom.open()
    phone.tab.narrow(50)
    await classroom.until("the phone plays", () => phone.isPlaying, 14_000)
    assert.equal(phone.role, "replica")
    assert.isBelow(internet.receivedBytes(phone.tab.homes[0]!), 600_000)
    assert.isBelow(ofAda().gapMs, 300)
    assert.equal(phone.room!.connection.epoch, 1)
  }))

it("a light client's checkpoints take a small share of a narrow link", () =>
  inClassroom({ game: heavy(), replicas: 1 }, async (classroom) => {
    const { internet, world } = classroom
    const [ada, phone] = await classroom.join(2)
    await ada!.room!.moves.note!({ note: 0, blob: 100_000 })
    await world.sleep(2_000)
    phone!.tab.narrow(50)
    await world.sleep(10_000)
    const before = internet.receivedBytes(phone!.tab.homes[0]!)
    for (let second = 0; second < 20; second++) await Promise.all([classroom.act([ada!]), world.sleep(1_000)])
    const share = (internet.receivedBytes(phone!.tab.homes[0]!) - before) / 50 / 20_000
    assert.isTrue(share > 0.08 && share < 0.3, `${share}`)
  }))

it.each([["the partner", 1], ["another replica", 2]])(
  "%s, on falling behind, loses its light clients and then its role",
  (_, at) =>
    inClassroom({ game: heavy(), replicas: 3, seed: 2 }, async (classroom) => {
      const { world } = classroom
      await classroom.join(7)
      await world.sleep(10_000)
      const slow = classroom.replicas[at]!
      while (!classroom.lights.some(({ room }) => room!.connection.servedBy === slow.room!.connection.node)) {
        await classroom.join(1)
        await world.sleep(10_000)
      }
      const freshness = new Freshness(world)
      const others = classroom.pupils.filter((one) => one !== slow).map(({ room }) => freshness.watch(room!))
      slow.tab.narrow(50)
      // 80 KB of events a second, which the views do not show.
      for (let tenth = 0; tenth < 100; tenth++) {
        for (let count = 0; count < 8; count++) {
          void classroom.host!.room!.moves.note!({ note: 0, pad: "x".repeat(950) })
        }
        await world.sleep(100)
        if (tenth === 60) others.forEach((reset) => reset())
      }
      assert.isBelow(Math.max(...others.map((worst) => worst().ageMs)), 500)
      // The new plan arrives after the backlog, which its link needs about half a minute for.
      await classroom.until("it is a light client", () => slow.role === "light", 40_000)
      assert.isBelow(Math.max(...others.map((worst) => worst().ageMs)), 500)
      assert.lengthOf(classroom.replicas, 3)
    })
)

/** The `narrow` pupil acts only while it plays. The others also act during a failover. */
const keepActing = async (classroom: Classroom, seconds: number, narrow: unknown) => {
  for (let second = 0; second < seconds; second++) {
    for (const pupil of classroom.awake) if (pupil !== narrow || pupil.isPlaying) pupil.act()
    await classroom.world.sleep(1_000)
  }
}

/** Narrows the link of one of the replicas, while everybody keeps acting. Returns that replica. */
const choke = async (classroom: Classroom, role: "host" | "follower", bytesPerMs: number, seconds: number) => {
  await classroom.world.sleep(12_000)
  const narrow = classroom.replicas.find(({ isHost }) => isHost === (role === "host"))!
  narrow.tab.narrow(bytesPerMs)
  await keepActing(classroom, seconds, narrow)
  return narrow
}

const confirmedOf = ({ notes }: Classroom["pupils"][number]) =>
  notes.filter(({ state }) => state === "confirmed").length

it.each([["host", 2], ["follower", 1]] as const)(
  "a %s on a 100 kbit/s link plays on as a follower, and only its connection is weak",
  (role, epoch) =>
    inClassroom({ isMeet: true }, async (classroom) => {
      const pupils = await classroom.join(3)
      const weak = new Set<unknown>()
      for (const pupil of pupils) pupil.room!.subscribe(({ connection }) => connection.isWeak && weak.add(pupil))
      const narrow = await choke(classroom, role, 12.5, 20)
      assert.isFalse(narrow.isHost)
      assert.isAbove(confirmedOf(narrow), 10)
      assert.isTrue(weak.has(narrow))
      for (const other of pupils.filter((one) => one !== narrow)) {
        assert.equal(confirmedOf(other), 20)
        assert.isUndefined(other.room!.connection.isWeak)
      }
      await classroom.check()
      assert.deepEqual(pupils.map(({ room }) => room!.connection.epoch), [epoch, epoch, epoch])
      narrow.tab.narrow(Infinity)
      await classroom.until("its connection is good", () => !narrow.room!.connection.isWeak, 8_000)
    })
)

it("the host stays if everybody's link is narrow", () =>
  inClassroom({ isMeet: true }, async (classroom) => {
    const pupils = await classroom.join(3)
    await classroom.world.sleep(12_000)
    for (const { tab } of pupils) tab.narrow(16)
    await choke(classroom, "host", 16, 20)
    assert.isTrue(pupils.some(({ room }) => room!.connection.isWeak))
    assert.deepEqual(pupils.map(({ room }) => room!.connection.epoch), [1, 1, 1])
    for (const { tab } of pupils) tab.narrow(Infinity)
    await classroom.check()
  }))

it.each(["host", "follower"] as const)(
  "a %s whose link is too narrow waits, and the others play on",
  (role) =>
    inClassroom({ isMeet: true }, async (classroom) => {
      await classroom.join(3)
      const narrow = await choke(classroom, role, 3, 40)
      assert.isTrue(narrow.status!.isReconnecting)
      for (const other of classroom.pupils) if (other !== narrow) assert.isAbove(confirmedOf(other), 35)
      narrow.tab.narrow(Infinity)
      await classroom.check()
      await classroom.until("its notice is gone", () => !narrow.status!.isReconnecting, 1_000)
    })
)

it.each([["close", 3_000], ["crash", 25_000]] as const)(
  "the last player continues after a %s of the other, whose link was narrow",
  (how, withinMs) =>
    inClassroom({ game: heavy(0) as never, isMeet: true }, async (classroom) => {
      const [ada] = await classroom.join(2)
      const narrow = await choke(classroom, "follower", 6, 8)
      narrow.tab.narrow(Infinity)
      await classroom.world.sleep(100)
      narrow.close(how)
      const note = ada!.act()
      await classroom.until("her move is confirmed", () => note.state === "confirmed", withinMs)
      await classroom.check()
    })
)

it.each([["close", 4, 2], ["crash", 4, 3], ["close", 6, 6], ["close", 9, 10], ["crash", 9, 11]] as const)(
  "a deposed host undoes nothing after a %s of another replica (%i bytes/ms, seed %i)",
  (how, bytesPerMs, seed) =>
    inClassroom({ isMeet: true, seed }, async (classroom) => {
      await classroom.join(3)
      const narrow = await choke(classroom, "host", bytesPerMs, 15)
      classroom.replicas.find((one) => one !== narrow)!.close(how)
      await keepActing(classroom, 25, narrow)
      narrow.tab.narrow(Infinity)
      await classroom.check()
    })
)
