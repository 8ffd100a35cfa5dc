/** The schema fingerprint that nodes compare before they play together. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { shapeHash } from "../../src/core/data/Shape.ts"
import { games } from "../../src/entries/games.ts"

const of = (schema: Schema.Schema.All): number => shapeHash([schema])
const Point = Schema.Struct({ x: Schema.Number, y: Schema.Number })

interface Tree {
  readonly branches: ReadonlyArray<Tree>
}
const tree = () => {
  const Tree: Schema.Schema<Tree> = Schema.Struct({ branches: Schema.Array(Schema.suspend(() => Tree)) })
  return Tree
}

describe("the shape of a schema's data", () => {
  it("is the same for the same data, however the schema was written", () => {
    assert.strictEqual(of(Schema.Struct({ y: Schema.Number, x: Schema.Int })), of(Point))
    assert.strictEqual(
      of(Schema.Struct({ x: Schema.Number }).pipe(Schema.extend(Schema.Struct({ y: Schema.Number })))),
      of(Point)
    )
    assert.strictEqual(of(tree()), of(tree()))
  })

  it("differs for different data", () => {
    const others = [
      Point,
      Schema.Struct({ x: Schema.Number, z: Schema.Number }),
      Schema.Struct({ x: Schema.Number, y: Schema.String }),
      Schema.Struct({ x: Schema.Number, y: Schema.optional(Schema.Number) }),
      Schema.Array(Point),
      Schema.Tuple(Point),
      Schema.Record({ key: Schema.String, value: Point }),
      Schema.NullOr(Point),
      Schema.Literal("x", "y"),
      Schema.Literal("x", "z"),
      tree()
    ]
    assert.lengthOf(new Set(others.map(of)), others.length)
  })

  it("differs between all games", () => {
    assert.lengthOf(
      new Set(Object.values(games).map(({ Input, State }) => shapeHash([State, Input]))),
      Object.keys(games).length
    )
  })
})
