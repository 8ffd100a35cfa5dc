/** What a node makes of names and inputs from a client that has not checked them. */
import { Schema } from "effect"
import { assert, it } from "vitest"
import { protocolVersion } from "../../src/protocol/Discovery.ts"
import { story } from "./clusters.ts"
import { market } from "./shop.ts"

const join = (name: string, room = "main") => {
  const seat = { token: "a".repeat(32), profile: { name, color: "#000000" } }
  return { _tag: "join", version: protocolVersion, subscription: 1, room, seat }
}

it("seats a player without the characters that it does not know, and opens no room with a decomposed name", () =>
  story("servers", market("tick"), null, async (cluster, world) => {
    const room = await cluster.join({ name: "Bo" })
    cluster.raw().send(join("Ada\u{50000}"))
    for (const form of ["NFC", "NFD"]) cluster.raw().send(join("Cy", "교실".normalize(form)))
    await world.sleep(1_000)
    assert.deepEqual(room.players.map(({ name }) => name), ["Bo", "Ada"])
    assert.sameMembers((await cluster.hosts[0]!.status()).rooms.map(({ room }) => room), ["main", "교실"])
  }))

it("logs what a filter of the Input schema throws, and tells the client only that the input was refused", () => {
  const Input = Schema.Int.pipe(Schema.filter((guess) => guess !== 13 || assert.fail("the answer is sesame")))
  return story("servers", { ...market("tick"), Input }, null, async (cluster, world, logs) => {
    const client = cluster.raw()
    client.send(join("Ada"))
    await world.sleep(1_000)
    const { epoch } = await cluster.hosts[0]!.status()
    for (let sent = 0; sent < 3; sent++) client.send({ _tag: "inputs", epoch, inputs: [[1, 13]] })
    await world.sleep(100)
    assert.include(JSON.stringify(client.heard), "The input could not be checked")
    assert.notInclude(JSON.stringify(client.heard), "sesame")
    assert.lengthOf(logs.filter((line) => line.includes("sesame")), 1)
  })
})
