/** `hostless lab` and `hostless trace`: inspect a simulated or a real cluster. */
import { Command, Options } from "@effect/cli"
import { Console, Effect } from "effect"
import { fileURLToPath } from "node:url"
import { merge } from "../../core/diagnosis/trace/Merge.ts"
import * as StaticPage from "../../layers/http/assets/StaticPage.ts"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as NodePage from "../node/NodePage.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as OperatorToken from "../node/OperatorToken.ts"
import * as Demo from "./Demo.ts"

const built = fileURLToPath(new URL("../lab/", import.meta.url))

const options = {
  ...Demo.options,
  headless: Options.boolean("headless").pipe(
    Options.withDescription("prints the lab's address without opening a browser")
  ),
  share: Options.boolean("share").pipe(
    Options.withDescription("lets other machines and phones open the lab; each runs its own simulation")
  )
}

export const lab = Command.make("lab", options, ({ headless, httpPort, share }) =>
  Effect.gen(function*() {
    const host = share ? Networks.everywhere : yield* Demo.loopback
    const { port } = new URL(yield* StaticPage.serve(built, "index.html", host, httpPort))
    const pages = Networks.addressesOf(host).map((address) =>
      `http://${Networks.withPort(address, Number(port || 80))}/`
    )
    yield* Console.log(pages.join("\n"))
    if (!headless) yield* NodeProgram.openBrowser(pages[0]!)
    return yield* Effect.never
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Opens the lab and its tutorial: a simulated cluster that you can break in the browser.")
  )

const from = Options.text("from").pipe(
  Options.withPseudoName("URL"),
  Options.withDescription(
    "the address that a node printed; that node also collects its peers' traces; repeat it for each side of a split network (default: your newest node)"
  ),
  Options.repeated
)

export const trace = Command.make("trace", { from, ...OperatorToken.options }, (given) =>
  Effect.gen(function*() {
    if (process.stdout.isTTY) {
      return yield* new NodePage.NodePageError({
        detail:
          "A trace is too long for a terminal. Add \"> crash.hostless-trace\", then open that file in \"hostless lab\"."
      })
    }
    const records = yield* Effect.forEach(given.from.length > 0 ? given.from : [undefined], NodePage.trace, {
      concurrency: "unbounded"
    })
    yield* Effect.async<void>((resume) =>
      void process.stdout.write(JSON.stringify(merge(records.flat())), () => resume(Effect.void))
    )
  }).pipe(OperatorToken.using(given), Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Prints a trace of a running cluster's last 30 s, to open in the lab.")
  )
