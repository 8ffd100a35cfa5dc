/**
 * `hostless recover`: a person decides that members without whom nobody can host are gone for good.
 */
import { Command, Options, Prompt } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import * as ExitCode from "./ExitCode.ts"
import * as NodePage from "./NodePage.ts"
import * as RunningNodes from "./RunningNodes.ts"

const options = {
  url: NodePage.urlOption,
  yes: Options.boolean("yes").pipe(Options.withDescription("does not ask whether they are gone for good"))
}

/** Of several nodes that this user runs here, the one that waits for somebody. */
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
    message: `Is it certain that ${
      list.format(missing)
    } will not be back? What was played there meanwhile will not count.`,
    initial: false
  })

export const command = Command.make("recover", options, ({ url, yes }) =>
  Effect.gen(function*() {
    const page = Option.getOrUndefined(url) ?? (yield* waiting)
    const { missing } = yield* NodePage.status(page)
    if (missing.length > 0 && !yes) {
      if (!process.stdin.isTTY) {
        const detail = `${list.format(missing)} will not be waited for any more. Say --yes if that is so.`
        return yield* new NodePage.NodePageError({ detail })
      }
      if (!(yield* isSure(missing))) return
    }
    yield* NodePage.decide(page, "api/recover")
    yield* Console.log(`The others go on without ${list.format(missing)}. Whoever comes back joins them.`)
  }).pipe(
    Effect.catchTag("NodePageError", ExitCode.complain),
    Effect.catchTag("QuitException", () => Effect.void)
  )).pipe(
    Command.withDescription(
      "Goes on without members who are gone for good, where nobody can host without them (--quorum, --election raft)."
    )
  )
