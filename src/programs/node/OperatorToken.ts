/** The operator token, which nodes require and commands send: its options, variables and file. */
import type { Options } from "@effect/cli"
import { Context, Effect, Either } from "effect"
import { operatorTokenProblem } from "../../layers/network/sockets/RequestChecks.ts"
import * as SecretOption from "../cli/SecretOption.ts"

export const optionOf = (kind: "backend" | "operator", description: string): Options.Options<string | undefined> =>
  SecretOption.make({
    name: `${kind}-token`,
    variable: kind === "backend" ? "GAME_BACKEND_TOKEN" : "GAME_OPERATOR_TOKEN",
    placeholder: "TOKEN",
    noun: `${kind} token`,
    description,
    parse: (token, source) => {
      const problem = operatorTokenProblem(token)
      return problem === null ? Either.right(token) : Either.left(`The ${kind} token in ${source} ${problem}`)
    }
  })

/** The options of a command that runs a node. */
export const ofNode = optionOf(
  "operator",
  "a secret that opens the status, the metrics and administration; without it, only the owner's key does"
)

/** The options of a command that talks to a running node. Wrap its handler in `using`. */
export const options = {
  operatorToken: optionOf("operator", "the node's operator token; not needed by the node's own user on its machine")
}

/** The token that `NodePage` sends. */
export class Sent extends Context.Reference<Sent>()("hostless/OperatorToken/Sent", {
  defaultValue: (): string | undefined => undefined
}) {}

export const using = ({ operatorToken }: { readonly operatorToken: string | undefined }) =>
  Effect.provideService(Sent, operatorToken)
