// oxlint-disable no-sequences -- It keeps each small rule on one line.
import { assert, it } from "@effect/vitest"
import { inspect } from "node:util"
import { runInNewContext } from "node:vm"
import { z } from "zod"
import { game, move, Schema, Spatial, timer, withoutDraft } from "../../../src/entries/games.ts"
import { changed } from "../../../src/games/twin/Twin.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { fc } from "../../setup/chance.ts"

const Bytes = z.custom<Uint8Array>((value) => value instanceof Uint8Array)
const State = z.object({
  map: Bytes,
  rows: z.array(Bytes),
  far: z.object({ n: z.number() }),
  near: z.object({ n: z.number() })
})
const setup = () => ({
  map: Uint8Array.of(1, 2),
  rows: [Uint8Array.of(3), Uint8Array.of(4)],
  far: { n: 0 },
  near: { n: 0 }
})

const roomWith = (rule) => testRoom(game({ State, setup, moves: { go: rule } }), { players: ["Ada"] })

it("keeps the identity of what a rule has only read", () => {
  const room = roomWith((state) => state.near.n = state.far.n + state.map[0] + state.rows[1][0]++)
  const before = room.state
  room.moves(1).go()
  assert.deepEqual([room.state.near.n, room.state.rows[1], before.rows[1]], [5, Uint8Array.of(5), Uint8Array.of(4)])
  for (const part of [(state) => state.far, (state) => state.map, (state) => state.rows[0]]) {
    assert.strictEqual(part(room.state), part(before))
  }
})

it("changes nothing if a rule throws or refuses, not even bytes", () => {
  for (const fail of [(ctx) => ctx.refuse("No."), () => assert.fail("A bug.")]) {
    const room = roomWith((state, ctx) => {
      state.map.fill(9)
      for (const row of state.rows) row[0] = 9
      state.near.n = 9
      fail(ctx)
    })
    assert.throws(() => assert.isNull(room.moves(1).go()), /No\.|A bug/)
    assert.deepEqual(room.state, setup())
  }
})

it("gives the same result as changing a copy, whatever happens to lists of byte arrays", async () => {
  const edits = [
    (s) => s.rows.reverse(),
    (s) => s.rows.unshift(new Uint8Array(s.map)),
    (s) => s.rows.length > 1 && s.rows.shift()[0]++,
    (s) => s.rows.push(s.rows.splice(0, 1)[0]),
    (s) => s.rows.sort((a, b) => a[0] - b[0]),
    (s) => s.rows.forEach((row) => row[0]++),
    (s) => s.rows = s.rows.map((row) => row),
    (s) => s.rows.at(-1)[0] += 3,
    (s) => [s.map, s.rows[0]] = [s.rows[0], s.map],
    (s) => s.map[0]++,
    (s) => s.box = { ...s.box },
    (s) => s.box.inner.bytes[0]++,
    (s) => Object.values(s.box.inner)[0][0]++
  ]
  const first = () => ({ ...setup(), box: { inner: { bytes: Uint8Array.of(7) } } })
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...edits), { maxLength: 8 }), (chosen) => {
      const [base, expected] = [first(), first()]
      for (const edit of chosen) edit(expected)
      const next = changed(base, (draft) => chosen.forEach((edit) => edit(draft)))
      assert.deepEqual(structuredClone(next), expected)
      assert.deepEqual(base, first())
    }),
    { numRuns: 2_000 }
  )
})

it("does not let a rule change the logged argument of its move", () => {
  const Keeping = game({
    State: z.object({ kept: z.array(z.int()) }),
    setup: () => ({ kept: [] }),
    moves: { keep: move(z.array(z.int()), (state, list) => (state.kept = list).push(0)) }
  })
  const action = { move: "keep", arg: [1] }
  const envelope = {
    ...Keeping.initial(1, undefined, { key: "0".repeat(32), drawn: 0 }),
    "$state": { kept: [] },
    seats: [1]
  }
  const next = Keeping.run(envelope, ["move", action, 1 as never], { match: null, seats: [] } as never).state
  assert.deepEqual([Keeping.view(next), action.arg], [{ kept: [1, 0] }, [1]])
})

it("stores 0 for −0", () => {
  const room = roomWith((state) => state.near.n = -1 * state.far.n)
  room.moves(1).go()
  assert.isTrue(Object.is(room.state.near.n, 0))
})

it("lets a rule build its next state itself", () => {
  const room = roomWith(withoutDraft((state, ctx) => ({ ...state, near: { n: ctx.seat } })))
  room.moves(1).go()
  assert.equal(room.state.near.n, 1)
})

it.each([
  [(state) => ({ ...state, near: { n: 1 } }), /moves.go returned a new state, which is ignored/],
  [async (state) => state.near.n++, /moves.go returned a Promise/],
  [withoutDraft((() => {}) as never), /must return the next state/],
  [withoutDraft((state) => (state.near.n++, state)), /has changed state.near.n in place/],
  [(state) => state.near.n = "1", /does not match its schema: near.n/],
  [(_, ctx) => ctx.after(1, "sel"), /the game has no timer "sel"/],
  [(_, ctx) => ctx.end({ winer: 1 }), /only winner, winners, scores, data and voided/],
  [(_, ctx) => ctx.start(), /Only the lobby's moves and timers can use ctx.start/],
  [(_, ctx) => ctx.random.int(2, 1), /min <= max/]
])("names the mistake in a rule: %#", (rule, message) => {
  assert.throws(() => roomWith(rule).moves(1).go(), message)
})

const anyRoom = (setup, moves, more = {}) =>
  testRoom(game({ State: Schema.Any, setup, moves, ...more }), { players: ["Ada"] })

it("gives a rule objects that can be printed and cloned", () => {
  let printed = ""
  const room = anyRoom(() => ({ board: [[0]], undo: [] }), {
    put: (state) => {
      printed = inspect(state.board)
      state.undo.push(structuredClone(state.board))
      state.board[0][0]++
    }
  })
  room.moves(1).put()
  assert.deepEqual([printed, room.state], ["[ [ 0 ] ]", { board: [[1]], undo: [[[0]]] }])
})

it.each([
  ["without a prototype", () => Object.assign(Object.create(null), { odd: [1, 3] })],
  ["from another realm", () => runInNewContext("({ odd: [1, 3] })")]
])("treats a record %s like any other", (_, piles) => {
  const room = anyRoom(() => ({ piles: piles() }), {
    take: (state) => void state.piles.odd.pop(),
    fail: (state, ctx) => (state.piles.odd.pop(), ctx.refuse("No.")),
    again: (state) => void (state.piles = piles())
  })
  for (let round = 0; round < 2; round++) {
    const before = room.state
    room.moves(1).take()
    room.moves(1).fail()
    assert.deepStrictEqual([before.piles.odd.length, room.state.piles.odd], [2, [1]])
    room.moves(1).again()
  }
})

it("copies what leaves a rule in an event, an effect, a timer or the lobby", () => {
  const room = anyRoom(() => ({ card: { n: 0 }, due: null }), {
    show: (state, ctx) => {
      ctx.announce(state.card)
      ctx.emit(state.card)
      ctx.after(10, "later", { arg: state.card })
      ctx.lobby.card = state.card
    },
    turn: (state) => void state.card.n++
  }, {
    players: { min: 1 },
    lobby: { State: Schema.Any, setup: () => ({}) },
    Event: Schema.Any,
    Effect: Schema.Any,
    timers: { later: timer(Schema.Any, (state, card) => void (state.due = card)) }
  })
  room.moves(1).show()
  room.moves(1).turn()
  room.sleep(100)
  for (const card of [room.events[0], room.effects[0], room.state.due, room.lobby.card]) {
    assert.deepEqual(card, { n: 0 })
  }
})

it("sees what a test has arranged in place, and what withoutDraft has built", () => {
  const room = anyRoom(() => ({ box: { n: 0 } }), {
    add: (state) => void state.box.n++,
    double: withoutDraft(({ box }) => ({ box: { n: box.n * 2 } }))
  })
  room.moves(1).add()
  room.state.box.n = 10
  room.moves(1).add()
  room.moves(1).double()
  room.moves(1).add()
  assert.equal(room.state.box.n, 23)
})

it("lets a rule return a part of its state that looks like the whole", () => {
  const room = anyRoom(() => [[0, 0], [0, 0]], { clear: (state) => state[0] = [0, 0] })
  assert.isNull(room.moves(1).clear())
})

it.each([
  [(state) => void (state.box.self = state.box.other = state), /state\.box\.\w+\..* is circular/],
  [(state) => void (state.box.at = new Map()), /state.box.at is an instance of Map/],
  [(state) => void (state.list[3] = 1), /state.list.1 is undefined/],
  [(state) => void (state.list[4e9] = 1), /an array of length 4000000001/],
  [(state) => void (state.box["__proto__"] = { n: 1 }), /state.box is an instance of a class/],
  [(state) => void (state.box = JSON.parse(`{ "__proto__": {} }`)), /state.box.__proto__ is a reserved key/]
])("refuses what is not plain data, and continues without it: %#", (spoil, message) => {
  const room = anyRoom(() => ({ box: {}, list: [0] }), { spoil, add: (state) => void state.list[0]++ })
  assert.throws(() => room.moves(1).spoil(), message)
  room.moves(1).add()
  assert.deepStrictEqual(room.state, { box: {}, list: [1] })
})

it("searches the present positions with Spatial, in every rule", () => {
  const units = () => Array.from({ length: 200 }, (_, id) => ({ id, x: id * 10, y: 0 }))
  const room = anyRoom(
    () => ({ units: units(), found: -1 }),
    {},
    {
      step: (state) => {
        state.found = Spatial.near(state.units, { x: 0, y: 0 }, 1)[0]?.id ?? -1
        if (++state.units[199].y > 3) state.units.forEach((unit) => unit.x -= 500)
      }
    }
  )
  room.tick(6)
  assert.equal(room.state.found, 100)
})
