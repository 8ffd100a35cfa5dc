/** `hostless demo`: interactive demos of a failover, and of the event relay with smoothing. */
import { Command, Options } from "@effect/cli"
import { Config, Console, Effect, Option } from "effect"
import { built } from "../../layers/http/assets/PageFiles.ts"
import * as StaticPage from "../../layers/http/assets/StaticPage.ts"
import { EventRelay } from "../../services/http/EventRelay.ts"
import * as EventRelayTcp from "../../showcase/eventrelay/EventRelayTcp.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as NodeOptions from "../node/NodeOptions.ts"

export const options = {
  httpPort: OptionChecks.integer("http-port", 0, NodeOptions.portMax).pipe(
    Options.withPseudoName("PORT"),
    Options.withDescription("the port for the page (default: any free port)"),
    Options.withDefault(0)
  )
}

/** GAME_IP if it is a loopback address, otherwise 127.0.0.1. */
export const loopback = Effect.map(
  Effect.option(Config.nonEmptyString("GAME_IP")),
  (ip) => Option.getOrElse(Option.filter(ip, (address) => address.startsWith("127.")), () => "127.0.0.1")
)

const index = "relay/index.html"

const serve = (host: string, httpPort: number) =>
  Effect.gen(function*() {
    const { place } = yield* EventRelay
    const home = `relay/?relay=ws://${place.address}:${place.port}/`
    const page = yield* StaticPage.serve(built(index), index, host, httpPort, home)
    yield* Console.log(page + home)
    return yield* Effect.never
  })

const relay = Command.make("relay", options, ({ httpPort }) =>
  Effect.gen(function*() {
    const host = yield* loopback
    yield* Effect.scoped(serve(host, httpPort)).pipe(Effect.provide(EventRelayTcp.layer({ host, port: 0 })))
  }).pipe(Effect.catchAll(ExitCode.complainOf({ "EventRelayError:port": "--http-port" })))).pipe(
    Command.withDescription("Serves a page of circles that move through a relay, with adjustable lag, jitter and loss.")
  )

const headless = Options.boolean("headless").pipe(
  Options.withDescription("does not open a browser; you can still open the page yourself")
)

const failover = Command.make("failover", { ...options, headless }, (given) =>
  Effect.gen(function*() {
    const { run } = yield* Effect.promise(() => import("./demo/Failover.ts"))
    yield* run({ ...given, address: yield* loopback })
  }).pipe(Effect.catchAll(ExitCode.complain))).pipe(
    Command.withDescription("Starts three nodes on this machine and opens a page with a button that kills the host.")
  )

export const command = Command.make("demo").pipe(
  Command.withDescription("Runs interactive demos."),
  Command.withSubcommands([failover, relay])
)
