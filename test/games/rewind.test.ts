import { assert, describe, it } from "vitest"
import { game, move, Schema } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"

const Point = Schema.Array(Schema.Number)
const Points = Schema.Record({ key: Schema.String, value: Point })

/** At 10 ticks a second, every object moves by 10 in each tick. */
const range = (members: object = {}, rewind: object = {}) =>
  game({
    tickRate: 10,
    State: Schema.Struct({ objects: Points, seen: Points, isStill: Schema.Boolean }),
    Input: Schema.Boolean,
    setup: () => ({ objects: { duck: [0] }, seen: {}, isStill: false }),
    join: (state, ctx) => {
      state.objects[ctx.seat] = [0]
    },
    rewind: { ms: 300, of: (state) => state.objects, ...rewind },
    step: (state, inputs, ctx) => {
      if (state.isStill) return
      if (inputs.length > 0 || "duck" in state.seen) state.seen = ctx.seen(1)
      for (const point of Object.values(state.objects)) point[0]! += 10
    },
    moves: {
      look: (state, ctx) => {
        state.seen = ctx.seen(ctx.seat)
        state.isStill = true
      },
      put: move(Points, (state, objects) => {
        state.objects = objects
      })
    },
    ...members
  })

const after = (ticks: number, delayMs: number, rules = range()) => {
  const room = testRoom(rules, { players: ["Ada"] })
  room.tick(ticks)
  room.delay(1, delayMs)
  return room
}

const look = (room: ReturnType<typeof after>) => {
  room.moves(1).look()
  return room.state.seen
}

describe("ctx.seen", () => {
  it.each([[0, 100], [50, 95], [225, 77.5], [300, 70], [60_000, 70]])("rewinds %i ms, up to the limit", (ms, x) => {
    assert.deepEqual(look(after(10, ms))["duck"], [x])
  })

  it("keeps an input's delay for the ticks that follow", () => {
    const room = after(10, 200)
    room.input(1, true)
    room.tick(3)
    assert.deepEqual(room.state.seen["duck"], [100])
  })

  it("leaves out objects that are gone, and those that were not there yet", () => {
    const room = after(10, 200)
    room.moves(1).put({ 1: [100], goose: [5] })
    assert.deepEqual(look(room), { 1: [80] })
  })

  it("does not interpolate a teleport", () => {
    const room = after(10, 50, range({}, { snapBeyond: 20 }))
    room.moves(1).put({ 1: [100], duck: [500] })
    assert.deepEqual(look(room), { 1: [95], duck: [500] })
  })

  it("knows where an object stood before a move woke a still room", () => {
    const room = after(10, 0)
    look(room)
    room.tick(50)
    room.delay(1, 200)
    room.moves(1).put({ duck: [7] })
    assert.deepEqual(look(room), { duck: [100] })
  })

  it("gives a predicted player their own present position", () => {
    assert.deepEqual(look(after(10, 200, range({ predict: (view: never) => view }))), { 1: [100], duck: [80] })
  })

  it("returns copies, and no view has the history", () => {
    const spoil = (_: unknown, ctx: { seen: (seat: number) => Record<string, Array<number>> }) => {
      ctx.seen(1)["duck"]![0] = -1
    }
    const room = after(
      10,
      200,
      range({ onCommand: (state: never, _: never, ctx: never) => spoil(state, ctx), Command: Schema.Null })
    )
    room.moves(1).put({ 1: [100], duck: [100] })
    room.command(null)
    assert.deepEqual(look(room)["duck"], [80])
    assert.hasAllKeys(room.view, ["objects", "seen", "isStill"])
  })
})

it.each<[object, object, RegExp]>([
  [{ prediction: true }, {}, /nothing to rewind/],
  [{ step: undefined, Input: undefined }, {}, /rewind requires step/],
  [{ ordering: "committed" }, {}, /rewind cannot be used with ordering/],
  [{}, { ms: 5_000 }, /rewind\.ms is 5000/],
  [{}, { of: () => ({ duck: { x: 1 } }) }, /"duck" is not one/],
  [{}, { of: () => ({ duck: [NaN] }) }, /"duck" is not one/],
  [{}, { off: 1 }, /rewind has no member "off"/]
])("game refuses %o with a rewind of %o", (members, rewind, message) => {
  assert.throws(() => range(members, rewind), message)
})

it("ctx.seen names the missing member", () => {
  const room = testRoom(range({ rewind: undefined }), { players: ["Ada"] })
  assert.throws(() => room.moves(1).look(), /requires the game to set rewind/)
})
