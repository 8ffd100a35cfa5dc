/**
 * `hostless status`: the cluster as one node sees it.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import * as ExitCode from "./ExitCode.ts"
import * as Ink from "./Ink.ts"
import * as NodePage from "./NodePage.ts"
import * as OperatorToken from "./OperatorToken.ts"
import * as RunningNodes from "./RunningNodes.ts"
import * as StatusText from "./StatusText.ts"

const options = {
  url: NodePage.urlOption,
  ...OperatorToken.options,
  json: Options.boolean("json").pipe(Options.withDescription("prints the same JSON as GET /api/status"))
}

export const command = Command.make(
  "status",
  options,
  ({ json, operatorToken, url }) =>
    Effect.gen(function*() {
      const status = yield* NodePage.status(Option.getOrUndefined(url))
      yield* Console.log(json ? JSON.stringify(status, null, 2) : StatusText.format(status, Ink.ofOutput()))
      const [, ...others] = Option.isSome(url) ? [] : yield* RunningNodes.all
      if (others.length > 0) {
        yield* Console.error(
          `\nYou have other nodes on this machine. Choose one with --url: ${
            others.map((page) => new URL(page).origin).join(", ")
          }.`
        )
      }
    }).pipe(OperatorToken.using({ operatorToken }), Effect.catchTag("NodePageError", ExitCode.complain))
).pipe(Command.withDescription("Shows the cluster as one node sees it."))
