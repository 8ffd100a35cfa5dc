/** What `serve` and `gateway` do to run on a hosting platform (docs/operations.md). */
import { Config, Effect, Layer, Option } from "effect"
import { createHash } from "node:crypto"
import { join } from "node:path"
import * as PageArchiveFiles from "../../layers/http/assets/PageArchiveFiles.ts"
import * as Proxies from "../../layers/http/Proxies.ts"
import { expandHome } from "../../layers/network/identity/UserPath.ts"
import { stateDirectory } from "../../layers/node/directory/StateDirectory.ts"
import type * as LanNode from "../../layers/node/LanNode.ts"
import type { Storage } from "../../layers/server/storage/StorageAddress.ts"
import type { ClusterStorageError } from "../../services/cluster/ClusterStorage.ts"
import * as Launchers from "../cli/Launchers.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import { type Given, portMax } from "./NodeOptions.ts"
import { StartError } from "./NodeProgram.ts"

const stopDelayMaxMs = 600_000

export const httpPort = OptionChecks.optional(
  OptionChecks.integer("http-port", 0, portMax),
  "PORT",
  "the port for the page; 0 picks any free port (or GAME_HTTP_PORT, or else PORT if it is free; default: the first free port from 8080)"
)

export const numberIn = Effect.fnUntraced(function*(variable: string, max: number) {
  const text = yield* Effect.orDie(Config.withDefault(Config.string(variable), undefined))
  if (text === undefined) return undefined
  if (/^\d+$/.test(text) && Number(text) <= max) return Number(text)
  return yield* new StartError({
    detail: `${variable} takes a number from 0 to ${max}, not ${JSON.stringify(text.slice(0, 60))}.`
  })
})

/** PORT may be meant for another program, so it never stops a server and never opens the page to the network. */
const platformPort = (isShared: boolean): Effect.Effect<number | undefined> =>
  numberIn("PORT", portMax).pipe(
    Effect.tap((port) =>
      port === undefined || isShared ? Effect.void : Effect.logWarning(
        "PORT is set, but only this machine can reach the page. Add --share if a router must reach it, or else use --http-port."
      )
    ),
    Effect.catchAll(({ detail }) => Effect.as(Effect.logWarning(`${detail} It is ignored.`), undefined))
  )

/** The page's options that come from the environment. */
export const pageOptions = Effect.fnUntraced(function*(given: Pick<Given, "httpPort" | "share">) {
  if (Launchers.hideSignals(Launchers.of(process.pid))) {
    yield* Effect.logWarning(
      "A shell keeps this container's SIGTERM from the server, which will be killed without handing over. "
        + "Start the container with node, or put \"exec\" before \"hostless\" in the script."
    )
  }
  const port = Option.getOrUndefined(given.httpPort) ?? (yield* numberIn("GAME_HTTP_PORT", portMax))
  return {
    httpPort: port,
    platformPort: port === undefined ? yield* platformPort(given.share) : undefined,
    stopDelayMs: yield* numberIn("GAME_STOP_DELAY_MS", stopDelayMaxMs)
  }
})

export const isProxied = (options: LanNode.Options): boolean =>
  options.origin !== undefined || Proxies.isConfigured(options)

/** Provides a `PageArchive` to a server that is behind a proxy, or that has both an app and a storage. */
export const archiveOf = Effect.fnUntraced(
  function*(options: LanNode.Options, storage?: Storage): Effect.fn.Return<Layer.Layer<never, ClusterStorageError>> {
    if (!isProxied(options) && (storage === undefined || options.app === undefined)) return Layer.empty
    const cluster = `${options.game.name}/${options.cluster}`
    if (storage !== undefined && storage !== "embedded") {
      const { layer } = yield* Effect.promise(() =>
        import("../../layers/server/storage/postgres/PageArchivePostgres.ts")
      )
      return layer(storage.url, cluster)
    }
    const parent = options.dataDir === undefined ? yield* stateDirectory : expandHome(options.dataDir)
    return PageArchiveFiles.layer(
      join(parent, "pages", createHash("sha256").update(cluster).digest("hex").slice(0, 16))
    )
  }
)
