import { assert, it } from "vitest"
import { inClassroom } from "./Classroom.ts"
import { Freshness, heavy } from "./heavy.ts"

it("a replica that receives its first state over a narrow link disturbs nobody, and gets it once", () =>
  inClassroom({ game: heavy(), isMeet: true }, async (classroom) => {
    const { internet, world } = classroom
    const [ada] = await classroom.join(2)
    await ada!.room!.send({ note: 0, blob: 300_000 } as never)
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
    await ada!.room!.send({ note: 0, blob: 100_000 } as never)
    await world.sleep(2_000)
    phone!.tab.narrow(50)
    await world.sleep(10_000)
    const before = internet.receivedBytes(phone!.tab.homes[0]!)
    for (let second = 0; second < 20; second++) await Promise.all([classroom.act([ada!]), world.sleep(1_000)])
    const share = (internet.receivedBytes(phone!.tab.homes[0]!) - before) / 50 / 20_000
    assert.isTrue(share > 0.08 && share < 0.3, `${share}`)
  }))

it("a replica that falls behind loses its light clients, and then its role", () =>
  inClassroom({ game: heavy(), replicas: 3, seed: 2 }, async (classroom) => {
    const { world } = classroom
    await classroom.join(7)
    await world.sleep(10_000)
    const nodeOf = ({ room }: typeof classroom.pupils[number]) => room!.connection.node
    const slow = classroom.replicas.find((one) =>
      !one.isHost && classroom.lights.some(({ room }) => room!.connection.servedBy === nodeOf(one))
    )!
    const freshness = new Freshness(world)
    const others = classroom.pupils.filter((one) => one !== slow).map(({ room }) => freshness.watch(room!))
    slow.tab.narrow(50)
    // 80 KB of events a second, which the views do not show.
    for (let tenth = 0; tenth < 100; tenth++) {
      for (let count = 0; count < 8; count++) {
        void classroom.host!.room!.send({ note: 0, pad: "x".repeat(950) } as never)
      }
      await world.sleep(100)
      if (tenth === 60) others.forEach((reset) => reset())
    }
    assert.isBelow(Math.max(...others.map((worst) => worst().ageMs)), 500)
    // The new plan arrives after the backlog, which its link needs about half a minute for.
    await classroom.until("it is a light client", () => slow.role === "light", 40_000)
    assert.isBelow(Math.max(...others.map((worst) => worst().ageMs)), 500)
    assert.lengthOf(classroom.replicas, 3)
  }))
