/** The inputs of the public client count at the tick at which its frames showed them, whatever lies on their way. */
import { assert, it } from "vitest"
import { connectIn } from "../../../../src/browser/client/connect.ts"
import { type Endpoint, type Room, simulateNetwork } from "../../../../src/browser/client/index.ts"
import { withPools } from "../../../browser/client/pools.ts"
import { Browser, WebStorage } from "../../tab/evenings/Browser.ts"
import { internetIn, Tab } from "../../tab/evenings/Tab.ts"
import { Thread, World } from "../../tab/evenings/World.ts"
import { promise, stamping, startServers } from "./byHand.ts"

type Game = ReturnType<typeof stamping>

const join = (world: World, game: Game, endpoint: Endpoint) =>
  connectIn(
    { game, transport: { endpoints: async () => [endpoint] }, storage: new WebStorage() },
    null,
    new Thread(world).clock
  )

/** Presses a key `count` times. Returns by how many ticks each input missed the frame of its moment, and the last depth. */
const press = async (world: World, room: Room<Game>, count: number) => {
  const own = () => room.view.landed.filter(([seat]) => seat === room.seat)
  const before = own().length
  const drawn: Array<number> = []
  for (let index = 0; index < count; index++) {
    await world.sleep(113)
    room.setInput(before + index)
    drawn.push(room.frame().view.tick)
  }
  const { depthTicks } = room.frame().prediction!
  assert.isTrue(await world.until(() => own().length === before + count, 1_000))
  assert.deepEqual(own().map(([, input]) => input), own().map((_, index) => index))
  return { depthTicks, missed: own().slice(before).map(([, , tick], index) => tick - drawn[index]!) }
}

/** The first inputs teach the client the delay that its pings do not see. */
const isPunctual = async (world: World, room: Room<Game>, depthTicksMax: number) => {
  await press(world, room, 30)
  const { depthTicks, missed } = await press(world, room, 100)
  assert.isAtMost(missed.filter((ticks) => ticks !== 0).length, 2, `${missed}`)
  assert.isAtMost(depthTicks, depthTicksMax)
}

it("covers the way to a distant host, and the host's wait for its follower", () => {
  const [world, game] = [new World(1), stamping(true)]
  return world.run(async () => {
    const { lan, servers } = await startServers(world, game, 2, 40)
    await promise(world, lan.setConditions({ jitterMs: 30 }))
    const rooms = await Promise.all(servers.map(({ endpoint }) => join(world, game, endpoint(30))))
    await Promise.all(rooms.map((room) => isPunctual(world, room, 7)))
  })
})

it("covers the way through a gateway, and the runner's wait for its standby", () =>
  withPools(async ({ join, lan, pool, promise, world }) => {
    const game = stamping(true)
    const pools = [await pool(game), await pool(game)]
    await promise(lan.setConditions({ latencyMs: 30 }))
    await world.sleep(5_000)
    await isPunctual(world, await join(game, () => pools) as Room<Game>, 6)
  }))

it("applies the input delay to both tabs, including the host's", () => {
  const [world, game] = [new World(1), stamping({ inputDelayTicks: 3 })]
  return world.run(async () => {
    const internet = await internetIn(world)
    const first = new Tab(world, internet, new Browser(""), "A")
    const rooms = [await first.host({ game, name: "A" })]
    rooms.push(await new Tab(world, internet, new Browser(""), "B", first.url).host({ game, name: "B" }))
    await world.sleep(6_000)
    for (const { missed } of await Promise.all(rooms.map((room) => press(world, room, 30)))) {
      assert.deepEqual(missed, Array(30).fill(3))
    }
  })
})

it.each(["server", "tab"])("lets the input delay shorten the prediction under simulateNetwork, at a %s", (where) => {
  const [world, game] = [new World(1), stamping({ inputDelayTicks: 3 })]
  return world.run(async () => {
    const room = where === "tab"
      ? await new Tab(world, await internetIn(world), new Browser(""), "A").host({ game, name: "A" })
      : await join(world, game, (await startServers(world, game, 1)).servers[0]!.endpoint(1, true))
    simulateNetwork(room, { delay: 100 })
    await world.sleep(20_000)
    const { depthTicks, missed } = await press(world, room, 40)
    assert.deepEqual(missed, Array(40).fill(3))
    assert.isAtMost(depthTicks, 3)
  })
})

it("keeps its inputs in step through a failover", () => {
  const [world, game] = [new World(1), stamping(true)]
  return world.run(async () => {
    const { servers: [host, heir] } = await startServers(world, game, 3)
    const room = await join(world, game, heir!.endpoint(30))
    await world.sleep(2_000)
    const { epoch } = room.connection
    world.after(500, host!.freeze)
    const { depthTicks, missed } = await press(world, room, 25)
    assert.isAbove(room.connection.epoch, epoch)
    // Those that were on their way to the old host may be late, but none waits longer than it was shown to.
    assert.isAtMost(missed.filter((ticks) => ticks !== 0).length, 2, `${missed}`)
    assert.isAtMost(depthTicks, 4)
  })
})
