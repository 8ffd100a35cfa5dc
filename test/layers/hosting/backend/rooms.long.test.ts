/** Quick match, codes and the lobby, through the public client. */
import { assert, describe, it } from "vitest"
import type { Room } from "../../../../src/browser/client/index.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { failureOf, withGuests } from "../../../matrix/guests.ts"
import { WebStorage } from "../../tab/evenings/Browser.ts"
import { market, shop } from "./shop.ts"

const hooks = { onEffect: () => 0 }
const sizesOf = (rooms: ReadonlyArray<Room>) =>
  [...new Set(rooms.map(({ id }) => id))].map((id) =>
    rooms.filter((room) => room.id === id && room.seat !== null).length
  )
const codeOf = (room: Room) => {
  let code = ""
  room.offerCode((offer) => code = offer.code)
  return code
}

describe.each(["Raft", "runners"] as const)("%s", (way) => {
  it("quick match fills rooms by their options, refills a seat and survives its owner", () =>
    withGuests(way, shop, hooks, async (guests, world) => {
      const ask = (size: number, more = {}) => guests.join({ quickMatch: true, options: { size }, ...more })
      const rooms = await Promise.all([2, 3, 2, 3, 2, 3, 2].map((size) => ask(size)))
      assert.sameMembers(sizesOf(rooms), [2, 2, 3])
      rooms[1]!.leave()
      await world.sleep(12_000)
      assert.equal((await ask(3)).id, rooms[3]!.id)

      const storage = new WebStorage()
      const waiting = await ask(4, { storage })
      waiting.close()
      const reloaded = await ask(4, { storage })
      assert.deepEqual([reloaded.id, reloaded.seat], [waiting.id, 1])
      const later = Promise.all([4, 4, 4].map((size) => ask(size)))
      await guests.running.killHost("main")
      assert.deepEqual(sizesOf([reloaded, ...await later]), [4])
      await world.sleep(2_000)
      assert.deepEqual(reloaded.rooms.map(({ id }) => id).filter((id) => id !== "main"), [reloaded.id])
    }))

  it("quick match keeps the seat of a player who is briefly away, and offers it once it has lapsed", () =>
    withGuests(way, shop, hooks, async (guests, world) => {
      const ask = (more = {}) => guests.join({ quickMatch: true, options: { size: 2 }, ...more })
      const storage = new WebStorage()
      const [ada, bo] = [await ask({ storage }), await ask()]
      ada.close()
      await world.sleep(4_000)
      assert.isTrue(bo.players[0]!.away)
      const others = [await ask(), await ask()]
      assert.notInclude(others.map(({ id }) => id), bo.id)
      assert.match(await failureOf(guests.join({ room: bo.id })), /^full/)
      const back = await ask({ storage })
      assert.deepEqual([back.id, back.seat], [bo.id, 1])
      back.close()
      await world.sleep(15_000)
      assert.equal((await ask()).id, bo.id)
    }))

  it("an unlisted room is found only by its code, which lasts while a spectator shows it", () =>
    withGuests(way, shop, hooks, async (guests, world) => {
      const storage = new WebStorage()
      const create = () => guests.join({ unlisted: true, spectate: true, storage, options: { size: 3 } })
      const first = await create()
      const code = codeOf(first)
      first.close()
      const tv = await create()
      tv.onRollback(() => assert.fail("the room was reopened"))
      const stranger = await guests.join()
      await world.sleep(62_000)
      const guest = await guests.join({ code: code.toLowerCase().replace("-", " ") })
      await world.sleep(1_500)
      assert.deepEqual([codeOf(tv), tv.players.length, guest.match!.options], [code, 1, { size: 3 }])
      assert.deepEqual(stranger.rooms.map(({ id }) => id), ["main"])
      assert.throws(() => codeOf(stranger), /unlisted/)
      assert.match(await failureOf(stranger.join({ code: "AAA-AAA" })), /^no-room: No room has this code/)
      assert.match(await failureOf(stranger.join({ code: "AA" })), /^invalid/)
      assert.match(await failureOf(stranger.join({ room: "typo", create: false })), /^no-room/)
      assert.match(await failureOf(guests.join({ room: "code--aaa-aaa" })), /^no-room/)
      assert.deepEqual([stranger.id, stranger.seat], ["main", 1])

      const guess = (one: string) => failureOf(guests.join({ code: one, address: "192.0.2.1", entrance: 0 }))
      const answers = []
      for (let at = 0; at < 26; at++) answers.push((await guess(`AAA-A${at + 10}`)).split(":")[0])
      assert.deepEqual([answers[19], answers[25]], ["no-room", "busy"])
      assert.match(await guess(code), /^busy/)
      assert.equal(await failureOf(guests.join({ code, address: "192.0.2.2", entrance: 0 })), "no failure")
    }))
})

it("a hand-written client can neither open an unlisted room nor guess without paying", () =>
  withGuests("Raft", shop, hooks, async (guests, world) => {
    const client = guests.raw()
    client.send({ _tag: "open", room: "code--aaa-aaa", options: { size: 2 } })
    client.send({ _tag: "join", version: protocolVersion, subscription: 1, room: "code--aaa-aaa", seat: null })
    await world.sleep(1_000)
    assert.equal(client.heard.find(({ _tag }) => _tag === "refused").reason, "no-room")
    for (let id = 0; id < 25; id++) {
      client.send({ _tag: "find", id, wanted: { _tag: "existing", room: `code--aaa-a${id + 10}` } })
      await world.sleep(110)
    }
    assert.equal(client.heard.findLast(({ _tag }) => _tag === "found").result.reason, "busy")
  }))

it("a player who returns to an unlisted room waits while others at that address have used up its guesses", () =>
  withGuests("Raft", shop, hooks, async (guests) => {
    const { id } = await guests.join({ unlisted: true })
    const place = { address: "192.0.2.1", entrance: 0 }
    const guess = (at: number) => failureOf(guests.join({ code: `AAA-A${at}`, ...place }))
    for (let at = 10; !(await guess(at)).startsWith("busy");) at++
    assert.equal(await failureOf(guests.join({ room: id, ...place })), "no failure")
  }))

it("quick match and codes work in a committed game", () =>
  withGuests("Raft", market("committed", { players: { max: 2 } }), hooks, async (guests, world) => {
    assert.deepEqual(sizesOf(await Promise.all([1, 2, 3, 4].map(() => guests.join({ quickMatch: true })))), [2, 2])
    const own = await guests.join({ unlisted: true, spectate: true })
    await world.sleep(62_000)
    assert.equal((await guests.join({ code: codeOf(own) })).id, own.id)
  }))

it("players pick teams and options in the lobby, join late, lock the room and send large actions", () =>
  withGuests("Raft", shop, hooks, async (guests, world) => {
    const [ada, bo] = [await guests.join(), await guests.join()]
    await bo.moves.pick("red")
    assert.equal(await failureOf(bo.moves.resize(4)), "refused: Not now.")
    assert.match(await failureOf(ada.moves.resize(1)), /too many players/)
    assert.match(await failureOf(ada.moves.resize(9)), /does not accept these options: size\.$/)
    await ada.moves.resize(4)
    assert.deepEqual(ada.match!.options, { size: 4 })
    // A player is ready only for the options that they have seen.
    await world.until(() => bo.match!.options.size === 4, 1_000)
    assert.deepEqual(bo.match!.options, { size: 4 })
    for (const room of [ada, bo]) room.setReady()
    assert.isTrue(await world.until(() => ada.match!.stage === "playing", 10_000))
    assert.deepEqual(ada.view.teams, { 2: "red" })

    const late = await guests.join()
    assert.deepEqual([late.match!.players, Object.keys(late.view.ids)], [[1, 2, 3], ["1", "2", "3"]])
    await Promise.all(["a", "b"].map((one) => late.moves.team(one.repeat(15_300))))
    assert.match(await failureOf(late.moves.team("c".repeat(15_400))), /the limit is 15360/)
    await ada.moves.lock(true)
    assert.deepEqual([await failureOf(guests.join()), ada.moderation.isLocked], ["locked: This room is locked.", true])
    await ada.moves.lock(false)
    await guests.join()
    assert.match(await failureOf(guests.join()), /^full/)
  }))
