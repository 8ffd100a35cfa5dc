/** Runs the runner and the gateway of `serve --storage` on a mount. */
import { Effect, Layer, Option, Schedule, type Scope } from "effect"
import { mkdir } from "node:fs/promises"
import { join } from "node:path"
import * as HookRooms from "../layers/backend/HookRooms.ts"
import * as ServerFile from "../layers/backend/ServerFile.ts"
import { Mount, type MountPoint, nowhere } from "../layers/http/Mount.ts"
import * as DirectoryLock from "../layers/identity/DirectoryLock.ts"
import { expandHome } from "../layers/identity/UserPath.ts"
import * as ClusterNode from "../layers/node/ClusterNode.ts"
import { placed } from "../layers/node/Placement.ts"
import * as ShardedServer from "../layers/node/ShardedServer.ts"
import { StartError, warnIfKeyChanges, warnIfOpen } from "../layers/node/StartChecks.ts"
import { usualPorts } from "../protocol/Ports.ts"
import type { RoomsClient } from "../server/RoomsClient.ts"
import { NodeStatus } from "../services/NodeStatus.ts"
import { Organs } from "../services/Organs.ts"
import { PageServer } from "../services/PageServer.ts"
import { Rooms } from "../services/Rooms.ts"
import type { Settings } from "./Settings.ts"

type OnStart = (node: { readonly rooms: RoomsClient; readonly key: string }) => void

/** The app must be able to start while the cluster waits for other processes. */
const readyWithinMs = 10_000
const portsTried = 64

const serve = Effect.fnUntraced(function*(onStart: OnStart) {
  const { notReady } = yield* NodeStatus
  yield* Effect.timeoutOption(
    Effect.repeat(notReady!, { schedule: Schedule.spaced(50), until: (reason) => reason === null }),
    readyWithinMs
  )
  onStart({ rooms: yield* HookRooms.clientOf(yield* Rooms), key: (yield* PageServer).key })
  return yield* Effect.never
})

/** Whether the other processes are told this one's address, instead of reading it from the storage. */
const isListed = ({ advertise, storage }: Settings): boolean =>
  advertise !== undefined || ("voters" in storage && storage.voters.length > 0)

const runAt = (settings: Settings, mount: MountPoint, onStart: OnStart, linkPort: number | undefined) =>
  placed(
    {
      cluster: settings.cluster,
      storage: Option.some(settings.storage),
      dataDir: Option.fromNullable(settings.dataDir),
      ip: Option.fromNullable(settings.ip ?? (isListed(settings) ? undefined : "127.0.0.1")),
      linkPort: Option.fromNullable(linkPort),
      advertise: Option.fromNullable(settings.advertise)
    },
    settings.game.name,
    (where) => {
      const hooks = settings.hooks === undefined ? Layer.empty : ServerFile.layer(settings.hooks) as Layer.Layer<never>
      const node = { ...settings, ...where }
      const runner = {
        ...node,
        stopDelayMs: 0,
        journalSync: node.journalSync === "100ms" ? 100 : node.journalSync
      } as const
      return ShardedServer.run(
        runner,
        (peers) => Layer.provide(ClusterNode.gatewayLayer({ ...node, peers }), Layer.succeed(Mount, mount)),
        (runnerFailure) =>
          Effect.zipRight(warnIfOpen(node), serve(onStart)).pipe(
            Effect.raceFirst(runnerFailure),
            Effect.raceFirst(Effect.flatMap(Organs, ({ failure }) => failure))
          )
      ).pipe(Effect.provideService(Mount, nowhere()), Effect.provide(hooks))
    }
  )

/** A second process would otherwise take the next port, and begin a cluster of its own with no rooms. */
const lockData = ({ dataDir, game }: Settings): Effect.Effect<void, StartError, Scope.Scope> => {
  const directory = join(expandHome(dataDir!), "attached", game.name)
  return Effect.tryPromise({
    try: () => mkdir(directory, { recursive: true, mode: 0o700 }),
    catch: (error) => ({ detail: (error as Error).message })
  }).pipe(
    Effect.zipRight(DirectoryLock.acquire(directory)),
    Effect.mapError(({ detail }) => new StartError({ detail: `Cannot use the dataDir ${dataDir}: ${detail}.` }))
  )
}

/** Runs until it is interrupted, or the node fails. */
export const run = Effect.fnUntraced(
  function*(settings: Settings, mount: MountPoint, onStart: OnStart): Effect.fn.Return<void, Error, Scope.Scope> {
    yield* warnIfKeyChanges(settings)
    if ("voters" in settings.storage && settings.storage.voters.length === 0) yield* lockData(settings)
    if (settings.linkPort !== undefined || isListed(settings)) {
      return yield* runAt(settings, mount, onStart, settings.linkPort)
    }
    // Not a random port, because a process takes over at once only from a crashed one that had the same address.
    let port: number = usualPorts.linksTcp
    yield* Effect.retry(Effect.suspend(() => runAt(settings, mount, onStart, port++)), {
      times: portsTried - 1,
      while: (error) => error._tag === "LinkError" && error.reason === "port"
    })
  },
  Effect.scoped
)
