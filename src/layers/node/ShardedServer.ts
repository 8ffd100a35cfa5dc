/** A runner and a gateway in one process, as `serve` and `attach` run them. */
import { Context, Effect, Layer } from "effect"
import type { Drain } from "../../services/cluster/Drain.ts"
import { TrustedKeys } from "../../services/network/TrustedKeys.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { Supervisor, type SupervisorError } from "../../services/node/Supervisor.ts"
import { PlayerDatabase } from "../../services/storage/PlayerDatabase.ts"
import * as PageStoreFile from "../http/page/PageStoreFile.ts"
import * as OwnRunner from "../server/gateway/OwnRunner.ts"
import { End, OwnLink } from "../server/placement/OwnLink.ts"
import * as ClusterNode from "./ClusterNode.ts"
import * as EmbeddedStorage from "./directory/EmbeddedStorage.ts"
import { warnIfKeyChanges } from "./StartChecks.ts"

/** The embedded storage's file, or null on PostgreSQL. */
export const fileOf = ({ cluster, game, storage }: ClusterNode.RunnerOptions): string | null =>
  "url" in storage
    ? null
    : EmbeddedStorage.fileIn(storage.dataDir, game.name, cluster ?? ClusterConfig.defaults.cluster)

/** Runs `use` with the gateway's services. When it ends, the gateway stops, and then the runner hands its rooms over. */
export const run = <Services, GatewayError, E, R>(
  runner: ClusterNode.RunnerOptions,
  gateway: Layer.Layer<Services, GatewayError>,
  use: (runnerFailure: Effect.Effect<never, SupervisorError>) => Effect.Effect<void, E, R>
) =>
  Effect.scoped(Effect.gen(function*() {
    const file = fileOf(runner)
    if (file === null) yield* warnIfKeyChanges(runner)
    const [runnerEnd, gatewayEnd] = End.pair(file !== null)
    const services = yield* Layer.build(
      Layer.provide(ClusterNode.runnerLayer(runner), Layer.succeed(OwnLink, runnerEnd))
    )
    // The runner owns the file by now, so no other server writes beside it.
    const keys = file === null || (runner.key ?? runner.invitation) !== undefined
      ? Layer.empty
      : PageStoreFile.layerBeside(file, EmbeddedStorage.peerId)
    const trusted = Layer.succeed(TrustedKeys, Context.get(services, TrustedKeys))
    const players = Layer.succeed(PlayerDatabase, Context.get(services, PlayerDatabase))
    yield* use(Context.get(services, Supervisor).failure).pipe(
      Effect.provide(Layer.provide(gateway, [Layer.succeed(OwnLink, gatewayEnd), keys, players, trusted])),
      Effect.provide(OwnRunner.from(services) as Context.Context<Drain>)
    )
  }))
