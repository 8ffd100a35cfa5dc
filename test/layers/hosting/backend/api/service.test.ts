/** The rooms service, its ids and its client, without a cluster. */
import { Effect, FastCheck, Layer, Redacted, Schema } from "effect"
import assert from "node:assert/strict"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"
import { expect, onTestFinished, test } from "vitest"
import { pseudonymOf, Pseudonyms } from "../../../../../src/core/data/text/Pseudonyms.ts"
import * as PageServerHttp from "../../../../../src/layers/http/page/PageServerHttp.ts"
import { openApi } from "../../../../../src/layers/http/rooms/BackendApi.ts"
import { RoomId } from "../../../../../src/protocol/Ids.ts"
import * as Invitation from "../../../../../src/protocol/Invitation.ts"
import { roomIdOf } from "../../../../../src/protocol/RoomName.ts"
import { idOfRoom, isUnlisted } from "../../../../../src/protocol/Unlisted.ts"
import { connectRooms } from "../../../../../src/server/index.ts"
import { play, type Scenario, stories } from "./stories.ts"

for (const name of Object.keys(stories)) test(name, async () => assert.equal(await play(name as Scenario, 0), null))

test("a UUID maps to an unlisted name and back", () => {
  const nil = "00000000-0000-0000-0000-000000000000"
  for (const id of [nil, nil.replaceAll("0", "f"), ...FastCheck.sample(FastCheck.uuid(), { seed: 1 })]) {
    const room = roomIdOf(id)!
    assert.ok(Schema.is(RoomId)(room) && isUnlisted(room))
    assert.deepEqual([idOfRoom(room), roomIdOf(room), roomIdOf(id.toUpperCase())], [id, room, room])
  }
})

test("pseudonyms replace ids, but not the numbers and words that resemble them", () => {
  const pseudonyms = new Pseudonyms()
  for (const id of ["42", "ada", "auth0|a\"b@c"]) pseudonyms.add(id)
  const line = (as: (id: string) => string) =>
    JSON.stringify([as("42"), 42, `${as("ada")} in canada`, as("auth0|a\"b@c")])
  assert.equal(pseudonyms.replaceIn(line(String)), line(pseudonymOf))
})

test("the backend token must differ from every other secret", async () => {
  const others = { key: "ab".repeat(16), operatorToken: "the-operators-token", invitation: Invitation.create() }
  const ofCluster = [others.invitation, Invitation.playerKeyOf(others.invitation)].map(Redacted.value)
  for (const backendToken of [others.key.toUpperCase(), others.operatorToken, ...ofCluster, "short", ""]) {
    const server = PageServerHttp.layer({ address: "127.0.0.1", port: 0, ...others, backendToken })
    await assert.rejects(Effect.runPromise(Effect.scoped(Layer.build(server))), /The backend token (is the same|must)/)
  }
})

test("the client repeats the same request at the next address, and keeps its path", async () => {
  const seen: Array<readonly [string, string]> = []
  const server = createServer(async (request, response) => {
    const count = seen.push([request.url!, await text(request)])
    if (count === 1) response.destroy()
    else response.writeHead([502, 200, 200][count - 2]!).end(count === 3 ? "{\"isRepeat\":true}" : "<html>")
  })
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))
  onTestFinished(() => server.close().closeAllConnections())
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const rooms = connectRooms({ url: [`${origin}/game#key=1`, origin], token: "token" })
  assert.equal((await rooms.create({ seats: [] })).isRepeat, true)
  assert.deepEqual(seen, ["/game", "", "/game"].map((path) => [`${path}/api/backend/create`, seen[0]![1]]))
  assert.ok(isUnlisted(roomIdOf(JSON.parse(seen[0]![1]).id)!))
  await assert.rejects(rooms.list(), { reason: "unsupported" })
})

test("the published OpenAPI document is current; vitest --update rewrites it", () =>
  expect(`${JSON.stringify(openApi(), null, 2)}\n`).toMatchFileSnapshot("../../../../../docs/openapi.json"))
