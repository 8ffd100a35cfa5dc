/** Starts and stops an attached node for a program that uses promises. */
import { Cause, ConfigProvider, Effect, Exit, Fiber } from "effect"
import type * as Http from "node:http"
import type * as Https from "node:https"
import type { AnyGame } from "../games/Game.ts"
import { misspellings } from "../games/Misspellings.ts"
import * as Mount from "../layers/http/Mount.ts"
import { schemeOf } from "../layers/sockets/Guarded.ts"
import type { RoomsClient } from "../server/RoomsClient.ts"
import { lenientProvider } from "../services/LayerConfig.ts"
import * as AttachedNode from "./AttachedNode.ts"
import type { AttachOptions } from "./AttachOptions.ts"
import { CallTracker } from "./CallTracker.ts"
import { errorOf, loggerOf } from "./Messages.ts"
import { settingsOf } from "./Settings.ts"

/** A game that runs inside your server. */
export interface Attached<G extends AnyGame = AnyGame> {
  readonly rooms: RoomsClient<G>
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
 * Runs the game on a server or a Fastify instance, as `hostless serve --storage` would on a port of its own. The server may
 * listen before or after this call. It installs no signal or error handlers, so call `close` before the process exits.
 *
 * It rejects if an option is wrong or the storage refuses, and waits for a database that is merely down.
 */
export const attach = <G extends AnyGame>(
  server: Http.Server | Https.Server | FastifyApp,
  options: AttachOptions<G>
): Promise<Attached<G>> =>
  new Promise((resolve, reject) => {
    const { routing, server: main } = typeof Object(server).routing === "function"
      ? server as FastifyApp
      : { server: server as FastifyApp["server"], routing: undefined }
    if (schemeOf(main) === null) {
      throw new TypeError(
        "attach takes a server of node:http or node:https, such as the result of app.listen(), or a Fastify instance without HTTP/2."
      )
    }
    const settings = settingsOf(options)
    for (const warning of misspellings(options.game)) console.warn(`hostless: in the game, ${warning}`)
    const mount = Mount.take(main, settings.path, routing)
    if (mount === null) throw new TypeError(`The path ${settings.path} overlaps that of another game on this server.`)

    const calls = new CallTracker<G>()
    const fiber = AttachedNode.run(settings, mount, ({ key, rooms }) => {
      calls.target = rooms
      resolve({ rooms: calls.rooms, url: `${settings.path}/#key=${key}`, close, closed })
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
