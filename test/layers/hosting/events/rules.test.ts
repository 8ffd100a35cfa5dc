import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import { BitWriter, readAll } from "../../../../src/core/data/codec/Bits.ts"
import { diff } from "../../../../src/core/data/Delta.ts"
import { kept } from "../../../../src/core/room/Announcing.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { game } from "../../../../src/entries/games.ts"
import { migrate } from "../../../../src/games/Migrate.ts"
import { RoomSnapshot } from "../../../../src/protocol/Event.ts"
import { decodeBody, encodeBody } from "../../../../src/protocol/Frame.ts"
import { testRoom } from "../../../../src/tools/testkit/index.ts"
import type { Definition } from "../../../setup/definition.ts"
import { Bells, bellsWith } from "./bells.ts"
import { after, opened, ring, ticks } from "./hosting.ts"

const sizeOf = ({ events }: Room.RoomState): number => Object.values(events!.pages).flatMap(Object.keys).length

describe("announce", () => {
  it("gives the testkit each seat's events in order", () => {
    const room = testRoom(Bells, { players: ["Ada", "Bo"] })
    room.moves(1).ring({ text: "a", times: 1, to: 2 })
    room.moves(1).ring({ text: "b", times: 1 })
    assert.deepEqual(room.events, [{ type: "ring", number: 2, text: "b" }])
    assert.deepEqual(room.eventsFor(2).map((event) => event.type === "ring" ? event.text : "hi"), ["hi", "a", "b"])
    assert.lengthOf(room.eventsFor(1), 2)
  })

  it("is typed from the schema", () => {
    const base = { State: Schema.Struct({}), setup: () => ({}), Effect: Schema.Literal("pay") }
    const Event = Schema.Literal("hit")
    game({ ...base, Event, step: (_state, _inputs, ctx) => ctx.announce("hit") })
    // @ts-expect-error -- not an Event
    game({ ...base, Event, step: (_state, _inputs, ctx) => ctx.announce("miss") })
    // @ts-expect-error -- the game has no Event
    game({ ...base, step: (_state, _inputs, ctx) => ctx.announce("hit") })
    assert.throws(() => bellsWith({ Event: {} as never }), /Event must be a schema/)
    assert.throws(() => bellsWith({ predictMoves: { ring: () => {} }, prediction: true }), /remove/)
  })

  const welcome = { type: "welcome" }
  it.each<[Definition, RegExp]>([
    [{ Event: undefined }, /A game that uses ctx\.announce needs an Event schema/],
    [{ join: (_, ctx) => ctx.announce({ type: "boom" }) }, /The event does not match the game's Event schema/],
    [{ join: (_, ctx) => ctx.announce({ type: "ring", number: 1, text: "x".repeat(2_000) }) }, /the limit is 1024/],
    [{ join: (_, ctx) => ctx.announce(welcome, 1 as never) }, /must be an object with only to/],
    [{ join: (_, ctx) => ctx.announce(welcome, { to: undefined as never }) }, /optionally \{ to \}/]
  ])("names mistake %#, on a node and in the testkit", (changes, message) => {
    const mistaken = bellsWith(changes)
    assert.throws(() => opened(mistaken), message)
    assert.throws(() => testRoom(mistaken, { players: ["Ada"] }), message)
  })
})

describe("a room's recent events", () => {
  it("are bounded by age, count and weight, alike on a node that starts from a snapshot", () => {
    const busy = after(Bells, opened(Bells), ring("", undefined, kept.countMax + 50))
    assert.strictEqual(sizeOf(busy), kept.countMax)
    assert.strictEqual(sizeOf(after(Bells, busy, ...ticks(kept.seconds * Bells.tickRate + 1), ring(""))), kept.countMin)
    const copy = Schema.validateSync(RoomSnapshot)(decodeBody(encodeBody(busy, "msgpack")))
    const [heavy, other] = [busy, copy].map((state) => after(Bells, state, ring("x".repeat(900), undefined, 90)))
    assert.isBelow(sizeOf(heavy!), 200)
    assert.strictEqual(Room.hash(heavy!), Room.hash(other!))
  })

  it("cost a view little more than the new event", () => {
    const codec = viewCodec(Bells)
    const before = after(Bells, opened(Bells), ring("a", undefined, 200))
    const [base, view] = [before, after(Bells, before, ...ticks(1), ring("b"))].map((state) => Room.view(Bells, state))
    const out = new BitWriter()
    codec.write(out, view!, base)
    const bits = out.taken()
    assert.isBelow(bits.length, 24)
    assert.deepNestedInclude(readAll(bits, (from) => codec.read(from, base)), { events: view!.events })
    assert.isBelow(encodeBody(diff(base, view), "msgpack").length, 120)
    assert.strictEqual(codec.next!(view!).events, view!.events)
  })

  it("leave no trace of one seat's events in the shared view of a game with secrets", () => {
    const [told, other] = [1, 2].map((to) => after(Bells, opened(Bells), ring("x", to), ring("y")))
    assert.deepEqual(Room.view(Bells, told!), Room.view(Bells, other!))
    assert.notProperty(Room.view(Bells, told!), "seatEvents")
  })

  it("go with their seat, and with a migration", () => {
    const state = after(Bells, opened(Bells), ring("x"), { _tag: "left", seat: 2 }, ring("y", 2))
    assert.hasAllKeys(state.seatEvents, ["1"])
    const next: Definition = { version: 2, migrations: { 1: (old) => old } }
    assert.deepInclude(migrate(bellsWith(next), 1, state), {
      events: { first: 2, last: 1, forgottenUpTo: 4 as never, pages: {} }
    })
    assert.notProperty(migrate(bellsWith({ ...next, Event: undefined }), 1, state), "events")
  })
})
