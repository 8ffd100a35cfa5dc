// oxlint-disable no-sequences -- It keeps each small rule on one line.
import { assert, it } from "@effect/vitest"
import { z } from "zod"
import { game, move, withoutDraft } from "../../../src/entries/games.ts"
import { changed } from "../../../src/games/form/Drafts.ts"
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

it("gives the same result as changing a copy, whatever happens to lists of byte arrays", () => {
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
  fc.assert(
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
  const next = Reflect.apply(Keeping.onAction!, null, [envelope, action, 1, { match: null, seats: [] }])
  assert.deepEqual([Keeping.view(next), action.arg], [{ kept: [1, 0] }, [1]])
})

it("stores 0 for −0", () => {
  const room = roomWith((state) => state.near.n = -1 * state.far.n)
  room.moves(1).go()
  assert.isTrue(Object.is(room.state.near.n, 0))
})

it("lets a rule opt out of drafts", () => {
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
  [(_, ctx) => ctx.end({ winer: 1 }), /only winner and scores/],
  [(_, ctx) => ctx.start(), /Only one of the lobby's moves can use ctx.start/],
  [(_, ctx) => ctx.random.int(2, 1), /min <= max/]
])("names the mistake in a rule: %#", (rule, message) => {
  assert.throws(() => roomWith(rule).moves(1).go(), message)
})
