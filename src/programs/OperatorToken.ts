/** The operator token, which nodes require and commands send: its options, variables and file. */
import type { Options } from "@effect/cli"
import { Context, Effect, Either } from "effect"
import { operatorTokenProblem } from "../layers/http/RequestChecks.ts"
import * as SecretOption from "./SecretOption.ts"

const optionOf = (description: string): Options.Options<string | undefined> =>
  SecretOption.make({
    name: "operator-token",
    variable: "GAME_OPERATOR_TOKEN",
    placeholder: "TOKEN",
    noun: "operator token",
    description,
    parse: (token, source) => {
      const problem = operatorTokenProblem(token)
      return problem === null ? Either.right(token) : Either.left(`The operator token in ${source} ${problem}`)
    }
  })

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
