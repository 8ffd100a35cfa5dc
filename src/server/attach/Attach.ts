/** Starts and stops an attached node for a program that uses promises. */
import { Cause, ConfigProvider, Effect, Exit, Fiber, Layer, Option, Schedule } from "effect"
import type * as Http from "node:http"
import type * as Https from "node:https"
import { setTimeout } from "node:timers/promises"
import type { AnyGame } from "../../games/Game.ts"
import * as HookRooms from "../../layers/hosting/backend/HookRooms.ts"
import * as ServerFile from "../../layers/hosting/backend/ServerFile.ts"
import { Mount, type MountPoint, nowhere, take as takeMount } from "../../layers/http/Mount.ts"
import { schemeOf } from "../../layers/network/sockets/Guarded.ts"
import * as ClusterNode from "../../layers/node/ClusterNode.ts"
import * as ServerStart from "../../layers/node/directory/ServerStart.ts"
import { placed } from "../../layers/node/Placement.ts"
import * as ShardedServer from "../../layers/node/ShardedServer.ts"
import * as PlayersStored from "../../layers/server/players/PlayersStored.ts"
import { invoke, methodsOver } from "../../services/backend/CallArguments.ts"
import { type PlayersClient, playersOver } from "../../services/backend/PlayersClient.ts"
import { type RoomsClient, RoomsFailure } from "../../services/backend/RoomsClient.ts"
import { Players } from "../../services/clients/Players.ts"
import { Rooms } from "../../services/clients/Rooms.ts"
import { PageServer } from "../../services/http/PageServer.ts"
import { lenientProvider } from "../../services/node/LayerConfig.ts"
import { NodeStatus } from "../../services/node/NodeStatus.ts"
import { Supervisor } from "../../services/node/Supervisor.ts"
import type { AttachOptions } from "./AttachOptions.ts"
import { errorOf, loggerOf } from "./Messages.ts"
import { type Settings, settingsOf } from "./Settings.ts"

const finishWithinMs = 2_000

const stopped = (): RoomsFailure =>
  new RoomsFailure({ reason: "unavailable", detail: "This process's game has stopped." })

/** The app's client of the rooms. It lets the calls in flight finish before the node stops, and refuses later ones. */
class CallTracker<G extends AnyGame> {
  /** The running node's client. */
  target: RoomsClient | null = null
  playersTarget: PlayersClient | null = null
  private isClosed = false
  private readonly rejects = new Map<Promise<unknown>, (error: Error) => void>()

  readonly rooms: RoomsClient<G> = methodsOver((name, args) =>
    this.track(() => invoke<Promise<unknown>>(this.target!, name, args))
  )
  readonly players: PlayersClient<G> = playersOver((use) => this.track(() => use(this.playersTarget!)))

  private track(begin: () => Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.isClosed) throw stopped()
      const call = begin()
      this.rejects.set(call, reject)
      void call.then(resolve, reject).finally(() => this.rejects.delete(call))
    })
  }

  async close(): Promise<void> {
    this.isClosed = true
    await Promise.race([Promise.allSettled(this.rejects.keys()), setTimeout(finishWithinMs, null, { ref: false })])
    for (const reject of this.rejects.values()) reject(stopped())
    this.rejects.clear()
  }
}

type OnStart = (node: { readonly rooms: RoomsClient; readonly players: PlayersClient; readonly key: string }) => void

/** The app must be able to start while the cluster waits for other processes. */
const readyWithinMs = 10_000

const serve = Effect.fnUntraced(function*(onStart: OnStart) {
  const { notReady } = yield* NodeStatus
  yield* Effect.timeoutOption(
    Effect.repeat(notReady!, { schedule: Schedule.spaced(50), until: (reason) => reason === null }),
    readyWithinMs
  )
  const players = yield* PlayersStored.clientOf(yield* Players)
  onStart({ players, rooms: yield* HookRooms.clientOf(yield* Rooms), key: (yield* PageServer).key })
  return yield* Effect.never
})

const runAt = (settings: Settings, mount: MountPoint, onStart: OnStart) =>
  placed(
    "server",
    {
      storage: Option.some(settings.storage),
      dataDir: Option.fromNullable(settings.dataDir),
      ip: Option.fromNullable(settings.ip ?? (settings.advertise === undefined ? "127.0.0.1" : undefined)),
      linkPort: Option.fromNullable(settings.linkPort),
      advertise: Option.fromNullable(settings.advertise)
    },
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
        Layer.provide(
          ClusterNode.gatewayLayer({ ...node, storage: undefined, peers: [] }),
          Layer.succeed(Mount, mount)
        ),
        (runnerFailure) =>
          serve(onStart).pipe(
            Effect.raceFirst(runnerFailure),
            Effect.raceFirst(Effect.flatMap(Supervisor, ({ failure }) => failure))
          )
      ).pipe(Effect.provideService(Mount, nowhere()), Effect.provide(hooks))
    }
  )

/** Runs the runner and the gateway of `serve` on a mount. Runs until it is interrupted, or the node fails. */
const runNode = Effect.fnUntraced(
  function*(settings: Settings, mount: MountPoint, onStart: OnStart): Effect.fn.Return<void, Error> {
    const { cluster, dataDir, game, storage } = settings
    // `settingsOf` has refused the embedded storage without a directory.
    if (storage === "embedded") {
      yield* ServerStart.refusePeerRooms({ dataDir: dataDir!, game: game.name, cluster }, true)
    }
    yield* runAt(settings, mount, onStart)
  }
)

/** A game that runs inside your server. */
export interface Attached<G extends AnyGame = AnyGame> {
  readonly rooms: RoomsClient<G>
  /** Reads and changes players' saved data, and reads leaderboards. */
  readonly players: PlayersClient<G>
  /** The `url` for `connect` in your site's pages, such as `/game/#key=…`. Other clients put your origin before it. */
  readonly url: string
  /** Sends the players to other processes, saves the rooms and hands them over. Your server stays open. Idempotent. */
  readonly close: () => Promise<void>
  /**
   * Resolves after `close`, and rejects if the game has had to stop. Unless you catch that, Node ends the process, so that
   * it can be restarted.
   */
  readonly closed: Promise<void>
}

/** The part of a Fastify instance that `attach` uses. */
export interface FastifyApp {
  readonly server: Http.Server | Https.Server
  readonly routing: (request: never, response: never) => void
}

/**
 * Runs the game on a server or a Fastify instance, as `hostless serve` would on a port of its own. The server may
 * listen before or after this call. It installs no signal or error handlers, so call `close` before the process exits.
 *
 * It rejects if an option is wrong or the storage refuses, and waits for a database that is merely down.
 */
export const attach = <G extends AnyGame>(
  server: Http.Server | Https.Server | FastifyApp,
  options: AttachOptions<G>
): Promise<Attached<G>> =>
  new Promise((resolve, reject) => {
    if ("bun" in process.versions || "deno" in process.versions) {
      throw new TypeError("attach needs Node, and cannot run on Bun or Deno.")
    }
    const { routing, server: main } = typeof Object(server).routing === "function"
      ? server as FastifyApp
      : { server: server as FastifyApp["server"], routing: undefined }
    if (schemeOf(main) === null) {
      throw new TypeError(
        "attach takes a server of node:http or node:https, such as the result of app.listen(), or a Fastify instance without HTTP/2."
      )
    }
    const settings = settingsOf(options)
    const mount = takeMount(main, settings.path, routing)
    if (mount === null) throw new TypeError(`The path ${settings.path} overlaps that of another game on this server.`)

    const calls = new CallTracker<G>()
    const fiber = runNode(settings, mount, ({ key, players, rooms }) => {
      calls.playersTarget = players
      calls.target = rooms
      resolve({ rooms: calls.rooms, players: calls.players, url: `${settings.path}/#key=${key}`, close, closed })
    }).pipe(
      Effect.provide(loggerOf(settings.log)),
      Effect.withConfigProvider(lenientProvider(ConfigProvider.fromEnv())),
      Effect.runFork
    )
    const closed: Promise<void> = Effect.runPromise(Fiber.await(fiber)).then((exit) => {
      void calls.close()
      mount.release()
      main.off("close", stop)
      const error = Exit.isSuccess(exit) || Cause.isInterruptedOnly(exit.cause) ? null : errorOf(exit.cause)
      if (calls.target === null) reject(error ?? new Error("The server was closed while the game was starting."))
      else if (error !== null) throw error
    })
    const stop = (): void => void calls.close().then(() => Effect.runFork(Fiber.interrupt(fiber)))
    const close = (): Promise<void> => {
      stop()
      return closed
    }
    main.once("close", stop)
  })
