/** A TCP client for the event relay. */
import { Deferred, Effect, Layer, Stream } from "effect"
import { ClientLoop, type DialEnd, type Dialled } from "../../core/network/eventrelay/ClientLoop.ts"
import * as Guarded from "../../layers/network/sockets/Guarded.ts"
import { relayLineBytesMax } from "../../protocol/EventRelay.ts"
import { LineSplitter, tooLong } from "../../protocol/LineSplitter.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import {
  type ConnectOptions,
  EventRelayClient,
  EventRelayConnectError,
  type RelayConnection
} from "../../services/http/EventRelayClient.ts"

const utf8 = new TextDecoder()

/** The connect timeout. */
const connectWithinMs = 5_000

/** Dials an event relay over TCP. */
const dialTcp = (host: string, port: number) => (end: DialEnd): Dialled => {
  const socket = Guarded.connect({ host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay: 5_000 })
  const splitter = new LineSplitter(relayLineBytesMax)
  let detail = "closed by the relay"
  socket.setTimeout(connectWithinMs, () => socket.destroy(new Error(`no answer from ${host}:${port}`)))
  socket.on("connect", () => {
    socket.setTimeout(0)
    end.opened()
  })
  socket.on("data", (chunk: Buffer) => {
    for (const line of splitter.push(chunk)) if (line !== tooLong) end.line(utf8.decode(line))
  })
  socket.on("drain", end.drained)
  socket.on("error", (error) => {
    detail = error.message
  })
  socket.on("close", () => end.closed(detail))
  return {
    write: (line) => socket.write(line),
    // Keep reading, or the relay's close would never be seen.
    end: () => {
      socket.end()
      socket.resume()
      setTimeout(() => socket.destroy(), 1_000).unref()
    },
    destroy: () => void socket.destroy()
  }
}

const loopOf = ({ channel, host, name, perSecondMax, port }: ConnectOptions): ClientLoop =>
  new ClientLoop(
    { name, channel, perSecondMax },
    {
      now: () => performance.now(),
      random: Math.random,
      later: (ms, run) => {
        const timer = setTimeout(run, ms)
        return () => clearTimeout(timer)
      },
      dial: dialTcp(host, port ?? usualPorts.eventRelay)
    }
  )

const connectionOf = (loop: ClientLoop): RelayConnection => ({
  id: () => loop.id,
  send: (event, kind) => loop.send(event, kind),
  events: () => loop.events(),
  stream: Stream.asyncPush(
    (emit) =>
      Effect.acquireRelease(
        Effect.sync(() => loop.listen((event) => void (event === null ? emit.end() : emit.single(event)))),
        (stop) => Effect.sync(stop)
      ),
    { bufferSize: 1_024, strategy: "sliding" }
  ),
  askHistory: (count) => loop.askHistory(count),
  perSecond: () => loop.perSecond
})

const connect = ({ host, port = usualPorts.eventRelay, ...options }: ConnectOptions) =>
  Effect.gen(function*() {
    const first = yield* Deferred.make<void, EventRelayConnectError>()
    const loop = yield* Effect.acquireRelease(
      Effect.sync(() => loopOf({ host, port, ...options })),
      (loop) => Effect.sync(() => loop.close())
    )
    const stop = loop.listen((event) => {
      if (event?._tag === "connected") Deferred.unsafeDone(first, Effect.void)
      else if (event?._tag === "disconnected") {
        const { detail, reason } = event
        Deferred.unsafeDone(
          first,
          new EventRelayConnectError({
            reason: reason === null ? "unreachable" : "refused",
            detail: reason === null
              ? `There is no relay at ${host}:${port} (${detail}). Start one with "hostless relay".`
              : `The relay at ${host}:${port} refused this client (${reason}): ${detail}`
          })
        )
      }
    })
    yield* Effect.ensuring(Deferred.await(first), Effect.sync(stop))
    return connectionOf(loop)
  })

/** Provides `EventRelayClient`, whose connections use TCP and reconnect automatically. */
export const layer: Layer.Layer<EventRelayClient> = Layer.succeed(EventRelayClient, { connect })

/** A connection for programs that do not use Effect. Call `close` when you are done. */
export interface PlainConnection extends Omit<RelayConnection, "stream"> {
  readonly close: () => void
}

/**
 * Connects without Effect and returns immediately. `events()` reports when the connection is up, or why it failed.
 *
 * @example
 * ```ts
 * const relay = EventRelayClientTcp.open({ host: "127.0.0.1", name: "Ada", channel: "lobby" })
 * setInterval(() => {
 *   for (const event of relay.events()) console.log(event)
 * }, 16)
 * ```
 */
export const open = (options: ConnectOptions): PlainConnection => {
  const loop = loopOf(options)
  const { askHistory, events, id, perSecond, send } = connectionOf(loop)
  return { askHistory, events, id, perSecond, send, close: () => loop.close() }
}
