/**
 * Draws inputs and actions from a game's schemas. A uniformly random number or string is hardly ever a legal move, so most
 * are small, appear in the player's view, or are written in the rules. Effect's `Arbitrary` cannot be steered like that, and
 * never returns if a filter is too strict for it.
 */
import { Arbitrary, FastCheck, Schema, SchemaAST } from "effect"
import { check, fitsExactly } from "../../../core/data/ClientValues.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { type Foreign, foreignOf } from "../../../protocol/ForeignMark.ts"
import { below, constantsOf, type Limits, numberWithin, partsOf, pick, type Source, textWithin } from "./Primitives.ts"

const triesMax = 12
/** Bounds the work for one value of a recursive or heavily filtered schema. */
const drawsMax = 2_000
const depthMax = 12

const guessesMax = 200

const replacedAt = (whole: unknown, [key, ...rest]: ReadonlyArray<PropertyKey>, part: unknown): unknown => {
  if (key === undefined) return part
  const copy = Array.isArray(whole) ? [...whole] : { ...whole as object }
  return Object.assign(copy, { [key]: replacedAt(Reflect.get(copy, key), rest, part) })
}

interface Drawing {
  readonly random: Source
  readonly hints: () => ReadonlyArray<unknown>
  drawsLeft: number
}

/** Each method returns undefined if it finds no valid value. `seen` is what the player sees. */
export class Values {
  private readonly constants: ReadonlyArray<unknown>
  private readonly schemas = new Map<SchemaAST.AST, Schema.Schema<unknown>>()
  private readonly samples = new Map<SchemaAST.AST, ReadonlyArray<unknown>>()

  constructor(private readonly game: AnyGame) {
    const rules = ["step", ...Object.values(game.moves).map(({ rule }) => rule)]
    this.constants = constantsOf(rules.map((rule) => game.written[rule]).join())
  }

  input(random: Source, seen?: unknown): unknown {
    return this.sendable("input", this.game.Input, random, seen)
  }

  action(random: Source, seen?: unknown): unknown {
    return this.game.Action && this.sendable("action", this.game.Action, random, seen)
  }

  answer(random: Source): unknown {
    return this.game.Answer === undefined ? null : this.sendable("answer", this.game.Answer, random, null)
  }

  private sendable(
    kind: "input" | "action" | "answer",
    schema: AnyGame["Input"],
    random: Source,
    seen: unknown
  ): unknown {
    let parts: ReadonlyArray<unknown> | undefined
    const hints = () => random() < 0.4 ? this.constants : parts ??= partsOf(seen)
    const bytesMax = kind === "action" ? this.game.actionBytesMax : undefined
    for (let tries = 0; tries < triesMax; tries++) {
      const checked = check(kind, this.draw(schema.ast, { random, hints, drawsLeft: drawsMax }, 0), schema, bytesMax)
      if (typeof checked !== "string") return checked.value
    }
    return undefined
  }

  private draw(ast: SchemaAST.AST, drawing: Drawing, depth: number, limits: Limits = {}): unknown {
    const { random } = drawing
    if (ast._tag === "Literal") return ast.literal
    if (drawing.drawsLeft-- <= 0 || depth > depthMax) return undefined
    const hint = random() < 0.25 ? this.firstFit(ast, () => pick(random, drawing.hints())) : undefined
    if (hint !== undefined) return hint
    const inner = (part: SchemaAST.AST): unknown => this.draw(part, drawing, depth + 1)
    const sample = (make = () => Arbitrary.make(Schema.make<unknown>(ast))) => pick(random, this.samplesOf(ast, make))
    if (SchemaAST.ArbitraryAnnotationId in ast.annotations) return sample()
    const foreign = foreignOf(ast)
    if (foreign !== undefined) {
      const { outline } = foreign
      return (outline && this.firstFit(ast, () => inner(outline))) ?? this.guessed(foreign, drawing)
    }
    switch (ast._tag) {
      case "BooleanKeyword":
        return random() < 0.5
      case "NumberKeyword":
        return numberWithin(limits, random)
      case "StringKeyword":
        return textWithin(limits, random)
      case "Enums":
        return pick(random, ast.enums)?.[1]
      case "Union":
        return this.draw(pick(random, ast.types)!, drawing, depth, limits)
      case "Suspend":
        return inner(ast.f())
      case "Transformation":
        return this.draw(ast.to, drawing, depth, limits)
      case "Refinement": {
        const all: Limits = { ...ast.annotations[SchemaAST.JSONSchemaAnnotationId] as Limits, ...limits }
        const { pattern } = all
        return this.firstFit(ast, () =>
          pattern !== undefined && random() < 0.5
            ? sample(() => FastCheck.stringMatching(new RegExp(pattern)))
            : this.draw(ast.from, drawing, depth, all))
      }
      case "TupleType": {
        const { elements, rest: [item, ...last] } = ast
        const { maxItems = Infinity, minItems = 0 } = limits
        const length = Math.min(maxItems, Math.max(minItems, elements.length) + below(random, random() < 0.8 ? 4 : 12))
        const items = item === undefined ? [] : Array.from({ length: length - elements.length }, () => item)
        return [...elements, ...items, ...last].map(({ type }) => inner(type))
      }
      case "TypeLiteral":
        return Object.fromEntries([
          ...ast.indexSignatures.flatMap(({ parameter, type }) =>
            Array.from({ length: below(random, 4) }, () => [inner(parameter), inner(type)])
          ),
          ...ast.propertySignatures.filter(({ isOptional }) => !isOptional || random() < 0.5)
            .map(({ name, type }) => [name, inner(type)])
        ])
      default:
        return sample()
    }
  }

  /** For a foreign schema without an outline: replaces the part that the schema objects to, until it accepts the whole. */
  private guessed({ faultIn }: Foreign, { hints, random }: Drawing): unknown {
    const guesses = [
      () => pick(random, hints()),
      () => numberWithin({ type: "integer" }, random),
      () => textWithin({}, random),
      () => pick(random, [true, false, null]),
      () => ({}),
      () => Array.from({ length: below(random, 4) }, () => null)
    ]
    let value: unknown
    let path: ReadonlyArray<PropertyKey> | null = []
    for (let tries = 0; tries < guessesMax && path !== null; tries++) {
      value = replacedAt(value, path, pick(random, guesses)!())
      try {
        path = faultIn(value)
      } catch {
        path = []
      }
    }
    return path === null ? value : undefined
  }

  private firstFit(ast: SchemaAST.AST, next: () => unknown): unknown {
    const schema = this.schemas.getOrInsertComputed(ast, () => Schema.make(ast))
    for (let tries = 0; tries < triesMax; tries++) {
      const value = next()
      try {
        if (value !== undefined && fitsExactly(schema, value)) return value
      } catch {
        // A node refuses a value at which a filter throws.
      }
    }
    return undefined
  }

  private samplesOf(ast: SchemaAST.AST, make: () => FastCheck.Arbitrary<unknown>): ReadonlyArray<unknown> {
    try {
      return this.samples.getOrInsertComputed(ast, () => FastCheck.sample(make(), { numRuns: 500, seed: 1 }))
    } catch {
      // Hints are all that is left for an opaque declaration, or for a pattern with a lookahead.
      return this.samples.getOrInsert(ast, [])
    }
  }
}
