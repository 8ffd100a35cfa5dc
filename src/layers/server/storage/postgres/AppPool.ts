/** A `pg.Pool` for an app's own tables, whose connections are opened in the same way as the storage's. */
import { Effect, Either, Logger, LogLevel } from "effect"
import { callbackify } from "node:util"
import pg from "pg"
import { close, type Connection, connector } from "./PostgresConnect.ts"
import { resolve } from "./PostgresSettings.ts"

/** The options of `pg.Pool` that do not concern the address. */
export type PoolOptions = Pick<
  pg.PoolConfig,
  "allowExitOnIdle" | "connectionTimeoutMillis" | "idleTimeoutMillis" | "max" | "maxLifetimeSeconds" | "query_timeout"
>

/**
 * A pool creates its clients before they connect, but the server and the use of TLS are known only afterwards. So it
 * gets a stand-in, which forwards everything to the real client once there is one.
 */
const standIn = (open: () => Promise<Connection>): object => {
  let giveUp = (): void => {}
  let target: object = {
    on: () => {},
    isConnected: () => false,
    end: () => giveUp(),
    connect: (done: (error?: unknown) => void): void => {
      const opening = open()
      const { promise: abandoned, reject } = Promise.withResolvers<never>()
      giveUp = () => {
        reject(new Error("PostgreSQL did not answer in time."))
        opening.then(({ client }) => close(client), () => {})
      }
      const adopt = async (): Promise<void> => {
        target = (await Promise.race([opening, abandoned])).client
      }
      callbackify(adopt)(done)
    }
  }
  return new Proxy(
    {},
    {
      get: (_, name) => Reflect.get(target, name),
      set: (_, name, value) => Reflect.set(target, name, value),
      has: (_, name) => Reflect.has(target, name),
      getPrototypeOf: () => pg.Client.prototype
    }
  )
}

/**
 * Returns a `pg.Pool`, which connects on its first query. Losing an idle connection does not end the process, and the
 * pool emits `error` for it.
 * @throws TypeError if the address can never work.
 */
export const createPool = (address: string, options: PoolOptions = {}): pg.Pool => {
  const settings = Either.getOrThrowWith(
    // The cluster's storage warns about parameters that are ignored.
    Effect.runSync(Effect.either(Logger.withMinimumLogLevel(resolve(address), LogLevel.Error))),
    ({ detail }) => new TypeError(detail)
  )
  const open = connector(pg, { ...settings, queryTimeoutMs: options.query_timeout ?? 0, isPipelined: false })
  // The pool calls this with `new`.
  function Client(): object {
    return standIn(open)
  }
  return new pg.Pool({ ...options, Client: Client as never }).on("error", () => {})
}
