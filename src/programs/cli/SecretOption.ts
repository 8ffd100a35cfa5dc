/** An option for a secret, which may also come from a file or the environment. Errors never echo the secret. */
import { HelpDoc, Options, ValidationError } from "@effect/cli"
import { Config, Effect, type Either, Option } from "effect"
import * as PrivateFiles from "../../layers/http/assets/PrivateFiles.ts"
import * as InputFile from "./InputFile.ts"
import * as OptionChecks from "./OptionChecks.ts"

export interface Secret<A> {
  /** The option's name. `NAME-file` reads the secret from a file. */
  readonly name: string
  /** The environment variable. `VARIABLE_FILE` names a file. */
  readonly variable: string
  readonly placeholder: string
  /** What the secret is called, such as "operator token". */
  readonly noun: string
  readonly description: string
  /** `source` is the option, variable or file that the text came from. */
  readonly parse: (text: string, source: string) => Either.Either<A, string>
}

/** A value, and the option or variable that it came from. */
interface Source {
  readonly name: string
  readonly value: Option.Option<string>
}

const variableOf = (name: string): Effect.Effect<Source> =>
  Effect.map(Effect.orDie(Config.option(Config.string(name))), (value) => ({ name, value }))

const either = <A>(
  { noun, parse }: Pick<Secret<A>, "noun" | "parse">,
  text: Source,
  file: Source
): Effect.Effect<A | undefined, string> => {
  if (Option.isNone(file.value)) {
    return Option.isNone(text.value) ? Effect.succeed(undefined) : parse(text.value.value, text.name)
  }
  if (Option.isSome(text.value)) return Effect.fail(`Both ${text.name} and ${file.name} are set. Remove one of them.`)
  const path = file.value.value
  return InputFile.readText(path, { kind: `${/^[aeiou]/.test(noun) ? "an" : "a"} ${noun}`, megabytesMax: 1 }).pipe(
    Effect.mapError((problem) => `${file.name}: ${problem}`),
    Effect.tap(() => PrivateFiles.markSecret(path)),
    Effect.flatMap((contents) => parse(contents.trim(), path))
  )
}

const resolve = Effect.fnUntraced(
  function*<A>(secret: Omit<Secret<A>, "placeholder">, text: Option.Option<string>, file: Option.Option<string>) {
    const { name, variable } = secret
    const given = yield* either(secret, { name: `--${name}`, value: text }, { name: `--${name}-file`, value: file })
    return given ?? (yield* either(secret, yield* variableOf(variable), yield* variableOf(`${variable}_FILE`)))
  },
  Effect.mapError((problem) => ValidationError.invalidValue(HelpDoc.p(problem)))
)

/** The secret from the options, or else from the environment. Undefined if there is none. */
export const make = <A>(secret: Secret<A>): Options.Options<A | undefined> => {
  const { description, name, noun, placeholder, variable } = secret
  return Options.mapEffect(
    Options.all([
      OptionChecks.optional(Options.text(name), placeholder, `${description} (or ${variable})`),
      OptionChecks.optional(
        Options.text(`${name}-file`),
        "FILE",
        `reads the ${noun} from a file, which keeps it out of the process list (or ${variable}_FILE)`
      )
    ]),
    ([text, file]) => resolve(secret, text, file)
  )
}

/** Like `make`, without the option that would show the secret in the process list. `description` is the file's. */
export const fileOnly = <A>(secret: Omit<Secret<A>, "placeholder">): Options.Options<A | undefined> => {
  const { description, name, variable } = secret
  return Options.mapEffect(
    OptionChecks.optional(Options.text(`${name}-file`), "FILE", `${description} (or the secret itself in ${variable})`),
    (file) => resolve(secret, Option.none(), file)
  )
}
