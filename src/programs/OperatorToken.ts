/** The operator token, which nodes require and commands send: its options, variables and file. */
import { HelpDoc, Options, ValidationError } from "@effect/cli"
import { Config, Context, Effect, Option } from "effect"
import { operatorTokenProblem } from "../layers/screens/RequestChecks.ts"
import * as InputFile from "./InputFile.ts"
import * as OptionChecks from "./OptionChecks.ts"

/** A value, and the option or variable that it came from. */
interface Source {
  readonly name: string
  readonly value: Option.Option<string>
}

const variable = (name: string): Effect.Effect<Source> =>
  Effect.map(Effect.orDie(Config.option(Config.string(name))), (value) => ({ name, value }))

/** The errors never echo the token. */
const checked = (token: string, source: string): Effect.Effect<string, string> => {
  const problem = operatorTokenProblem(token)
  return problem === null ? Effect.succeed(token) : Effect.fail(`The operator token in ${source} ${problem}`)
}

const either = (text: Source, file: Source): Effect.Effect<string | undefined, string> => {
  if (Option.isNone(file.value)) {
    return Option.isNone(text.value) ? Effect.succeed(undefined) : checked(text.value.value, text.name)
  }
  if (Option.isSome(text.value)) return Effect.fail(`Both ${text.name} and ${file.name} are set. Remove one of them.`)
  const path = file.value.value
  return InputFile.read(path, { kind: "an operator token", megabytesMax: 1 }).pipe(
    Effect.mapError((problem) => `${file.name}: ${problem}`),
    Effect.flatMap((bytes) => checked(new TextDecoder().decode(bytes).trim(), path))
  )
}

/** The token from the options, or else from the environment. Undefined if there is none. */
const resolve = Effect.fnUntraced(function*(text: Option.Option<string>, file: Option.Option<string>) {
  const given = yield* either({ name: "--operator-token", value: text }, { name: "--operator-token-file", value: file })
  return given ?? (yield* either(yield* variable("GAME_OPERATOR_TOKEN"), yield* variable("GAME_OPERATOR_TOKEN_FILE")))
})

const optionOf = (description: string): Options.Options<string | undefined> =>
  Options.mapEffect(
    Options.all([
      OptionChecks.optional(Options.text("operator-token"), "TOKEN", `${description} (or GAME_OPERATOR_TOKEN)`),
      OptionChecks.optional(
        Options.text("operator-token-file"),
        "FILE",
        "reads the operator token from a file, which keeps it out of the process list (or GAME_OPERATOR_TOKEN_FILE)"
      )
    ]),
    ([text, file]) =>
      Effect.mapError(resolve(text, file), (problem) => ValidationError.invalidValue(HelpDoc.p(problem)))
  )

/** The options of a command that runs a node. */
export const ofNode = optionOf(
  "a secret that the status, the metrics and administration then require; the players' key only lets them play"
)

/** The options of a command that talks to a running node. Wrap its handler in `using`. */
export const options = { operatorToken: optionOf("the node's operator token, if it has one") }

/** The token that `NodePage` sends. */
export class Sent extends Context.Reference<Sent>()("hostless/OperatorToken/Sent", {
  defaultValue: (): string | undefined => undefined
}) {}

export const using = ({ operatorToken }: { readonly operatorToken: string | undefined }) =>
  Effect.provideService(Sent, operatorToken)
