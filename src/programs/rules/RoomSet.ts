/** `--set NAME=VALUE`: the options of a new room. */
import { Options } from "@effect/cli"
import { Effect, Schema, SchemaAST } from "effect"
import { tidy } from "../../core/data/text/Typed.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as Suggestions from "../cli/Suggestions.ts"
import { StartError } from "../node/NodeProgram.ts"

const scalarOf = (text: string): boolean | number | string => {
  const value = tidy(text)
  if (/^(?:true|false)$/i.test(value)) return value.toLowerCase() === "true"
  return /^-?\d+(?:\.\d+)?$/.test(value) ? Number(value) : value
}

/** Parses an option such as `points=7`. */
const option = (text: string): readonly [name: string, value: RoomOptions[string]] | null => {
  const match = /^([A-Za-z][A-Za-z0-9]{0,31})\s*=\s*(.{1,64})$/.exec(text)
  return match === null ? null : [match[1]!, scalarOf(match[2]!)]
}

/** The items of an option whose default is a list are separated by commas. */
const listOf = (text: string): RoomOptions[string] => text.split(",").filter((item) => item.trim() !== "").map(scalarOf)

export const set: Options.Options<RoomOptions> = OptionChecks.parsedOption(
  Options.repeated(Options.text("set")).pipe(
    Options.withPseudoName("NAME=VALUE"),
    Options.withDescription("an option for a new room, such as seats=4 or points=7; repeatable")
  ),
  (texts) => {
    const given = texts.map(option).filter((one) => one !== null)
    return given.length === texts.length ? Object.fromEntries(given) : null
  },
  (texts) => `--set takes NAME=VALUE, not ${JSON.stringify(texts.find((text) => option(text) === null)!.slice(0, 60))}.`
)

/** Formats options as they are typed: `seats=4 points=7`. */
export const written = (options: RoomOptions): string =>
  Object.entries(options).map(([name, value]) => `${name}=${value}`).join(" ")

/** The names of a schema's fields. Null stands for fields that it does not name, such as those of a record. */
const namesIn = (ast: SchemaAST.AST): ReadonlyArray<string | null> => {
  if (SchemaAST.isRefinement(ast)) return namesIn(ast.from)
  if (SchemaAST.isUnion(ast)) return ast.types.flatMap(namesIn)
  if (!SchemaAST.isTypeLiteral(ast)) return [null]
  return [...ast.propertySignatures.map(({ name }) => String(name)), ...ast.indexSignatures.map(() => null)]
}

/**
 * Merges the given options with the game's defaults; null if none were given. Fails with StartError if the game rejects
 * them, or has no option of that name.
 */
export const check = (game: AnyGame, given: RoomOptions): Effect.Effect<RoomOptions | null, StartError> => {
  const { name } = game
  const match = optionRulesOf(game)
  if (Object.keys(given).length === 0) return Effect.succeed(null)
  const names = match === undefined ? [] : namesIn(SchemaAST.typeAST(match.Options.ast))
  const withDefault = Object.keys({ ...match?.defaults, ...game.match?.internetDefaults })
  const known = [...new Set([...withDefault, ...names.filter((one) => one !== null)])]
  const spelt = (option: string): string =>
    known.includes(option) ? option : known.find((one) => one.toLowerCase() === option.toLowerCase()) ?? option
  // A schema ignores fields that it does not name.
  const unknown = names.includes(null) ? undefined : Object.keys(given).find((one) => !known.includes(spelt(one)))
  // Values are tried as given, then in lower case.
  for (const fold of [(text: string) => text, (text: string) => text.toLowerCase()]) {
    const entries = Object.entries(given).map(([key, value]) => {
      if (Array.isArray(match?.defaults[spelt(key)])) return [spelt(key), listOf(fold(String(value)))]
      return [spelt(key), typeof value === "string" ? fold(value) : value]
    })
    const all: RoomOptions = { ...match?.defaults, ...Object.fromEntries(entries) }
    if (match !== undefined && unknown === undefined && Schema.is(match.Options)(all)) return Effect.succeed(all)
  }
  const problem = unknown === undefined
    ? "does not accept these room options."
    : `has no room option "${unknown}".${Suggestions.didYouMean(unknown, known)}`
  const others = known.filter((option) => match?.defaults[option] === undefined)
  const also = others.length === 0 ? "" : ` It also takes ${others.join(", ")}.`
  const takes = match === undefined
    ? "It has no room options"
    : `Its options and their defaults are ${written(match.defaults)}`
  return new StartError({ detail: `${name} ${problem} ${takes}.${also}` })
}
