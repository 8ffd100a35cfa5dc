/** The transport of a benchmark's nodes: direct links, or a broker that is already running. */
import { Options } from "@effect/cli"
import type { Option } from "effect"
import { parse } from "../../../layers/network/broker/BrokerUrl.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"

export const option: Options.Options<Option.Option<string>> = OptionChecks.parsedOption(
  Options.text("transport").pipe(
    Options.withPseudoName("NAME|URL"),
    Options.withDescription("the transport between nodes: tcp, udp or a broker URL")
  ),
  (text) => text === "tcp" || text === "udp" || parse(text) !== null ? text : null,
  () => "--transport takes tcp, udp, or a broker as amqp://USER:PASSWORD@HOST or nats://HOST."
).pipe(Options.optional)

export interface Linked {
  /** A display name without credentials. */
  readonly name: string
  /** Passed to the nodes in the environment, because a broker URL may contain a password. */
  readonly env: Readonly<Record<string, string>>
}

export const of = (transport: string): Linked => ({
  name: parse(transport)?.name ?? transport,
  env: { GAME_TRANSPORT: transport }
})
