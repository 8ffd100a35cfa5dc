/**
 * Node servers and sockets that cannot crash the process. The architecture check allows no others.
 *
 * Normally an exception in a listener, or an unhandled `error` event, ends the process, so one malformed request could
 * take down a node. Here it closes only the connection that caused it.
 */
import * as Dgram from "node:dgram"
import type { EventEmitter } from "node:events"
import type * as Http from "node:http"
import * as Net from "node:net"
import { report } from "./HandlerErrors.ts"

/**
 * An `import` would evaluate the module's lazy exports, which load Node's WebSocket client and TLS. This is a function because
 * the lab loads this file in a browser.
 */
const http = () => process.getBuiltinModule("node:http")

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
      const fault = report(thrown)
      for (const one of [emitter, ...details]) if (isClosable(one)) one.destroy(fault)
      return true
    }
  }
  return emitter.on("error", () => {})
}

export const server = (options: Net.ServerOpts): Net.Server =>
  guarded(Net.createServer(options)).prependListener("connection", guarded)

/** Guards a connection that another server has accepted and given up. */
export const adopt = (socket: Net.Socket): void => void guarded(socket)

export const connect = (options: Net.NetConnectOpts): Net.Socket => guarded(Net.connect(options))

/** Checks the certificate against `host`. TLS loads on demand, because it takes megabytes and most nodes never use it. */
export const connectTls = (options: Net.TcpNetConnectOpts & { readonly host: string }): Net.Socket =>
  guarded(
    process.getBuiltinModule("node:tls").connect({
      ...options,
      ...Net.isIP(options.host) === 0 && { servername: options.host }
    })
  )

/**
 * Request timeouts in milliseconds, to the end of the headers and to the end of the body. They start at the connection
 * or the previous response.
 */
const headersMs = 5_000
const requestMs = 180_000
/** A body that is still incomplete after each such period must have grown by this much, which is 50 kbit/s. */
const bodyPace = { everyMs: 5_000, bytesMin: 32 * 1_024 } as const
/**
 * How often timeouts are checked. Expired connections are closed in one batch, so a short interval keeps batches small.
 */
const checkEveryMs = 20
const unconnectedCheckEveryMs = 60_000
/** A connection that makes no progress for this long is closed. */
const stuckMs = 15_000

/**
 * Node never calls the callback of `end` if the client has gone. Effect's handler cannot be interrupted while it waits
 * for that, so each abandoned request would stay in memory.
 */
const callBackOnClose = (_request: Http.IncomingMessage, response: Http.ServerResponse): void => {
  let isClosed = false
  response.once("close", () => isClosed = true)
  const end = response.end.bind(response) as (...args: ReadonlyArray<unknown>) => typeof response
  response.end = (...args: ReadonlyArray<unknown>) => {
    const callback = args.at(-1)
    if (typeof callback !== "function") return end(...args)
    // A response also closes once it has been sent.
    if (isClosed) process.nextTick(callback)
    else response.once("close", callback as () => void)
    return end(...args.slice(0, -1))
  }
}

const keepPace = (request: Http.IncomingMessage, hasUnread: (socket: Net.Socket) => boolean): void => {
  const { headers, socket } = request
  if (!("transfer-encoding" in headers) && Number(headers["content-length"] ?? 0) === 0) return
  let bytesRead = socket.bytesRead
  const timer = setTimeout(() => {
    if (request.complete) return
    // Input that waits for its turn is not the sender's fault.
    if (socket.bytesRead - bytesRead < bodyPace.bytesMin && !hasUnread(socket)) return void socket.destroy()
    bytesRead = socket.bytesRead
    timer.refresh()
  }, bodyPace.everyMs).unref()
  request.once("close", () => clearTimeout(timer))
}

const pausing = new WeakSet<Http.ServerResponse>()

/** The answer may pause for as long as it likes, as an event stream does. TCP then finds out whether its client is still there. */
export const allowPauses = (response: Http.ServerResponse): void => void pausing.add(response)

/** A client that has sent its whole request and waits for the answer is not stuck. Each handler has a time limit of its own. */
const waitForAnswer = (request: Http.IncomingMessage, response: Http.ServerResponse): void =>
  void response.on("timeout", (socket: Net.Socket) => {
    if (pausing.has(response) && socket.writableLength === 0) socket.setKeepAlive(true, stuckMs)
    else if (response.headersSent || !request.complete) socket.destroy()
  })

const releases = new WeakMap<object, () => void>()

/** The connection no longer speaks HTTP, so its server need not check its timeouts. */
export const upgraded = (socket: object): void => releases.get(socket)?.()

/**
 * Node checks timeouts even without a connection, which would be most of an idle process's wake-ups. Its own listener for
 * "listening" restarts that timer with the server's current interval.
 */
const lookOnlyWhileConnected = (server: Http.Server & { connectionsCheckingInterval?: number }): void => {
  const restarts = server.listeners("listening")
  let connections = 0
  let isListening = false
  const lookEvery = (ms: number): void => {
    server.connectionsCheckingInterval = ms
    if (isListening) restarts.forEach((restart) => restart.call(server))
  }
  lookEvery(unconnectedCheckEveryMs)
  server.on("listening", () => isListening = true).on("close", () => isListening = false)
  server.on("connection", (socket) => {
    if (connections++ === 0) lookEvery(checkEveryMs)
    releases.set(socket, () => {
      if (releases.delete(socket) && --connections === 0) lookEvery(unconnectedCheckEveryMs)
    })
    socket.once("close", () => upgraded(socket))
  })
}

/** An HTTP server that silently closes connections that are too slow or do not speak HTTP. `hasUnread`: its input waits for its turn. */
export const httpServer = (
  answer: Http.RequestListener,
  hasUnread: (socket: Net.Socket) => boolean = () => false
): Http.Server => {
  const server = guarded(http().createServer({ headersTimeout: headersMs, requestTimeout: requestMs }, answer))
  lookOnlyWhileConnected(server)
  server.timeout = stuckMs
  server.prependListener("request", callBackOnClose).prependListener("request", waitForAnswer)
  server.prependListener("request", (request) => keepPace(request, hasUnread))
  return server.prependListener("connection", guarded).on("clientError", (_error, socket) => socket.destroy())
}

export const httpRequest = (url: string, options: Http.RequestOptions): Http.ClientRequest =>
  guarded(http().request(url, options))

/** The scheme of somebody else's server, or null if it is not a server of `node:http` or `node:https`. */
export const schemeOf = (server: unknown): "http" | "https" | null =>
  server instanceof process.getBuiltinModule("node:https").Server
    ? "https"
    : server instanceof http().Server
    ? "http"
    : null

export const datagramSocket = (options: Dgram.SocketOptions): Dgram.Socket => guarded(Dgram.createSocket(options))
