/**
 * Gives a move its schema's output. Parsing twice could change an argument twice, so the host logs the output with `parsed: true`,
 * and every node applies such a move as it is. A move without that mark is checked when it is applied: its schema is one of
 * Effect's without transforms, or the log was written before hosts parsed moves.
 */
import { Either, ParseResult, Schema } from "effect"
import { check, fitsExactly } from "../../core/data/ClientValues.ts"
import type { MoveParsing } from "../../core/room/context/MoveParsing.ts"
import { isRecord } from "../../protocol/Records.ts"
import { hashedAs } from "../../protocol/Unhashed.ts"
import { orNull, Problem } from "../standard/Library.ts"
import { type Argument, foreignArgument } from "../StandardSchemas.ts"
import type { Named, Plan } from "./Plan.ts"
import { Stamp } from "./Rewind.ts"

type AnySchema = Schema.Schema.AnyNoContext

/** Null if the schema only checks values. */
const effectArgument = (Arg: AnySchema): Argument | null => {
  if (Schema.typeSchema(Arg).ast === Arg.ast) return null
  const decode = ParseResult.decodeUnknownEither(Arg, { onExcessProperty: "error" })
  const parse = (value: unknown): unknown =>
    Either.getOrElse(decode(value), (issue) => {
      const [first] = ParseResult.ArrayFormatter.formatIssueSync(issue)
      return new Problem(first?.message ?? "is invalid", first?.path)
    })
  const sent: Argument["sent"] = (problemOf) =>
    Schema.encodedBoundSchema(Arg).pipe(
      Schema.filter((given) => problemOf(given) ?? true, { title: String(Arg), jsonSchema: {} })
    )
  return { sent, Unparsed: Arg, parse }
}

const argumentOf = ({ Arg, takes }: Named): Argument | null =>
  Arg === undefined ? null : foreignArgument(takes?.Arg) ?? effectArgument(Arg)

/** The schema of the moves that clients may send, and how the host parses them if any needs that. */
export const actionsOf = ({ form, lobbyMoves, moves }: Plan): { Action?: AnySchema; parsing?: MoveParsing } => {
  const stamp = form.rewind && { at: Schema.optionalWith(Stamp, { exact: true }) }
  const unionOf = (named: ReadonlyArray<readonly [string, Schema.Struct.Field | undefined]>): AnySchema =>
    Schema.Union(
      ...named.map(([name, arg]) => Schema.Struct({ move: Schema.Literal(name), ...arg && { arg }, ...stamp }))
    ) as never
  const all = [...moves, ...lobbyMoves].map(([name, rule]) => ({ name, Arg: rule.Arg, argument: argumentOf(rule) }))
  if (all.length === 0) return {}
  const Unparsed = unionOf(all.map(({ Arg, argument, name }) => [name, argument?.Unparsed ?? Arg]))
  const parsers = new Map(all.flatMap(({ argument, name }) => argument ? [[name, argument.parse] as const] : []))
  if (parsers.size === 0) return { Action: Unparsed }

  /** The move with its schema's output, or a `Problem`. */
  const parsed = (move: string, given: unknown): object => {
    const arg = parsers.get(move)!(given)
    if (arg instanceof Problem) return arg
    const checked = check("parsed move", { move, arg }, undefined, form.actionBytesMax)
    return typeof checked === "string" ? new Problem(checked) : checked.value as object
  }

  const sent = (name: string, argument: Argument): Schema.Struct.Field => {
    const Arg = argument.sent((given) => {
      const result = parsed(name, given)
      return result instanceof Problem ? result : null
    })
    // A schema with a default needs no argument.
    return orNull(() => parsed(name, undefined) instanceof Problem) === false ? Schema.optional(Arg) : Arg
  }

  const Parsed = Schema.Struct({
    parsed: Schema.Literal(true),
    move: Schema.Literal(...parsers.keys()),
    arg: Schema.optionalWith(Schema.Unknown, { exact: true }),
    ...stamp
  })
  const Unchecked = unionOf([...parsers.keys()].map((name) => [name, Schema.optional(Schema.Unknown)]))

  const parse = (action: unknown): unknown => {
    if (!isRecord(action)) return action
    const { arg, move, ...stamped } = action
    if (!parsers.has(move as string)) return action
    const result = fitsExactly(Unchecked, action) ? orNull(() => parsed(move as string, arg)) : null
    // No schema accepts `parsed: false`, so the move is refused in its turn, and whatever the schema throws is reported.
    return result === null || result instanceof Problem
      ? { ...action, parsed: false }
      : { ...result, ...stamped, parsed: true }
  }

  return {
    Action: unionOf(all.map(({ Arg, argument, name }) => [name, argument ? sent(name, argument) : Arg]))
      .annotations(hashedAs(Unparsed)),
    parsing: { Logged: Schema.Union(Parsed as never as AnySchema, Unparsed), parse }
  }
}
