/** Effects and results, from the public client to the server file and back. */
import { assert, describe, it } from "vitest"
import { refuse } from "../../../../src/server/index.ts"
import { type Guests, withGuests } from "../../../matrix/guests.ts"
import { market, shop } from "./shop.ts"

const waiting = async (guests: Guests) =>
  (await guests.running.status(await guests.running.host("a"))).rooms.find(({ room }) => room === "a")!.effects

describe.each([["Raft", "tick"], ["Raft", "committed"], ["runners", "tick"]] as const)(
  "%s, %s",
  (way, ordering) => {
    it("repeats an effect with one key through failures and a failover, and gives the rules its answer once", () => {
      const calls: Array<{ item: number; key: string }> = []
      let isDown = true
      const onEffect = ({ item }: { item: number }, { key }: { key: string }) => {
        calls.push({ item, key })
        if (item === 2) return refuse("Sold out.")
        if (isDown) throw new Error("connection refused")
        return 10 * item
      }
      return withGuests(way, market(ordering), { onEffect }, async (guests, world, logs) => {
        const room = await guests.join({ room: "a" })
        await Promise.all([room.moves.buy({ item: 1 }), room.moves.buy({ item: 2 })])
        await world.sleep(1_500)
        assert.deepEqual(room.view.log, ["2: Sold out."])
        assert.deepEqual(await waiting(guests), { pending: 1, isFull: false })
        await guests.running.killHost("a")
        isDown = false
        await world.sleep(8_000)
        await room.moves.buy({ item: 3 })
        await world.sleep(1_000)
        assert.deepEqual(room.view.log, ["2: Sold out.", "1: 10", "3: 30"])
        const keysOf = (item: number) => calls.filter((one) => one.item === item).map(({ key }) => key)
        assert.isAbove(keysOf(1).length, 3)
        assert.deepEqual([1, 2, 3].map((item) => new Set(keysOf(item)).size), [1, 1, 1])
        assert.lengthOf([...keysOf(2), ...keysOf(3)], 2)
        assert.notEqual(keysOf(1)[0]!.split("-")[0], keysOf(3)[0]!.split("-")[0])
        assert.match(logs.join("\n"), /effect failed for good.*Sold out/)
      })
    })

    it("pauses a room whose queue is full, and keeps the effects of a room that ends", () => {
      const sold = new Set<number>()
      let open = () => {}
      let gate = new Promise<void>((resolve) => open = resolve)
      const onEffect = ({ sale }: { sale: number }) => gate.then(() => sold.add(sale).size)
      return withGuests(way, market(ordering), { onEffect }, async (guests, world, logs) => {
        const room = await guests.join({ room: "a" })
        const errors: Array<string> = []
        room.onError(({ reason }) => errors.push(reason))
        await room.moves.buy({ item: 1, times: 256 })
        const next = room.moves.buy({ item: 2 })
        await world.sleep(1_000)
        assert.deepEqual([room.view.sales, await waiting(guests)], [256, { pending: 256, isFull: true }])
        assert.match(logs.join("\n"), /room paused/)
        open()
        await next
        await world.until(() => sold.size === 257, 5_000)
        gate = new Promise((resolve) => open = resolve)
        await room.moves.buy({ item: 3, times: 2 })
        await room.moves.fail().catch(() => {})
        await world.sleep(1_000)
        assert.deepEqual([errors, sold.size], [["ended"], 257])
        open()
        await room.join()
        assert.deepEqual([sold.size, room.view.sales], [259, 0])
      })
    })

    it("shows latecomers nothing of an ended room that still has effects", () => {
      const gates: Array<() => void> = []
      const onEffect = () => new Promise<number>((resolve) => gates.push(() => resolve(0)))
      return withGuests(way, market(ordering), { onEffect }, async (guests, world) => {
        const room = await guests.join({ room: "a", entrance: 0 })
        room.onError(() => {})
        await room.moves.buy({ item: 1, times: 2 })
        await room.moves.fail().catch(() => {})
        await world.sleep(500)
        const salesAtFirst = [0, 1].map((entrance) =>
          guests.join({ room: "a", entrance, spectate: true }).then(({ view }) => view.sales)
        )
        for (let step = 0; step < 3; step++) {
          await world.sleep(500)
          gates.shift()?.()
        }
        await room.join()
        assert.deepEqual(await Promise.all(salesAtFirst), [0, 0])
      })
    })
  }
)

it.each(["Raft", "runners"] as const)("%s: a match's result names its accounts, also those that left", (way) => {
  const results: Array<unknown> = []
  const hooks = {
    onAuth: ({ token }: { token: string | null }) => ({ id: `id-${token}`, name: token! }),
    onEffect: () => 0,
    onMatchEnd: (result: unknown) => void results.push(result)
  }
  return withGuests(way, shop, hooks, async (guests, world) => {
    const rooms = []
    for (const token of ["Ada", "Bo", "Cy"]) rooms.push(await guests.join({ room: "a", token, options: { size: 3 } }))
    for (const room of rooms) room.setReady()
    await world.until(() => rooms[0]!.match!.stage === "playing", 10_000)
    rooms[1]!.leave()
    await world.sleep(500)
    await rooms[2]!.moves.kick({ seat: 1, wins: true })
    rooms[0]!.onError(() => {})
    await world.sleep(3_000)
    const player = (seat: number, name: string, score: number | null) => (
      {
        seat,
        id: `id-${name}`,
        name,
        bot: false,
        score,
        left: seat < 3,
        exit: seat < 3 ? "left" : null,
        place: seat < 3 ? 2 : 1,
        ratingChange: null
      }
    )
    const players = [player(1, "Ada", null), player(2, "Bo", null), player(3, "Cy", 1)]
    assert.deepEqual(results, [{
      round: 1,
      options: { size: 3 },
      winner: 3,
      winners: [3],
      rated: false,
      voided: false,
      players
    }])
  })
})

it("runners deliver a stored effect after they have all restarted, although nobody returns to its room", () => {
  const sold: Array<number> = []
  let isDown = true
  const onEffect = ({ item }: { item: number }) => isDown ? Promise.reject(new Error("down")) : sold.push(item)
  return withGuests("runners", market("tick"), { onEffect }, async (guests, world) => {
    const room = await guests.join({ room: "a" })
    await room.moves.buy({ item: 7 })
    room.leave()
    await world.sleep(5_000)
    guests.running.kill("A", "B", "C")
    await guests.running.start("A", "B", "C")
    isDown = false
    await world.sleep(15_000)
    assert.deepEqual(sold, [7])
  })
})
