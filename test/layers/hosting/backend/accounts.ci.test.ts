/** `onAuth`, as the public client and a hand-written one meet it. */
import { assert, describe, it } from "vitest"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { type AuthRequest, refuse } from "../../../../src/server/index.ts"
import { failureOf, withGuests } from "../../../matrix/guests.ts"
import { WebStorage } from "../../tab/evenings/Browser.ts"
import { market } from "./shop.ts"

const game = market("tick")
const onEffect = () => 0
const onAuth = ({ room, token }: AuthRequest) =>
  token === null || token === "bad" || room === "vip"
    ? refuse("Members only.")
    : { id: token, name: `${token}!`, data: { rank: 3 } }

describe.each([["Raft", "tick"], ["Raft", "committed"], ["runners", "tick"]] as const)(
  "%s, %s",
  (way, ordering) => {
    it("gives an account its seat on another device and after a failover, and bans it on all", () =>
      withGuests(way, market(ordering), { onAuth, onEffect }, async (guests, world) => {
        const bo = await guests.join({ token: "bo", entrance: 1 })
        let device = await guests.join({ token: "ada", entrance: 0, name: "Forged" })
        assert.deepEqual([device.view.ids, device.players[1]!.name], [{ 1: "bo/3", 2: "ada/3" }, "ada!"])
        for (const entrance of [0, 1, 0]) {
          const lost = new Promise((resolve) => device.onError(({ reason }) => resolve(reason)))
          const before = device
          device = await guests.join({ token: "ada", entrance })
          assert.deepEqual([await lost, before.seat, device.seat], ["token", null, 2])
          await device.moves.team(`${entrance}`)
        }
        guests.running.kill(guests.entrances[0]!)
        await device.moves.team("after")
        assert.deepEqual([device.seat, device.view.teams], [2, { 2: "after" }])
        const removed = new Promise((resolve) => device.onError(({ reason }) => resolve(reason)))
        await bo.moves.kick({ seat: 2 })
        assert.equal(await removed, "removed")
        assert.match(await failureOf(guests.join({ token: "ada", entrance: 1 })), /^removed/)
        await world.sleep(100)
      }))
  }
)

it("follows a link to a room once the player has signed in, and only once", () =>
  withGuests("Raft", game, { onAuth, onEffect }, async (guests) => {
    const tab = { url: "http://game.example/#hostless-room=den", storage: new WebStorage() }
    assert.match(await failureOf(guests.join({ ...tab, token: "bad" })), /^auth/)
    const room = await guests.join({ ...tab, token: "ada" })
    assert.equal(room.id, "den")
    await room.join({ room: "hall" })
    room.close()
    assert.equal((await guests.join({ ...tab, token: "ada" })).id, "hall")
  }))

it("shows a client nothing without a valid token for that room", () =>
  withGuests("Raft", game, { onAuth, onEffect }, async (guests, world) => {
    assert.equal(await failureOf(guests.join()), "auth: Members only.")
    assert.equal(await failureOf(guests.join({ token: "ada", room: "vip" })), "auth: Members only.")
    assert.match(
      await failureOf(guests.join({ token: () => Promise.reject(new Error("offline")) })),
      /^auth: .*offline/
    )
    const seat = {
      token: "a".repeat(32),
      sender: "b".repeat(32),
      profile: { name: "Eve", color: "#000000" },
      account: { id: "ada", data: null }
    }
    const join = (room: string) => ({ _tag: "join", version: protocolVersion, subscription: 1, room, seat })
    const heard = async (...messages: ReadonlyArray<object>) => {
      const client = guests.raw()
      for (const message of messages) client.send(message)
      await world.sleep(1_500)
      return [...new Set(client.heard.map(({ _tag }) => _tag))]
    }
    const find = { _tag: "find", id: 1, wanted: { _tag: "existing", room: "main" } }
    assert.deepEqual(await heard(join("main"), { _tag: "open", room: "b", options: {} }), ["welcome", "refused"])
    assert.deepEqual(await heard({ _tag: "sign-in", token: "bad", room: "main" }, join("main"), find), [
      "welcome",
      "signed-out"
    ])
    assert.notInclude(await heard({ _tag: "sign-in", token: "eve", room: "main" }, join("vip")), "snapshot")
    await heard({ _tag: "sign-in", token: "eve", room: "main" }, join("main"))
    const ada = await guests.join({ token: "ada" })
    assert.deepEqual([ada.view.ids, ada.rooms.map(({ id }) => id)], [{ 1: "eve/3", 2: "ada/3" }, ["main"]])
  }))

it("ignores an account that a client names at a node without onAuth", () =>
  withGuests("Raft", game, { onEffect }, async (guests, world) => {
    const seat = {
      token: "a".repeat(32),
      sender: "b".repeat(32),
      profile: { name: "Eve", color: "#000000" },
      account: { id: "ada", data: null }
    }
    guests.raw().send({ _tag: "join", version: protocolVersion, subscription: 1, room: "main", seat })
    await world.sleep(500)
    assert.notInclude(JSON.stringify((await guests.join()).view.ids), "ada")
  }))

it("renews a token, rides out a failing hook, and ends a session whose token has expired", () => {
  let isDown = false
  const hook = ({ token }: AuthRequest) => {
    if (isDown) throw new Error(`cannot check ${token}`)
    const [id, atMs] = token!.split("@")
    return { id: id!, expiresAt: new Date(Number(atMs)) }
  }
  return withGuests("Raft", game, { onAuth: hook, onEffect }, async (guests, world, logs) => {
    const fresh = (id: string) => `${id}@${Date.now() + 4_000}`
    const [ada, bo] = [await guests.join({ token: () => fresh("ada") }), await guests.join({ token: fresh("bo") })]
    const [statuses, errors] = [new Set<string>(), [] as Array<string>]
    ada.subscribe(() => statuses.add(`${ada.connection.status} ${ada.seat}`))
    bo.onError(({ message }) => errors.push(message))
    await world.sleep(12_000)
    assert.deepEqual(
      [[...statuses], errors, bo.connection.status],
      [["connected 1"], ["Your sign-in has expired."], "closed"]
    )
    isDown = true
    assert.match(await failureOf(guests.join({ token: fresh("cy") })), /^busy/)
    await world.sleep(5_000)
    assert.equal(ada.connection.status, "reconnecting")
    isDown = false
    await ada.moves.team("back")
    assert.deepEqual(ada.view.teams, { 1: "back" })
    assert.match(logs.join("\n"), /onAuth failed.*cannot check \[token\]/)
    assert.notInclude(logs.join("\n"), "ada@")
  })
})

it("lets a slow hook delay only its own client, and names a wrong result", () => {
  const results: Record<string, unknown> = {
    slow: new Promise(() => {}),
    number: { id: 7 },
    typo: { id: "x", expires: new Date(0) },
    data: { id: "x", data: { rank: "high" } },
    ["t".repeat(40)]: { id: "t".repeat(40) }
  }
  const hook = ({ token }: AuthRequest) => (results[token!] ?? { id: token }) as never
  return withGuests("Raft", game, { onAuth: hook, onEffect }, async (guests, world, logs) => {
    const failures = Object.keys(results).map((token) => failureOf(guests.join({ token, entrance: 0 })))
    const startMs = world.nowMs
    await guests.join({ token: "ada", entrance: 0 })
    assert.isBelow(world.nowMs - startMs, 500)
    for (const failure of await Promise.all(failures)) assert.match(failure, /^busy/)
    const causes = [/within 10 s/, /id is a text/, /unknown field.*expires/, /AccountData schema.*rank/, /token itself/]
    for (const cause of causes) assert.match(logs.join("\n"), cause)
  })
})
