/** What a node makes of names and inputs from a client that has not checked them. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { withGuests } from "../../../matrix/guests.ts"
import { market } from "./shop.ts"

const join = (name: string, room = "main") => {
  const seat = { token: "a".repeat(32), sender: "b".repeat(32), profile: { name, color: "#000000" } }
  return { _tag: "join", version: protocolVersion, subscription: 1, room, seat }
}

it("seats a player without the characters that it does not know, and opens no room with a decomposed name", () =>
  withGuests("Raft", market("tick"), null, async (guests, world) => {
    const room = await guests.join({ name: "Bo" })
    guests.raw().send(join("Ada\u{50000}"))
    for (const form of ["NFC", "NFD"]) guests.raw().send(join("Cy", "교실".normalize(form)))
    await world.sleep(1_000)
    assert.deepEqual(room.players.map(({ name }) => name), ["Bo", "Ada"])
    assert.sameMembers((await guests.running.status("A")).rooms.map(({ room }) => room), ["main", "교실"])
  }))

it("logs what a filter of the Input schema throws, and tells the client only that the input was refused", () => {
  const Input = Schema.Int.pipe(Schema.filter((guess) => guess !== 13 || assert.fail("the answer is sesame")))
  return withGuests("Raft", market("tick", { Input }), null, async (guests, world, logs) => {
    const client = guests.raw()
    client.send(join("Ada"))
    await world.sleep(1_000)
    const { epoch } = await guests.running.status("A")
    for (let sent = 0; sent < 3; sent++) client.send({ _tag: "inputs", epoch, inputs: [[1, 13]] })
    await world.sleep(100)
    assert.include(JSON.stringify(client.heard), "The input could not be checked")
    assert.notInclude(JSON.stringify(client.heard), "sesame")
    assert.lengthOf(logs.filter((line) => line.includes("sesame")), 1)
  })
})
