/** `hostless relay`: forwards each client's events to the other clients on its channel. */
import { Command, Options } from "@effect/cli"
import { Config, Console, Effect } from "effect"
import { originOf } from "../../core/network/eventrelay/Origins.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import { EventRelay } from "../../services/http/EventRelay.ts"
import * as EventRelayTcp from "../../showcase/eventrelay/EventRelayTcp.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as LogFile from "../cli/LogFile.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as NodeOptions from "../node/NodeOptions.ts"

const options = {
  port: OptionChecks.integer("port", 0, NodeOptions.portMax).pipe(
    Options.withPseudoName("PORT"),
    Options.withDescription(
      `the port for TCP and WebSocket clients; 0 picks any free port (default: ${usualPorts.eventRelay})`
    ),
    Options.withDefault(usualPorts.eventRelay)
  ),
  host: Options.text("host").pipe(
    Options.withPseudoName("ADDRESS"),
    Options.withFallbackConfig(Config.nonEmptyString("GAME_IP")),
    Options.withDescription("the address to listen on (or GAME_IP; default: all of this machine's addresses)"),
    Options.withDefault("0.0.0.0")
  ),
  channelLimit: OptionChecks.count("channel-limit", 2, 10_000, 256, "the maximum number of clients on a channel"),
  channels: OptionChecks.count("channels", 1, 100_000, 1_024, "the maximum number of channels"),
  connections: OptionChecks.count(
    "connections",
    1,
    100_000,
    4_096,
    "the maximum number of remote clients, and separately of local ones"
  ),
  perAddress: OptionChecks.count("per-address", 1, 100_000, 64, "the maximum number of clients per remote address"),
  rate: OptionChecks.count("rate", 1, 1_000, 30, "the rate limit per sender and kind of event, in events per second"),
  origin: OptionChecks.parsedOption(
    Options.map(Options.repeated(Options.text("origin")), (lists) => lists.flatMap((list) => list.split(","))),
    (all) => all.every((one) => originOf(one) !== null) ? all : null,
    (all) =>
      `--origin takes * or the address of a page with its scheme, such as https://game.example, not ${
        JSON.stringify(all.find((one) => originOf(one) === null)!.slice(0, 60))
      }.`
  ).pipe(
    Options.withPseudoName("ORIGIN"),
    Options.withDescription(
      "also accepts pages from this origin, such as https://game.example; * accepts all; repeatable"
    )
  ),
  logFile: NodeOptions.all.logFile
}

/** The first line of output is the address that the relay listens on. */
const serve = Effect.gen(function*() {
  const { place, standing } = yield* EventRelay
  yield* Console.log(`${place.address}:${place.port}`)
  const sum = Effect.flatMap(
    standing,
    ({ channels, clients, conflated, deliveries, events, refused }) =>
      Effect.logInfo("relay totals").pipe(
        Effect.annotateLogs({ clients, channels: channels.length, events, deliveries, conflated, ...refused })
      )
  )
  return yield* Effect.never.pipe(Effect.ensuring(sum))
})

export const command = Command.make("relay", options, (given) =>
  Effect.gen(function*() {
    const log = yield* LogFile.layerOf(given.logFile)
    const relay = EventRelayTcp.layer({
      host: given.host,
      port: given.port,
      connectionsMax: given.connections,
      perAddressMax: given.perAddress,
      origins: given.origin,
      channels: { channelClientsMax: given.channelLimit, channelsMax: given.channels, perSecondMax: given.rate }
    })
    yield* serve.pipe(Effect.provide(relay), Effect.provide(log))
  }).pipe(
    Effect.catchAll(ExitCode.complainOf({ "EventRelayError:port": "--port", "EventRelayError:address": "--host" }))
  )).pipe(Command.withDescription("Relays each client's events to all other clients on its channel."))
