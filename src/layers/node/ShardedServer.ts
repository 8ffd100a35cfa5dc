/** A runner and a gateway in one process, as `serve --storage` and `attach` run them. */
import { Context, Effect, Layer } from "effect"
import type { Drain } from "../../services/cluster/Drain.ts"
import { Supervisor, type SupervisorError } from "../../services/node/Supervisor.ts"
import * as OwnRunner from "../cluster/gateway/OwnRunner.ts"
import { End, OwnLink } from "../cluster/OwnLink.ts"
import * as ClusterNode from "./ClusterNode.ts"

/** Runs `use` with the gateway's services. When it ends, the gateway stops, and then the runner hands its rooms over. */
export const run = <Services, GatewayError, E, R>(
  runner: ClusterNode.RunnerOptions,
  gateway: Layer.Layer<Services, GatewayError>,
  use: (runnerFailure: Effect.Effect<never, SupervisorError>) => Effect.Effect<void, E, R>
) =>
  Effect.scoped(Effect.gen(function*() {
    const [runnerEnd, gatewayEnd] = End.pair(!("url" in runner.storage))
    const services = yield* Layer.build(
      Layer.provide(ClusterNode.runnerLayer(runner), Layer.succeed(OwnLink, runnerEnd))
    )
    yield* use(Context.get(services, Supervisor).failure).pipe(
      Effect.provide(Layer.provide(gateway, Layer.succeed(OwnLink, gatewayEnd))),
      Effect.provide(OwnRunner.from(services) as Context.Context<Drain>)
    )
  }))
