/** A field that is `undefined` counts as missing, and nodes, `testRoom` and `simulate` agree on which states are valid. */
import { Schema } from "effect"
import { afterEach, assert, it, vi } from "vitest"
import { asStored } from "../../src/core/data/StoredForm.ts"
import { ownState } from "../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../src/core/room/Room.ts"
import { type Context, moveForEveryone, withoutDraft } from "../../src/entries/games.ts"
import { load } from "../../src/games/Load.ts"
import { migrate } from "../../src/games/Migrate.ts"
import { checked } from "../../src/tools/simulation/oracles/Rules.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { acting, gameWith, Host, seated } from "../core/faults/supervised.ts"
import { dustWith, step as stirAll } from "../layers/clients/prediction/dust.ts"
import { acting as pressing, streamOf } from "../layers/clients/prediction/streams.ts"

const listOf = (fields: Schema.Struct.Fields) => Schema.Array(Schema.Struct(fields))
const optional = listOf({ a: Schema.optional(Schema.Int) })
const circular: Record<string, unknown> = { a: undefined }
Object.assign(circular, { left: circular, right: circular })

afterEach(() => void vi.restoreAllMocks())

it.each<[string, Schema.Schema.Any, unknown, unknown]>([
  ["an optional field", optional, { a: undefined }, {}],
  ["an exact one", listOf({ a: Schema.optionalWith(Schema.Int, { exact: true }) }), { a: undefined }, {}],
  ["a required one that allows it", listOf({ a: Schema.UndefinedOr(Schema.Int) }), { a: undefined }, {}],
  [
    "an unknown one",
    listOf({ a: Schema.Unknown, b: Schema.Any }),
    { a: undefined, b: [{ c: undefined }] },
    { b: [{}] }
  ],
  ["a record's entry", Schema.Array(Schema.Record({ key: Schema.String, value: Schema.Int })), { a: undefined }, {}],
  ["fields that State does not name", optional, { b: undefined, c: 1 }, { c: 1 }],
  ["a required field", listOf({ a: Schema.Int }), { a: undefined }, null],
  ["an array's entry", listOf({ a: Schema.Array(Schema.UndefinedOr(Schema.Int)) }), { a: [undefined] }, null],
  ["a Map", listOf({ a: Schema.Unknown }), { a: new Map(), b: undefined }, null],
  ["a cycle", Schema.Array(Schema.Unknown), circular, null],
  ["too large a state", Schema.Array(Schema.String), "x".repeat(4 << 20), null]
])("all checks agree on %s", (_, State, entry, kept) => {
  vi.spyOn(console, "warn").mockImplementation(() => {})
  const rules = {
    State,
    join: undefined,
    act: withoutDraft(() => [entry]),
    step: withoutDraft((state: []) => [...state])
  }
  const game = gameWith(rules)
  const host = seated(rules)
  const room = testRoom(game, { players: ["Ada"] })
  const findings: Array<string> = []
  checked(game, (finding) => void findings.push(finding)).game.run(
    host.state.game,
    ["move", acting("go"), 1 as never],
    host.state
  )
  assert.deepEqual([host.act("go")!.length, findings.length], kept === null ? [1, 1] : [0, 0])
  if (kept === null) return void assert.throws(() => room.moves(1)["act"]!("go"), /The state after the move act/)
  room.moves(1)["act"]!("go")
  room.tick()
  assert.deepEqual([host.tick().notes, room.state], [[kept], [kept]])
  assert.equal(load(game, host.state)._tag, "ready")
})

it("no rule sees the undefined field of an earlier one", () => {
  const seen = new Set<string>()
  const names = ["join", "leave", "away", "back", "step", "act", "onAnswer"]
  const rule = (name: string) => (state: Array<object>, ...rest: ReadonlyArray<unknown>) => {
    assert.deepEqual(state, [{}], `before ${name}`)
    seen.add(name)
    state[0] = { a: undefined }
    if (name === "act") (rest.at(-1) as Context).emit("effect")
  }
  const rules = Object.fromEntries(names.map((name) => [name, rule(name)]))
  const host = seated({
    ...rules,
    moves: { act: moveForEveryone(Schema.String, rule("act")) },
    setup: () => [{ a: undefined }]
  }, 2).tick()
  host.act("one", "two")
  host.request({ _tag: "settle", key: host.state.outbox!.pending[0]!.key, answer: { ok: true, value: null } })
  host.order({ _tag: "actions", by: "Cy", actions: [acting("cheer")] })
  host.order({ _tag: "away", seat: 2 }, { _tag: "back", seat: 2, node: host.state.reign.host })
  host.order({ _tag: "left", seat: 2 })
  assert.isEmpty(host.tick().failures)
  assert.sameMembers([...seen], names)
})

it("testRoom warns once of a field that State does not name", () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
  testRoom(gameWith({ State: optional, step: (state: Array<object>) => state[0] = { typo: 1 } })).tick(3)
  assert.match(warn.mock.calls.join("\n"), /^.*State does not name.*0\.typo.*$/)
})

it("a migration may return an undefined field", () => {
  const next = gameWith({ version: 2, State: optional, migrations: { 1: () => [{ a: undefined }] } })
  assert.deepEqual(
    ownState((migrate(next, 1, { ...new Host(gameWith()).state, secret: "0".repeat(32) }) as RoomState).game),
    [{}]
  )
})

it("a predicting client computes the node's state", () => {
  const game = dustWith({
    step: (state, inputs) => {
      stirAll(state, inputs)
      Object.assign(state, { moves: Object.keys(state).length, banner: undefined })
    }
  })
  const { play, presses, seen } = streamOf(game)
  presses(3)
  play(pressing("yes"))
  assert.deepEqual(seen, { warnings: [], requests: 0, clock: 3 })
})

it("only the objects around an undefined field are copied", () => {
  const before = { list: Array.from({ length: 40 }, (_, id) => ({ id })), other: {} }
  assert.strictEqual(asStored(before), before)
  const next = Object.freeze({ ...before, list: [...before.list.slice(3), Object.freeze({ id: 40, a: undefined })] })
  const state = asStored(next, before) as typeof before
  assert.deepEqual(state.list.at(-1), { id: 40 })
  assert.isTrue(state.other === before.other && state.list[0] === before.list[3])
})
