/** The fallback scene for games without one. */
import { JSONSchema, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { choicesOf, type InputSchema, steering, wordOf } from "../../../src/showcase/page/scenes/plain/choices.ts"
import { fieldIn, including, scoresIn, thingsIn } from "../../../src/showcase/page/scenes/plain/things.ts"

const choices = <A, I>(schema: Schema.Schema<A, I>) => choicesOf(JSONSchema.make(schema) as InputSchema)

describe("the controls derived from an input schema", () => {
  it("list every value of a finite schema", () => {
    assert.deepStrictEqual(choices(Schema.Literal("tap")), ["tap"])
    assert.deepStrictEqual(choices(Schema.Int.pipe(Schema.between(1, 4))), [1, 2, 3, 4])
    const Play = Schema.Union(
      Schema.Struct({ _tag: Schema.Literal("play"), card: Schema.Literal("7", "8") }),
      Schema.Struct({ _tag: Schema.Literal("draw") })
    )
    assert.deepStrictEqual(choices(Play)!.map(wordOf), ["play, card 7", "play, card 8", "draw"])
    assert.deepStrictEqual(choices(Schema.Boolean), [true, false])
    const Step = Schema.Struct({ to: Schema.Literal("left", "right"), jump: Schema.optional(Schema.Literal(true)) })
    assert.deepStrictEqual(choices(Step)!.map(wordOf), [
      "to left",
      "to left, jump",
      "to right",
      "to right, jump"
    ])
  })

  it("are null if there are too many values", () => {
    assert.isNull(choices(Schema.String))
    assert.isNull(choices(Schema.Int))
    assert.isNull(choices(Schema.Int.pipe(Schema.between(0, 1_000))))
  })

  it("detect directional input", () => {
    const Direction = Schema.Literal(-1, 0, 1)
    const Step = Schema.Struct({ dx: Direction, dy: Direction })
    const { actions, steer } = steering(choices(Step)!)!
    assert.deepStrictEqual([steer(1, -1), actions], [{ dx: 1, dy: -1 }, []])
    assert.strictEqual(steering(choices(Schema.Int.pipe(Schema.between(-1, 1)))!)!.steer(-1, 0), -1)
    assert.isNull(steering(choices(Schema.Literal("left", "right"))!))
    assert.isNull(steering(choices(Schema.Struct({ bid: Direction }))!))
  })

  it("have a button for each action other than moving", () => {
    const Direction = Schema.Literal(-1, 0, 1)
    const step = { dx: Direction, dy: Direction }
    const told = (schema: Schema.Schema.AnyNoContext) => {
      const { actions, steer } = steering(choices(schema)!)!
      return [steer(0, 1), ...actions.flatMap(({ input, word }) => [word, input(1, 0)])]
    }
    assert.deepStrictEqual(told(Schema.Struct({ ...step, jump: Schema.Boolean })), [
      { dx: 0, dy: 1, jump: false },
      "jump",
      { dx: 1, dy: 0, jump: true }
    ])
    const Dash = Schema.Struct({ ...step, dash: Schema.optionalWith(Schema.Literal(true), { exact: true }) })
    assert.deepStrictEqual(told(Dash), [{ dx: 0, dy: 1 }, "dash", { dx: 1, dy: 0, dash: true }])
    assert.deepStrictEqual(told(Schema.Union(Schema.Struct(step), Schema.Literal("drop", "shout"))), [
      { dx: 0, dy: 1 },
      "drop",
      "drop",
      "shout",
      "shout"
    ])
    assert.deepStrictEqual(told(Schema.Union(Direction, Schema.Literal("serve"))), [0, "serve", "serve"])
  })
})

describe("an arbitrary view", () => {
  const view = {
    players: { 1: { x: 3, y: 4 }, 2: { x: 30, y: 40 } },
    seeds: [{ x: 5, y: 6 }],
    scoreboard: { 1: { score: 2 }, 2: { score: 5 } },
    round: 3
  }

  it("yields its positioned objects and their owners", () => {
    const things = thingsIn(view)
    assert.deepStrictEqual(things.map(({ name, seat }) => [name, seat]), [
      ["players.1", 1],
      ["players.2", 2],
      ["seeds.0", null]
    ])
    assert.deepStrictEqual(including(null, things), { left: 3, top: 4, right: 30, bottom: 40 })
  })

  it("yields the field's size", () => {
    assert.isNull(fieldIn(view))
    assert.deepStrictEqual(fieldIn({ ...view, field: { width: 24, height: 16 } }), {
      left: 0,
      top: 0,
      right: 24,
      bottom: 16
    })
    assert.isNull(fieldIn({ wall: { x: 1, y: 2, width: 3, height: 4 } }))
  })

  it("yields scores by seat", () => {
    assert.deepStrictEqual(scoresIn(view), [{ seat: 1, score: 2 }, { seat: 2, score: 5 }])
    assert.deepStrictEqual(scoresIn({ 3: 7 }), [{ seat: 3, score: 7 }])
    assert.deepStrictEqual(scoresIn({ table: ["7"], turn: 1 }), [])
  })
})
