/** Stories about quotas. All players use one server or gateway, and by default one address. */
import { Layer } from "effect"
import { strict as assert } from "node:assert"
import * as ServerFile from "../../../../src/layers/hosting/backend/ServerFile.ts"
import { limitsOf } from "../../../../src/layers/hosting/process/NodeLimits.ts"
import type { PerAddress } from "../../../../src/services/clients/AddressLimits.ts"
import { ofServer } from "../../../../src/services/clients/Capacity.ts"
import { failureOf, type Guests, withGuests } from "../../../matrix/guests.ts"
import type { Way } from "../../../matrix/modes.ts"
import { market, shop } from "./shop.ts"

const game = market("tick")
const backend = (perAddress: Partial<PerAddress> = {}, roomsMax?: number) =>
  Layer.merge(
    ServerFile.layer({ onAuth: ({ token }) => ({ id: token! }), onEffect: () => 0 }),
    limitsOf({ perAddress, roomsMax }, ofServer)
  ) as Layer.Layer<never>

const as = ({ join }: Guests, token: string, address = "192.0.2.1") => (options: Parameters<typeof join>[0]) =>
  join({ token, address, entrance: 0, ...options })

const isRefused = async (joining: Promise<unknown>) => assert.match(await failureOf(joining), /^address/, "admitted")

export const stories = {
  "forty accounts share an address, and one account has one quota at all addresses": (way: Way) =>
    withGuests(way, game, backend(), async (guests, _, logs) => {
      await Promise.all(Array.from({ length: 40 }, (_, at) => as(guests, `p${at}`)({ room: `r${at % 10}` })))
      let addresses = 1
      const ada = (room: string, spectate = false) => as(guests, "ada", `192.0.2.${++addresses}`)({ room, spectate })
      for (let at = 0; at < 4; at++) await ada(`own${at}`)
      await isRefused(ada("fifth"))
      for (let at = 0; at < 4; at++) await ada(`r${at}`)
      await isRefused(ada("r5"))
      for (let at = 0; at < 8; at++) await ada("r5", true)
      assert.match(await failureOf(ada("r5", true)), /^busy: .*limit of connections/)
      assert.match(logs.join("\n"), /quota reached.*account=ada.*quota=seats/)
    }),

  "an explicit quota holds for an address, even if it equals the default": (way: Way) =>
    withGuests(way, shop, backend({ rooms: 4 }), async (guests) => {
      for (let at = 0; at < 4; at++) await as(guests, `p${at}`)({ room: `r${at}` })
      await isRefused(as(guests, "ada")({ room: "fifth" }))
      await isRefused(as(guests, "ada")({ room: "fifth", spectate: true, options: { size: 3 } }))
    }),

  "a room's charge passes to the player who stays": (way: Way) =>
    withGuests(way, shop, backend({ rooms: 1 }), async (guests, world) => {
      const [ada, bo] = [as(guests, "ada"), as(guests, "bo", "192.0.2.2")]
      const [first, second] = [await ada({ quickMatch: true }), await bo({ quickMatch: true })]
      assert.equal(first.id, second.id)
      first.leave()
      ;(await ada({ unlisted: true })).close()
      await isRefused(bo({ unlisted: true }))
      await world.sleep(12_000)
      await isRefused(ada({ unlisted: true }))
      await ada({ room: "listed" })
    }),

  "leaving frees a lobby's quota, but a loop cannot fill the server": (way: Way) =>
    withGuests(way, shop, backend({ rooms: 1 }, 24), async (guests) => {
      for (let at = 0; at < 7; at++) (await as(guests, "ada")({ room: `r${at}` })).leave()
      await isRefused(as(guests, "ada")({ room: "more" }))
      await as(guests, "bo", "192.0.2.2")({ room: "more" })
    }),

  "a player or a TV that leaves a room with a code can open another at once": (way: Way) =>
    withGuests(way, shop, backend({ unlisted: 1 }), async (guests) => {
      const open = (spectate: boolean) => as(guests, "ada")({ unlisted: true, spectate })
      for (const spectate of [false, true, false, true]) (await open(spectate)).leave()
      ;(await open(true)).close()
      await isRefused(open(true))
    }),

  "each player gets a bot, or the reason why not": (way: Way) =>
    withGuests(way, shop, backend({ bots: 1 }), async (guests, world) => {
      const errors: Array<string> = []
      const rooms = await Promise.all(
        Array.from(
          { length: 10 },
          (_, at) => as(guests, `p${at}`, `192.0.2.${at}`)({ room: `r${at}`, options: { size: at === 0 ? 1 : 3 } })
        )
      )
      const spectator = await as(guests, "ada")({ room: "r1", spectate: true })
      for (const room of [...rooms, spectator]) room.onError(({ message }) => errors.push(message))
      for (const room of [...rooms, rooms[1]!, spectator]) room.addBot()
      await world.sleep(2_000)
      assert.deepEqual(rooms.map(({ players }) => players.length), [1, ...Array(9).fill(2)])
      assert.match(errors.sort().join("\n"), /^.*are taken\.\n.*with a seat.*\n.*limit of bots\.$/)
    })
}

const lasting = market("tick", { lifetime: { roomMs: 86_400_000 } })

export const sleepingRooms = () =>
  withGuests("runners", lasting, backend({ rooms: 1, seats: 1, sleeping: 2 }), async (guests, world) => {
    const ada = as(guests, "ada")
    for (const room of ["a", "b"]) {
      ;(await ada({ room })).close()
      await world.sleep(20_000)
    }
    await isRefused(ada({ room: "c" })) // The other gateway knows neither room. A visit uses no quota there, and needs none.
    ;(await ada({ room: "a", entrance: 1 })).close()
    await ada({ room: "c", entrance: 1 })
    assert.equal((await ada({ room: "b", entrance: 1 })).seat, 1)
  })
