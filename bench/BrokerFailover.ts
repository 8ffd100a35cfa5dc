/**
 * `npm run bench -- broker-failover`: runs `hostless bench failover` with the nodes linked through a temporary broker.
 */
import { Command, Options } from "@effect/cli"
import { Effect } from "effect"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Failover from "../src/programs/measure/bench/Failover.ts"
import * as NatsServer from "./broker/NatsServer.ts"
import * as RabbitServer from "./broker/RabbitServer.ts"

const options = {
  ...Failover.rounds,
  server: Options.choice("server", ["nats", "rabbitmq"]).pipe(
    Options.withDescription("the broker; by default nats"),
    Options.withDefault("nats" as const)
  )
}

export const command = Command.make("broker-failover", options, (given) =>
  Effect.flatMap(
    given.server === "nats" ? NatsServer.make() : RabbitServer.make,
    ({ product, url }) => Failover.inMesh(given, { name: product, env: { GAME_TRANSPORT: url } })
  ).pipe(
    Effect.scoped,
    Effect.catchTag("BenchError", ExitCode.complain)
  )).pipe(
    Command.withDescription(
      "Measures failover time and data loss when nodes are linked through a broker."
    )
  )
