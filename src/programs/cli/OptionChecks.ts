/** Validates option values before anything starts. Each error names the option, what it accepts and what was given. */
import { HelpDoc, Options, ValidationError } from "@effect/cli"
import { Config, Effect, Schema } from "effect"
import { plainSpelling, tidy } from "../../core/data/text/Typed.ts"
import * as StaticPlaces from "../../layers/network/discovery/StaticPlaces.ts"
import { isReadable, Name, Profile } from "../../protocol/Ids.ts"
import { roomIdOf } from "../../protocol/RoomName.ts"

/** Parses an option's value. If `parse` returns null, the value is rejected with the message from `problem`. */
export const parsedOption = <A, B>(
  option: Options.Options<A>,
  parse: (given: A) => B | null,
  problem: (given: A) => string
): Options.Options<B> =>
  Options.mapEffect(option, (given) => {
    const found = parse(given)
    return found === null
      ? Effect.fail(ValidationError.invalidValue(HelpDoc.p(problem(given))))
      : Effect.succeed(found)
  })

const printable = (isName: (value: string) => boolean, most: number) => (option: string): Options.Options<string> =>
  parsedOption(
    Options.text(option),
    (value) => isReadable(value) && isName(value.normalize("NFC")) ? value.normalize("NFC") : null,
    (value) =>
      `--${option} takes 1 to ${most} printable characters, not ${
        value.length > 60 ? `${value.length} characters` : JSON.stringify(value)
      }.`
  )

/** A node or cluster name that the protocol accepts. */
export const name = printable(Schema.is(Name), 48)

export const isPlayerName: (value: string) => boolean = Schema.is(Profile.fields.name)

/** A player name that the protocol accepts. */
export const playerName = printable(isPlayerName, 24)

/** An integer from `min` to `max`, inclusive. */
export const integer = (option: string, min: number, max: number): Options.Options<number> =>
  parsed(
    option,
    `a number from ${min} to ${max}`,
    (text) => /^-?\d{1,10}$/.test(text) && Number(text) >= min && Number(text) <= max ? Number(text) : null
  )

/** An `integer` option with a description and a default. */
export const count = (
  option: string,
  min: number,
  max: number,
  byDefault: number,
  description: string
): Options.Options<number> =>
  integer(option, min, max).pipe(
    Options.withPseudoName("N"),
    Options.withDescription(`${description} (default: ${byDefault})`),
    Options.withDefault(byDefault)
  )

/** The number of nodes that a benchmark or simulation starts, at least `min`. */
export const nodes = (min: number): Options.Options<number> => count("nodes", min, 16, 5, "the number of nodes")

/** An option without a default value. */
export const optional = <A>(option: Options.Options<A>, placeholder: string, description: string) =>
  option.pipe(Options.withPseudoName(placeholder), Options.withDescription(description), Options.optional)

/** A text option parsed by `parse`, which returns null to reject it. It is then tried on the plain spelling (`2 S` as `2s`). `what` describes the accepted values. */
export const parsed = <A>(option: string, what: string, parse: (text: string) => A | null): Options.Options<A> =>
  parsedOption(
    Options.text(option),
    (text) => parse(text) ?? parse(plainSpelling(text)),
    (text) => `--${option} takes ${what}, not ${JSON.stringify(text.slice(0, 60))}.`
  )

/** A room's name in any script, as its id. */
export const room = parsedOption(
  Options.text("room"),
  roomIdOf,
  (text) =>
    `--room takes 1 to 32 visible characters that do not start with replay--, not ${JSON.stringify(text.slice(0, 60))}.`
)

/** An environment variable that supplies an option. An invalid value is rejected with `problem`. */
export const variable = <A>(
  config: Config.Config<A>,
  problem: string
): Effect.Effect<A, ValidationError.ValidationError> =>
  Effect.mapError(config, () => ValidationError.invalidValue(HelpDoc.p(problem)))

const placesIn = (source: string, places: ReadonlyArray<string>) => {
  const wrong = places.find((place) => StaticPlaces.parse(place) === null)
  if (wrong === undefined && places.length <= StaticPlaces.placesMax) return Effect.succeed(places)
  return Effect.fail(ValidationError.invalidValue(HelpDoc.p(
    wrong === undefined
      ? `${source} takes at most ${StaticPlaces.placesMax} addresses, not ${places.length}.`
      : `${source} takes HOST:PORT, such as 192.168.1.20:43234, not ${JSON.stringify(wrong.slice(0, 80))}.`
  )))
}

/** Addresses to dial, each `HOST:PORT` or `HOST`, repeated or comma-separated. Falls back to the list in GAME_PEERS. */
export const places = (option: string): Options.Options<ReadonlyArray<string>> =>
  Options.mapEffect(Options.repeated(Options.text(option)), (given) =>
    given.length > 0
      ? placesIn(`--${option}`, given.flatMap((list) => list.split(",").map(tidy)))
      : Effect.flatMap(
        Effect.orDie(Config.withDefault(Config.string("GAME_PEERS"), "")),
        (list) => placesIn("GAME_PEERS", list.split(/[\s,;]+/).map(tidy).filter(Boolean))
      ))
