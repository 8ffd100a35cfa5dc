/** Clients and nodes of protocol 2, by the bytes that they send and the fields that they need. */
import { assert, it } from "@effect/vitest"
import { Effect, Schema } from "effect"
import * as Session from "../../../../src/core/client/session/State.ts"
import { step } from "../../../../src/core/client/session/Step.ts"
import { decodeBody, encodeBody } from "../../../../src/protocol/Frame.ts"
import { mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { protocolVersion } from "../../../../src/protocol/Reachability.ts"
import { RoomView } from "../../../../src/protocol/View.ts"
import { readFromNode } from "../../../../src/protocol/ViewBits.ts"
import type { Saying } from "./sessionClient.ts"
import { house } from "./sessionsFixture.ts"

const welcomeOf2 = Buffer.from(
  "AN4AEKRfdGFnp3dlbGNvbWWndmVyc2lvbgKnY2x1c3RlcqNsYW6kZ2FtZaZnYXRoZXKrZ2FtZVZlcnNpb24CqHRpY2tSYXRlPKZwZWVySWTZJGFmNWNiNGUz"
    + "LTYyYmEtOGUxZC1hMGM1LTk0YjE5ZDNkY2U5NqRuYW1lo09sZKpzZWF0S2VwdE1zzScQqmxhdGVMZWF2ZXPDrGxpc3RzQ2hhbmdlc8OtcGluZ3NJbklucHV0"
    + "c8OnaGFzQm90c8OpaXNQcml2YXRlwqVzYXZlc8KlZmluZHPD",
  "base64"
)

/** A thin client sends it whatever the welcome says. It lacks `sender`. */
const joinOf2 = Buffer.from(
  "AIakX3RhZ6Rqb2lup3ZlcnNpb24CrHN1YnNjcmlwdGlvbgGkcm9vbaRtYWlupHNlYXSCpXRva2Vu2SBhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFh"
    + "Yadwcm9maWxlgqRuYW1lo0FkYaVjb2xvcqcjMzM1NWFhp2VkaXRpb24C",
  "base64"
)

/** A page of protocol 2 drops a welcome that does not match this, and would never learn that it is outdated. */
const ReadableWelcome = Schema.TaggedStruct("welcome", {
  version: Schema.Int.pipe(Schema.greaterThan(2)),
  cluster: Schema.NonEmptyString,
  game: Schema.NonEmptyString,
  tickRate: Schema.Int,
  peerId: Schema.UUID,
  name: Schema.NonEmptyString,
  deploy: Schema.optional(Schema.Struct({ version: Schema.NonNegativeInt }))
})

it.scoped("a client of protocol 2 can read the welcome and its refusal, and gets no seat", () =>
  Effect.gen(function*() {
    const { game, open } = yield* house()
    const client = open()
    Schema.decodeUnknownSync(ReadableWelcome)(client.messages[0])
    yield* client.say(decodeBody(joinOf2) as Saying)
    assert.deepEqual(client.all("refused", "invalid", "seated", "snapshot"), [{
      _tag: "refused",
      subscription: 1,
      reason: "version",
      detail: `This client uses protocol version 2, but the node uses version ${protocolVersion}. Reload or update it.`
    }])
    assert.strictEqual(game.rooms.get("main")!.seats.size, 0)
  }))

const outputsAfter = (welcome: Uint8Array): ReadonlyArray<Session.Output> => {
  const initial = Session.initial({ sender: "a".repeat(32) as SeatToken, isView: Schema.is(RoomView) })
  const { state } = step(initial, { _tag: "enter", room: mainRoom, player: null }, 0)
  return step(state, { _tag: "received", message: readFromNode(welcome)! }, 0).outputs
}

it("a client passes over a node of protocol 2", () =>
  assert.deepEqual(outputsAfter(welcomeOf2), [{
    _tag: "behind",
    detail: `The node runs protocol version 2, but this app has version ${protocolVersion}. Update the node.`
  }]))

it("a client is outdated at a node of a later protocol, whatever else its welcome has", () => {
  const [output, ...more] = outputsAfter(encodeBody({ _tag: "welcome", version: protocolVersion + 1 }, "msgpack"))
  assert.deepInclude(output, { _tag: "refused", reason: "outdated" })
  assert.isEmpty(more)
})
