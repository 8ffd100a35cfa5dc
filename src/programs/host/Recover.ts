/** `hostless recover`: the operator declares that members needed for a majority are permanently gone. */
import { Command, Options, Prompt } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import * as ExitCode from "../cli/ExitCode.ts"
import * as NodePage from "../node/NodePage.ts"
import * as OperatorToken from "../node/OperatorToken.ts"
import * as RunningNodes from "../node/RunningNodes.ts"

const options = {
  url: NodePage.urlOption,
  ...OperatorToken.options,
  yes: Options.boolean("yes").pipe(Options.withDescription("does not ask for confirmation"))
}

/** The first of this user's local nodes that is waiting for missing members. */
const waiting = Effect.gen(function*() {
  for (const page of yield* RunningNodes.all) {
    const status = yield* Effect.option(NodePage.status(page))
    if (Option.isSome(status) && status.value.missing.length > 0) return page
  }
  return undefined
})

const list = new Intl.ListFormat("en")

const isSure = (missing: ReadonlyArray<string>) =>
  Prompt.confirm({
    message: `Are you sure that ${
      list.format(missing)
    } will not come back? Anything played there since the split will be discarded.`,
    initial: false
  })

export const command = Command.make("recover", options, ({ operatorToken, url, yes }) =>
  Effect.gen(function*() {
    const page = Option.getOrUndefined(url) ?? (yield* waiting)
    const { missing } = yield* NodePage.status(page)
    if (missing.length > 0 && !yes) {
      if (!process.stdin.isTTY) {
        const detail = `This stops waiting for ${
          list.format(missing)
        }. Add --yes to confirm that they are permanently gone.`
        return yield* new NodePage.NodePageError({ detail })
      }
      if (!(yield* isSure(missing))) return
    }
    yield* NodePage.decide(page, "api/recover")
    yield* Console.log(
      `The cluster continues without ${list.format(missing)}. Any node that comes back will rejoin it.`
    )
  }).pipe(
    OperatorToken.using({ operatorToken }),
    Effect.catchTag("NodePageError", ExitCode.complain),
    Effect.catchTag("QuitException", () => Effect.void)
  )).pipe(
    Command.withDescription(
      "Continues without members that are permanently gone, when no majority is possible without them (--quorum, --election raft)."
    )
  )
