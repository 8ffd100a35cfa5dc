/** Derives a game's controls from its input schema alone. */
import { isObject } from "../../../../protocol/Records.ts"

/** The subset of JSON Schema that Effect's `JSONSchema.make` produces for finite inputs. */
export interface InputSchema {
  readonly $ref?: string
  readonly $defs?: { readonly [name: string]: InputSchema }
  readonly type?: string
  readonly enum?: ReadonlyArray<unknown>
  readonly anyOf?: ReadonlyArray<InputSchema>
  readonly properties?: { readonly [name: string]: InputSchema }
  /** Properties not listed here are optional. */
  readonly required?: ReadonlyArray<string>
  readonly minimum?: number
  readonly maximum?: number
  readonly exclusiveMinimum?: number
  readonly exclusiveMaximum?: number
}

/** More buttons than this would be unusable. */
const choicesMax = 24

type Defs = NonNullable<InputSchema["$defs"]>

const range = (
  { exclusiveMaximum = Infinity, exclusiveMinimum = -Infinity, maximum = Infinity, minimum = -Infinity }: InputSchema
): ReadonlyArray<number> | null => {
  const from = Math.max(minimum, exclusiveMinimum + 1)
  const to = Math.min(maximum, exclusiveMaximum - 1)
  return to - from < choicesMax ? Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i) : null
}

const valuesOf = (schema: InputSchema, defs: Defs): ReadonlyArray<unknown> | null => {
  if (schema.$ref !== undefined) {
    // Keywords next to a reference narrow it.
    const { $ref, ...narrower } = schema
    const named = defs[$ref.split("/").at(-1)!]
    return named === undefined ? null : valuesOf({ ...named, ...narrower }, defs)
  }
  if (schema.enum !== undefined) return schema.enum
  if (schema.anyOf !== undefined) {
    const each = schema.anyOf.map((one) => valuesOf(one, defs))
    return each.includes(null) ? null : each.flatMap((values) => values!)
  }
  switch (schema.type) {
    case "boolean":
      return [true, false]
    case "null":
      return [null]
    case "integer":
      return range(schema)
    case "object":
      return Object.entries(schema.properties ?? {}).reduce<ReadonlyArray<object> | null>((before, [name, field]) => {
        const values = before === null ? null : valuesOf(field, defs)
        const absent = schema.required?.includes(name) === true ? [] : [{}]
        return values === null || before!.length * (absent.length + values.length) > choicesMax
          ? null
          : before!.flatMap((some) =>
            [...absent, ...values.map((value) => ({ [name]: value }))].map((one) => ({ ...some, ...one }))
          )
      }, [{}])
    default:
      return null
  }
}

/** Lists every possible input, or returns null if there are too many. */
export const choicesOf = (schema: InputSchema): ReadonlyArray<unknown> | null => {
  const values = valuesOf(schema, schema.$defs ?? {})
  return values === null || values.length === 0 || values.length > choicesMax ? null : values
}

type Direction = -1 | 0 | 1
type Fields = { readonly [name: string]: unknown }

const directions: ReadonlyArray<unknown> = [-1, 0, 1]

/** Whether the values are exactly −1, 0 and 1. */
const areDirections = (values: ReadonlyArray<unknown>): boolean =>
  directions.every((one) => values.includes(one)) && values.every((one) => directions.includes(one))

/** An action other than moving. Its input may include the current direction. */
export interface Action {
  readonly word: string
  readonly input: (dx: Direction, dy: Direction) => unknown
}

export interface Steering {
  readonly steer: (dx: Direction, dy: Direction) => unknown
  readonly actions: ReadonlyArray<Action>
}

const alone = (choice: unknown): Action => ({ word: wordOf(choice), input: () => choice })

/** The distinct combinations of the non-direction fields, starting with the one that has the fewest flags set. */
const byRest = (choices: ReadonlyArray<Fields>, across: string, down: string): ReadonlyArray<Fields> => {
  const rests = new Map<string, Fields>()
  for (const { [across]: _dx, [down]: _dy, ...rest } of choices) rests.set(JSON.stringify(rest), rest)
  const said = (rest: Fields): number => Object.values(rest).filter(Boolean).length
  return [...rests.values()].sort((a, b) => said(a) - said(b))
}

/** Detects directional input: two fields that are each −1, 0 or 1, or a single such number. Returns null otherwise. */
export const steering = (choices: ReadonlyArray<unknown>): Steering | null => {
  const numbers = choices.filter((choice) => typeof choice === "number")
  if (areDirections(numbers)) {
    return { steer: (dx) => dx, actions: choices.filter((choice) => typeof choice !== "number").map(alone) }
  }
  const names = new Set(choices.filter(isObject).flatMap(Object.keys))
  const having = (...fields: ReadonlyArray<string>): ReadonlyArray<Fields> =>
    choices.filter(isObject).filter((choice) => fields.every((name) => name in choice))
  const [across, down, ...more] = [...names].filter((name) => areDirections(having(name).map((one) => one[name])))
  if (across === undefined || down === undefined || more.length > 0) return null
  const steered = having(across, down)
  const [least = {}, ...others] = byRest(steered, across, down)
  const to = (rest: Fields) => (dx: Direction, dy: Direction): Fields => ({ ...rest, [across]: dx, [down]: dy })
  const told = (rest: Fields): Fields =>
    Object.fromEntries(Object.entries(rest).filter(([name, value]) => value !== least[name]))
  return {
    steer: to(least),
    actions: [
      ...others.map((rest) => ({ word: wordOf(told(rest)), input: to(rest) })),
      ...choices.filter((choice) => !steered.includes(choice as Fields)).map(alone)
    ]
  }
}

/** The button label for an input. */
export const wordOf = (choice: unknown): string => {
  if (!isObject(choice)) return String(choice)
  const { _tag, ...rest } = choice
  const fields = Object.entries(rest).map(([name, value]) => value === true ? name : `${name} ${wordOf(value)}`)
  return [...(_tag === undefined ? [] : [String(_tag)]), ...fields].join(", ") || "nothing"
}
