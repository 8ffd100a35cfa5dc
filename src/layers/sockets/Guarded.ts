/**
 * Node servers and sockets that cannot crash the process. The architecture check allows no others.
 *
 * Normally an exception in a listener, or an unhandled `error` event, ends the process, so one malformed request could
 * take down a node. Here it closes only the connection that caused it.
 */
import * as Dgram from "node:dgram"
import type { EventEmitter } from "node:events"
import * as Http from "node:http"
import * as Net from "node:net"

/** Each distinct error is reported once, up to this many, so that remote clients cannot flood the log. */
const loggedMax = 64
const logged = new Set<string>()

/**
 * Reports an exception from a network handler as a process warning. It is a bug in this program, so the stack trace is
 * included.
 */
export const tell = (thrown: unknown): Error => {
  const fault = thrown instanceof Error ? thrown : new Error(String(thrown))
  const detail = fault.stack ?? fault.message
  if (!logged.has(detail) && logged.size < loggedMax) {
    logged.add(detail)
    process.emitWarning(`a network handler threw an exception: ${fault.message}`, {
      type: "HandlerWarning",
      detail
    })
  }
  return fault
}

interface Closable {
  readonly destroy: (error: Error) => unknown
}
const isClosable = (value: unknown): value is Closable =>
  typeof value === "object" && value !== null && typeof (value as Partial<Closable>).destroy === "function"

/**
 * Catches exceptions from the emitter's listeners, and destroys the connection involved: the emitter itself or an
 * argument of the event.
 */
const guarded = <Emitter extends EventEmitter>(emitter: Emitter): Emitter => {
  const emit: EventEmitter["emit"] = emitter.emit.bind(emitter)
  emitter.emit = (name: string | symbol, ...details: ReadonlyArray<unknown>): boolean => {
    try {
      return emit(name, ...details)
    } catch (thrown) {
      const fault = tell(thrown)
      for (const one of [emitter, ...details]) if (isClosable(one)) one.destroy(fault)
      return true
    }
  }
  return emitter.on("error", () => {})
}

export const server = (options: Net.ServerOpts): Net.Server =>
  guarded(Net.createServer(options)).prependListener("connection", guarded)

export const connect = (options: Net.NetConnectOpts): Net.Socket => guarded(Net.connect(options))

/**
 * Request timeouts in milliseconds, to the end of the headers and to the end of the body. They start at the connection
 * or the previous response.
 */
const headersMs = 5_000
const requestMs = 5_000
/**
 * How often timeouts are checked. Expired connections are closed in one batch, so a short interval keeps batches small.
 */
const lookEveryMs = 20
/** A connection that makes no progress for this long is closed. */
const stuckMs = 15_000

/** An HTTP server that silently closes connections that are too slow or do not speak HTTP. */
export const httpServer = (answer: Http.RequestListener): Http.Server => {
  const limits = { headersTimeout: headersMs, requestTimeout: requestMs, connectionsCheckingInterval: lookEveryMs }
  const server = guarded(Http.createServer(limits, answer))
  server.timeout = stuckMs
  return server.prependListener("connection", guarded).on("clientError", (_error, socket) => socket.destroy())
}

export const datagramSocket = (options: Dgram.SocketOptions): Dgram.Socket => guarded(Dgram.createSocket(options))

/**
 * Runs a handler for a connection that another library created. An exception is reported and loses only that message.
 */
export const attempt = (handle: () => void): void => {
  try {
    handle()
  } catch (thrown) {
    tell(thrown)
  }
}
