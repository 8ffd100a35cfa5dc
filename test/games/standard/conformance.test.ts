/** Every schema library gives the same guarantees. */
// oxlint-disable typescript/no-explicit-any -- The libraries have no types in common.
import { assert, describe, it } from "vitest"
import { z } from "zod"
import { check } from "../../../src/core/data/ClientValues.ts"
import { source } from "../../../src/core/data/Random.ts"
import { gameShape } from "../../../src/core/data/Shape.ts"
import * as Boundary from "../../../src/core/host/sequencer/Boundary.ts"
import { Substitutes } from "../../../src/core/host/sequencer/Substitutes.ts"
import { isAction, parsed } from "../../../src/core/room/Actions.ts"
import { playerOptionsProblem } from "../../../src/core/room/context/PlayerOptions.ts"
import { game, move, Schema } from "../../../src/entries/games.ts"
import { history } from "../../../src/tools/simulation/BotMatch.ts"
import { Values } from "../../../src/tools/simulation/moves/Values.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { libraries, type Library } from "./libraries.ts"

const players = ["Ada"]

/** Its state holds the argument of the last move. */
const keeping = (Arg: any, members: object = {}): any =>
  game({
    State: Schema.Struct({ kept: Schema.Unknown }),
    setup: () => ({ kept: null }),
    moves: { keep: move(Arg, (state: any, arg) => void (state.kept = arg)) },
    ...members
  } as never)

const roomOf = (rules: any): any => testRoom(rules, { players })

const outputOf = (Arg: any, sent?: unknown): unknown => {
  const room = roomOf(keeping(Arg))
  room.moves(1).keep(sent)
  return room.state.kept
}

/** Whether the host lets this move of a modified client reach the rules. */
const reachesRules = (rules: any, action: unknown): boolean =>
  isAction(rules, Boundary.request({ _tag: "actions", actions: [action] }, rules)!.actions[0])

describe.each(Object.entries<Library>(libraries))("%s", (name, library) => {
  const { list, literal, mapped, member, nullable, number, object, open, record, refined, string, tuple, union } =
    library
  const Point = object({ x: number })
  const point = { x: 1 }
  const leak = { x: 1, secret: 2 }
  const Tagged = union(object({ is: literal("up"), secret: number }), object({ is: literal("down") }))

  describe.each([
    ["an object", Point, point, leak],
    ["a nested object", object({ at: Point }), { at: point }, { at: leak }],
    ["a list", list(Point), [point, point], [point, leak]],
    ["a tuple", tuple(number, Point), [1, point], [1, leak]],
    ["a record", record(Point), { a: point }, { a: point, b: leak }],
    ["a nullable object", nullable(Point), point, leak],
    ["a refined object", refined(Point, ({ x }) => x > 0), point, leak],
    ["another member of a union", list(Tagged), [{ is: "up", secret: 2 }], [{ is: "down", secret: 2 }]],
    ["an object in an open one", open({ at: Point }), { at: point, more: leak }, { at: leak }],
    [
      "an object beside an unknown value",
      object({ any: library.unknown, at: Point }),
      { any: leak, at: point },
      { any: 1, at: leak }
    ],
    [
      "a recursive schema",
      library.tree,
      { n: 1, kids: [{ n: 2, kids: [] }] },
      { n: 1, kids: [{ n: 2, kids: [], secret: 2 }] }
    ]
  ])("an extra field in %s", (_, Checked, good, bad) => {
    it("is refused in a move, by the client and by the host", () => {
      assert.deepEqual(outputOf(Checked, good), good)
      assert.throws(() => outputOf(Checked, bad), /does not match its schema/)
      const rules = keeping(Checked)
      assert.deepEqual([good, bad].map((arg) => reachesRules(rules, { move: "keep", arg })), [true, false])
    })

    it("is refused in a client's input, and dropped from a bot's", () => {
      const { Input } = keeping(number, { Input: Checked, step: () => {} })
      assert.deepEqual(Boundary.unchangedInput(Input, good), { value: good })
      assert.match(Boundary.unchangedInput(Input, bad) as string, /does not match/)
      assert.match(JSON.stringify(Boundary.input(Input, bad)), /^{"value":(?!.*secret)/)
    })

    it("is refused in a view, a private view and an event", () => {
      const shown = ({ kept }: any): unknown => kept ?? good
      const announce = move(Schema.Unknown, (_state, event, ctx: any) => ctx.announce(event))
      const shared = roomOf(keeping(Schema.Unknown, { View: Checked, view: shown }))
      const own = roomOf(keeping(Schema.Unknown, { view: () => 0, PrivateView: Checked, privateView: shown }))
      const events = roomOf(keeping(Schema.Unknown, { Event: Checked, moves: { keep: announce } }))
      for (const [room, read] of [[shared, () => shared.view], [own, () => own.privateView(1)], [events, () => {}]]) {
        room.moves(1).keep(good)
        read()
        assert.throws(() => {
          room.moves(1).keep(bad)
          read()
        }, /does not match/)
      }
    })
  })

  it("extra options are refused, or dropped by a node", () => {
    const rules = keeping(number, { Options: Point, defaults: point, PlayerOptions: Point, playerDefaults: point })
    assert.match(check("set of options", leak, rules.options.Options) as string, /secret: is unexpected/)
    assert.deepEqual(Boundary.options(rules, leak), point)
    assert.match(playerOptionsProblem(rules, leak)!, /secret: is unexpected/)
    assert.isNull(playerOptionsProblem(rules, point))
    // Earlier releases have stored such options.
    if (name === "ArkType") assert.isNull(playerOptionsProblem(rules, leak, true))
  })

  it("a state may have an extra field if the library keeps it", () => {
    const moves = { add: (state: any) => void (state.secret = 2) }
    const room = roomOf(game({ State: Point, setup: () => point, moves, View: Point, view: () => point } as never))
    if (name === "Zod" || name === "Valibot") return assert.throws(() => room.moves(1).add(), /secret: is unexpected/)
    room.moves(1).add()
    assert.deepEqual(room.state, leak)
  })

  it.each([false, true])("a union's order does not matter (reversed: %s)", (isReversed) => {
    const members = [member({ x: number }), member({ x: number, target: number })]
    const Unit = union(...isReversed ? members.reverse() : members)
    const Units = refined(list(Unit), (units) => units.some((unit: object) => "target" in unit))
    const units = [point, { x: 1, target: 5 }]
    const State = object({ units: Units })
    const room = roomOf(
      keeping(Units, {
        State,
        setup: () => ({ units }),
        moves: { set: move(Units, (state: any, to) => void (state.units = to)) }
      })
    )
    room.moves(1).set([...units].reverse())
    assert.deepEqual(room.view, { units: [...units].reverse() })
    assert.throws(() => room.moves(1).set([leak, units[1]]), /does not match/)
  })

  it("a move gets its schema's output", () => {
    assert.equal(outputOf(library.trimmed, " hi "), "hi")
    assert.deepEqual(outputOf(object({ n: library.seven }), {}), { n: 7 })
    assert.deepEqual(outputOf(list(mapped(Point, ({ x }) => ({ y: x + 1 }))), [point]), [{ y: 2 }])
    assert.throws(() => outputOf(mapped(Point, ({ x }) => x), leak), /secret: is unexpected/)
  })

  it("the host parses a move once, and applying it parses nothing", () => {
    let calls = 0
    const rules = keeping(mapped(number, (n) => `${n}:${++calls}`))
    calls = 0
    const logged = parsed(rules, { move: "keep", arg: 1 })
    assert.isTrue(isAction(rules, logged))
    assert.deepEqual([logged, calls], [{ move: "keep", arg: "1:1", parsed: true }, 1])
  })

  it("the moves of bots and of the simulator are parsed too", () => {
    const rules = keeping(mapped(Point, ({ x }) => `${x}!`), {
      players: { min: 1 },
      bot: () => ({ move: "keep", arg: point })
    })
    const room = roomOf(rules)
    room.addBot(1)
    room.tick(2)
    assert.equal(room.state.kept, "1!")
    const { state } = [...history(rules, 1, 200)].at(-1)!
    assert.deepEqual(rules.view(state.game), { kept: "1!" })
    const substituted = { state: { ...state, match: { ...state.match, substituted: [1] } }, bots: null }
    const [draft] = new Substitutes(rules).tick(substituted as never, [])
    assert.deepNestedInclude(draft, { "actions[0]": { move: "keep", arg: "1!", parsed: true } })
    assert.isTrue(reachesRules(rules, new Values(rules).action(source(1))))
  })

  it("a client cannot claim that its move has been parsed", () => {
    for (const Arg of [number, library.trimmed]) {
      assert.isFalse(reachesRules(keeping(Arg), { move: "keep", arg: {}, parsed: true }))
    }
  })

  it("an output must be plain data within the limit", () => {
    for (const [map, message] of [[() => new Date(0), /not plain data/], [() => "a".repeat(2_000), /limit is 1024/]]) {
      const Arg = mapped(string, map as () => unknown)
      assert.throws(() => outputOf(Arg, ""), message as RegExp)
      assert.isFalse(reachesRules(keeping(Arg), { move: "keep", arg: "" }))
    }
  })

  it("a transform that throws refuses only its move", () => {
    const rules = keeping(mapped(string, JSON.parse))
    assert.deepEqual(parsed(rules, { move: "keep", arg: "{" }), { move: "keep", arg: "{", parsed: false })
  })

  it("a move that an earlier release has logged is checked as it was then", () => {
    const isApplied = (Arg: any, arg: unknown): boolean => isAction(keeping(Arg), { move: "keep", arg })
    assert.deepEqual([isApplied(library.trimmed, "a"), isApplied(library.trimmed, "a ")], [true, false])
    assert.equal(isApplied(Point, leak), name === "ArkType")
  })
})

it("a move whose schema has a default needs no argument", () => {
  assert.equal(outputOf(z.int().default(7)), 7)
  assert.throws(() => outputOf(z.int()), /arg: is missing/)
})

it("a game has the shape that release 0.6.0 has stored with its rooms", () => {
  const shapes = [z.int(), z.int().default(7), libraries.Valibot.trimmed, libraries.ArkType.tree, Schema.Unknown]
    .map((Arg) => gameShape(keeping(Arg)))
  assert.deepEqual(new Set(shapes), new Set([2324014497]))
  assert.equal(gameShape(keeping(Schema.Trim)), 2028921381)
})

it("a library that cannot be looked into may rename a move's fields, but not strip them", () => {
  const opaque = (schema: z.ZodType): unknown => ({
    "~standard": { version: 1, vendor: "other", validate: schema["~standard"].validate }
  })
  const Renaming = opaque(z.object({ x: z.int() }).transform(({ x }) => ({ y: x })))
  assert.deepEqual(outputOf(Renaming, { x: 1 }), { y: 1 })
  assert.throws(() => outputOf(Renaming, { x: 1, secret: 2 }), /secret: is unexpected/)
})
