/** A runner and a gateway in one process, as `serve --storage` and `attach` run them. */
import { Context, Effect, Layer } from "effect"
import type { Drain } from "../../services/cluster/Drain.ts"
import { Supervisor, type SupervisorError } from "../../services/node/Supervisor.ts"
import * as OwnRunner from "../cluster/gateway/OwnRunner.ts"
import { everywhere, withPort } from "../network/sockets/Networks.ts"
import * as ClusterNode from "./ClusterNode.ts"

const localAddressOf = ({ address, linkPort }: ClusterNode.RunnerOptions): string =>
  withPort(address === everywhere ? "127.0.0.1" : address, linkPort!)

/** Runs `use` with the gateway's services. When it ends, the gateway stops, and then the runner hands its rooms over. */
export const run = <Services, GatewayError, E, R>(
  runner: ClusterNode.RunnerOptions,
  gatewayOf: (peers: ReadonlyArray<string>) => Layer.Layer<Services, GatewayError>,
  use: (runnerFailure: Effect.Effect<never, SupervisorError>) => Effect.Effect<void, E, R>
) =>
  Effect.scoped(Effect.flatMap(
    Layer.build(ClusterNode.runnerLayer(runner)),
    (services) =>
      use(Context.get(services, Supervisor).failure).pipe(
        Effect.provide(gatewayOf([localAddressOf(runner)])),
        Effect.provide(OwnRunner.from(services) as Context.Context<Drain>)
      )
  ))
