// oxlint-disable no-sequences -- It keeps each small rule on one line.
import { assert, it } from "@effect/vitest"
import { type } from "arktype"
import { onTestFinished, vi } from "vitest"
import { gameShape } from "../../../src/core/data/Shape.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { game, Schema, withoutDraft } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"

const noon = Date.UTC(2030, 0, 1, 12)
const node = "00000000-0000-4000-8000-000000000000"
const token = "a".repeat(32)

const rulesWith = (read, more = {}) =>
  game({
    State: Schema.Struct({ seen: Schema.Array(Schema.Unknown) }),
    setup: () => ({ seen: [] }),
    moves: { read: (state, ctx) => void state.seen.push(read(ctx)) },
    ...more
  })

const read = (number = 1) => ({ _tag: "actions", by: 1, actions: [{ move: "read" }], batch: { sender: token, number } })
const tick = { _tag: "tick", inputs: [] }

/** The room after a log whose first event has these fields. */
const played = (rules, opened, ...drafts) =>
  [
    { _tag: "opened", room: "r", seed: 1, secret: token, ...opened },
    { _tag: "seated", seat: 1, tokenHash: token, profile: { name: "Ada", color: "#000000" }, node },
    ...drafts
  ].reduce((room, draft) => Room.apply(rules, room, Room.numbered(draft, room), { epoch: 1, host: node }), null)

const seenIn = (room) => room.game.$state.seen

it("draws Math.random from the room's generator, without a warning", () => {
  const warn = vi.spyOn(console, "warn")
  onTestFinished(() => warn.mockRestore())
  const drawn = (draw) => {
    const room = testRoom(rulesWith(draw, { setup: (ctx) => ({ seen: [draw(ctx)] }) }), { players: ["Ada"] })
    room.moves(1).read()
    room.moves(1).read()
    return room.state.seen
  }
  const seen = drawn(() => Math.random())
  assert.deepEqual([seen, new Set(seen).size, warn.mock.calls], [drawn((ctx) => ctx.random.float()), 3, []])
})

it.each([
  ["without timers", {}],
  ["with timers", { timers: { never: () => {} } }],
  ["with prediction", { prediction: true }]
])("gives the logged date to a room %s", (_, more) => {
  const rules = rulesWith(() => [Date.now(), new Date().getTime(), Date()], more)
  const first = { _tag: "timed", atMs: noon, dateMs: noon }
  const later = { _tag: "timed", atMs: noon + 60_000, dateMs: noon + 60_000 }
  const room = played(rules, { dateMs: noon }, read(1), first, tick, tick, read(2), later, read(3))
  assert.deepEqual(seenIn(room), [noon, noon + 100, noon + 60_000].map((ms) => [ms, ms, new Date(ms).toString()]))
})

it("gives a predicting client the date and the numbers that the host will get", () => {
  const step = (state) => void state.seen.push([Date.now(), Math.random()])
  const rules = rulesWith(() => null, { prediction: true, step })
  const predicted = rules.run(structuredClone(played(rules, { dateMs: noon }, tick).game), ["step", []]).state
  assert.deepEqual(predicted.$state.seen, seenIn(played(rules, { dateMs: noon }, tick, tick)))
  assert.equal(predicted.$state.seen[1][0], noon + 100)
})

it("refuses the date in a committed game, but not dates that a rule names", () => {
  const roomWith = (read) => testRoom(rulesWith(read, { ordering: "committed" }), { players: ["Ada"] })
  for (const now of [() => Date.now(), () => +new Date(), () => Date()]) {
    assert.throws(() => roomWith(now).moves(1).read(), /A committed game has no clock/)
  }
  assert.isNull(roomWith(() => new Date(Date.UTC(2030, 0)).getTime() + Math.random()).moves(1).read())
})

it("runs a log without a date as it was run then, until a host logs one", () => {
  const moves = {
    read: (state, ctx) => (Math.random(), Date.now(), state.seen.push(ctx.random.float()), "INVALID_MOVE")
  }
  const rules = rulesWith(null, { ordering: "committed", moves })
  const plain = rulesWith((ctx) => ctx.random.float(), { ordering: "committed" })
  assert.equal(Room.hash(played(rules, {}, read())), Room.hash(played(plain, {}, read())))
  const reigned = { _tag: "reigned", reign: { epoch: 2, host: node }, cause: "start", dateMs: noon }
  assert.throws(() => played(rules, {}, reigned, read()), /no clock/)
})

it("keeps the hash that 0.6.0 gave a game's schemas, or stored rooms would count as those of other rules", () => {
  const rules = game({ State: Schema.Struct({ n: Schema.Int }), setup: () => ({ n: 0 }), moves: { go: () => {} } })
  assert.equal(gameShape(rules), 1_946_653_781)
})

it("applies an event with an unnamed ArkType field only in a log without a date", () => {
  const announcing = (event) => rulesWith((ctx) => (ctx.announce(event), 0), { Event: type({ x: "number" }) })
  const leak = { x: 1, secret: 2 }
  assert.include(JSON.stringify(played(announcing(leak), {}, read()).events), JSON.stringify(leak))
  assert.throws(() => played(announcing(leak), { dateMs: noon }, read()), "does not match")
  assert.throws(() => played(announcing({ x: "one" }), {}, read()), "does not match")
})

it("leaves the process its own globals, also in functions that a rule has kept", () => {
  const originals = [Date, Date.now, Math.random]
  let kept
  const rules = rulesWith(() => {
    kept = [Date.now, Math.random]
    throw new Error("A bug.")
  })
  assert.throws(() => played(rules, { dateMs: 5 }, read()), "A bug.")
  assert.deepEqual([Date, Date.now, Math.random], originals)
  assert.isAbove(kept[0](), 5)
})

it.each([
  [{ moves: { read: (state) => (state.seen.push(1), "INVALID_MOVE") } }, "moves.read"],
  [{ moves: { read: withoutDraft((() => "INVALID_MOVE") as never) } }, "moves.read"],
  [
    {
      moves: {},
      players: { min: 1 },
      lobby: { State: Schema.Any, setup: () => ({}), moves: { read: () => "INVALID_MOVE" } }
    },
    "lobby.moves.read"
  ]
])("fails a move that returns INVALID_MOVE: %#", (more, name) => {
  const room = testRoom(rulesWith(null, more), { players: ["Ada"] })
  assert.throws(() => room.moves(1).read(), `${name} returned boardgame.io's INVALID_MOVE. Use ctx.refuse`)
  assert.isEmpty(room.state.seen)
})
