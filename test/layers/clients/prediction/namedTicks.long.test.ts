/** Inputs count at the tick that they name, and a client that names the wrong ones gains nothing and harms nobody. */
import { Context, Effect, Layer } from "effect"
import { assert, describe, it } from "vitest"
import * as VirtualClients from "../../../../src/layers/node/virtual/VirtualClients.ts"
import * as VirtualNode from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { type InputNumber, mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { withPools } from "../../../browser/client/pools.ts"
import { World } from "../../tab/evenings/World.ts"
import { byHand, promise, stamping, type Stamps, startServers, tickMs } from "./byHand.ts"

const inWorld = (story: (world: World) => Promise<void>) => () => {
  const world = new World(1)
  return world.run(() => story(world))
}

type Hand = Awaited<ReturnType<typeof byHand>>

const holdsEarlyAndAppliesLate = async (world: World, hand: Hand) => {
  const first = await hand.nextView()
  hand.send(1, [first + 5, first + 5, first + 9])
  await world.sleep(2 * tickMs)
  hand.send(1, [first + 3, first + 3, first + 3])
  await world.sleep(10 * tickMs)
  const second = await hand.nextView()
  hand.send(4, [second - 3, second - 2])
  await world.sleep(3 * tickMs)
  assert.deepEqual(hand.landed(), [first + 5, first + 5, first + 9, second + 1, second + 1])
}

describe("an input that names its tick", () => {
  it(
    "waits if it is early and counts at once if it is late, at the host and through a follower",
    inWorld(async (world) => {
      const { servers } = await startServers(world, stamping(true), 2)
      for (const [index, { endpoint }] of servers.entries()) {
        await holdsEarlyAndAppliesLate(world, await byHand(world, endpoint(), "ab"[index]!))
      }
    })
  )

  it("does so through a gateway", () =>
    withPools(async ({ pool, world }) =>
      holdsEarlyAndAppliesLate(world, await byHand(world, (await pool(stamping(true))).endpoint, "a"))
    ))

  it(
    "waits if it came over UDP",
    inWorld(async (world) => {
      const game = stamping(true)
      const { lan, servers } = await startServers(world, game, 1)
      const { cluster } = Context.unsafeGet(servers[0]!.services, ClusterConfig)
      await promise(
        world,
        Effect.gen(function*() {
          const layer = VirtualClients.layer(lan, {
            machine: VirtualNode.peerIdOf(9),
            cluster,
            games: { stamps: game }
          })
          const client = Context.get(yield* Layer.build(layer), GameClient)
          const player = { token: "a".repeat(32) as SeatToken, profile: { name: "A", color: "#e8503a" } }
          const held = yield* client.take(mainRoom, player)
          let seen: Stamps = { tick: 0, landed: [] }
          yield* client.follow(mainRoom, ({ view }) => seen = view.game as Stamps)
          yield* Effect.sleep(4 * tickMs)
          const tick = seen.tick + 8
          yield* held.input([[1 as InputNumber, 1]], [tick])
          yield* Effect.sleep(15 * tickMs)
          return () => assert.deepEqual(seen.landed, [[held.seat, 1, tick]])
        })
      ).then((check) => check())
    })
  )

  it(
    "keeps its tick across a handover, without being resent",
    inWorld(async (world) => {
      const { servers: [host, heir] } = await startServers(world, stamping(true), 2)
      const hand = await byHand(world, heir!.endpoint(), "a")
      const [clock, epoch] = [await hand.nextView(), hand.epoch()]
      hand.send(1, [clock + 12, clock + 15])
      await world.sleep(tickMs)
      await host!.retire()
      await world.sleep(1_000)
      assert.deepEqual([hand.epoch(), hand.landed()], [epoch + 1, [clock + 12, clock + 15]])
    })
  )

  it(
    "does not hold up a newer one after a failover",
    inWorld(async (world) => {
      const { servers: [host, heir] } = await startServers(world, stamping(true), 2)
      const hand = await byHand(world, heir!.endpoint(), "a")
      const [before, epoch] = [await hand.nextView(), hand.epoch()]
      hand.send(1, [before + 20])
      await world.sleep(tickMs)
      host!.freeze()
      assert.isTrue(await world.until(() => hand.epoch() > epoch, 5_000))
      const clock = await hand.nextView()
      hand.send(1, [before + 20, clock + 2])
      await world.sleep(4 * tickMs)
      assert.deepEqual(hand.landed(), [clock + 2, clock + 2])
    })
  )

  it(
    "counts at once in a game without prediction",
    inWorld(async (world) => {
      const { servers } = await startServers(world, stamping(false), 2)
      const hand = await byHand(world, servers[1]!.endpoint(), "a")
      const clock = await hand.nextView()
      hand.send(1, [clock + 9])
      await world.sleep(3 * tickMs)
      assert.deepEqual(hand.landed(), [clock + 1])
    })
  )
})

describe.each([0, 3])("with an input delay of %i, a client that names wrong ticks", (inputDelayTicks) => {
  const withTwo = (story: (world: World, honest: Hand, other: Hand) => Promise<void>) =>
    inWorld(async (world) => {
      const { servers: [host] } = await startServers(world, stamping({ inputDelayTicks }), 1)
      const [honest, other] = [await byHand(world, host!.endpoint(), "a"), await byHand(world, host!.endpoint(), "b")]
      // The server has measured both round trips by then.
      await world.sleep(6_000)
      await story(world, honest, other)
    })

  it(
    "is no earlier than an honest one",
    withTwo(async (world, honest, other) => {
      const ways: ReadonlyArray<(clock: number) => ReadonlyArray<number> | undefined> = [
        () => undefined,
        () => [0, 0],
        (clock) => [clock - 40, clock - 40],
        (clock) => [clock - 1, clock - 1],
        (clock) => [clock + 15, clock - 9],
        (clock) => [clock + 30, clock + 1e6],
        ...inputDelayTicks === 0 ? [] : [(clock: number) => [clock + 1, clock + 2]]
      ]
      const expected: Array<number> = []
      for (const ticksAt of ways) {
        const clock = await honest.nextView()
        const [first, tick] = [expected.length + 1, clock + 1 + inputDelayTicks]
        honest.send(first, [tick, tick])
        other.send(first, ticksAt(clock), 2)
        expected.push(tick, tick)
        await world.sleep(6 * tickMs)
      }
      assert.deepEqual([honest.landed(), other.landed()], [expected, expected])
    })
  )

  it(
    "is not heard if they are no ticks, and is disconnected if it insists",
    withTwo(async (world, honest, other) => {
      const clock = await honest.nextView()
      const wrong = [[-1], [clock + 0.5], [NaN], [Infinity], [2 ** 60], ["soon"], [null], [], [clock, clock], clock]
      for (const ticks of wrong) other.send(1, ticks, 1)
      honest.send(1, [clock + 4])
      await world.sleep(6 * tickMs)
      assert.deepEqual([honest.landed(), other.landed(), other.isClosed], [[clock + 4], [], false])
      for (let count = 0; count < 32; count++) other.send(1, [-1])
      await world.sleep(tickMs)
      assert.deepEqual([other.isClosed, honest.isClosed], [true, false])
    })
  )

  it(
    "fills only its own queue, with 64 inputs for a second at most",
    withTwo(async (world, honest, other) => {
      const clock = await honest.nextView()
      const last = clock + 1 + inputDelayTicks + 1_000 / tickMs
      for (let first = 1; first < 640; first += 64) other.send(first, Array(64).fill(last))
      const ticks = Array.from({ length: 16 }, (_, index) => clock + 4 + index)
      honest.send(1, ticks)
      await world.sleep(3_000)
      assert.deepEqual(honest.landed(), ticks)
      assert.deepEqual(other.landed(), Array.from({ length: 64 }, (_, index) => last + Math.floor(index / 4)))
    })
  )
})

it(
  "does not add the input delay to the way of a distant client",
  inWorld(async (world) => {
    const { servers: [host] } = await startServers(world, stamping({ inputDelayTicks: 3 }), 1)
    const hand = await byHand(world, host!.endpoint(110), "a")
    await world.sleep(6_000)
    const clock = await hand.nextView()
    hand.send(1, [clock + 5])
    await world.sleep(10 * tickMs)
    assert.deepEqual(hand.landed(), [clock + 5])
  })
)
