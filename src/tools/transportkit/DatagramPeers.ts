/** Raw UDP peers for tests. They send arbitrary bytes and can stop reading or crash. */
import { Effect, type Scope } from "effect"
import type { Datagrams, DatagramSocket } from "../../layers/network/udp/Datagrams.ts"
import type { UdpConnection } from "../../layers/network/udp/UdpConnection.ts"
import * as UdpEndpoint from "../../layers/network/udp/UdpEndpoint.ts"
import type { Place } from "../../services/Discovery.ts"
import { RawConnection } from "./LinkNodes.ts"

/** The sockets of a simulated process. */
export interface Killable {
  readonly datagrams: Datagrams
  /** Stops receiving. */
  readonly pause: () => void
  /** Stops receiving and sending, but keeps the ports open. */
  readonly freeze: () => void
  /** Crashes without notifying its peers. */
  readonly die: () => void
}

export const killable = (datagrams: Datagrams): Killable => {
  const sockets = new Set<DatagramSocket>()
  let reads = true
  let speaks = true
  return {
    datagrams: {
      ...datagrams,
      bind: (place, { receive, refused }, done) => {
        const events = {
          receive: (datagram: Uint8Array, from: Place) => {
            if (reads) receive(datagram, from)
          },
          refused: () => {
            if (reads) refused()
          }
        }
        datagrams.bind(place, events, (result) => {
          if (result instanceof Error) return done(result)
          sockets.add(result)
          done({
            get place() {
              return result.place
            },
            send: (datagram, to) => {
              if (speaks) result.send(datagram, to)
            },
            connect: result.connect,
            close: result.close
          })
        })
      }
    },
    pause: () => {
      reads = false
    },
    freeze: () => {
      reads = false
      speaks = false
    },
    die: () => {
      reads = false
      for (const socket of sockets) socket.close()
    }
  }
}

const rawOf = (connection: UdpConnection, reset: () => void, pause: () => void): RawConnection => {
  const raw = new RawConnection((bytes) => connection.write(bytes), () => connection.end(), reset, pause)
  connection.handler = {
    receive: (chunk) => raw.receive(chunk),
    message: () => {},
    drained: () => {},
    ended: (reason) => {
      raw.end(reason === "closed" ? "closed" : "reset")
      connection.destroy()
    }
  }
  return raw
}

const endpointOf = (datagrams: Datagrams, address: string) =>
  Effect.orDie(UdpEndpoint.make(datagrams, { address, port: 0, connected: true }))

export interface Dialled {
  readonly raw: RawConnection
  readonly connection: UdpConnection
}

/** Dials a node from a separate simulated process. */
export const dialled = (
  { datagrams, die, pause }: Killable,
  address: string,
  to: Place
): Effect.Effect<Dialled, never, Scope.Scope> =>
  Effect.gen(function*() {
    const endpoint = yield* endpointOf(datagrams, address)
    return yield* Effect.acquireRelease(
      Effect.async<Dialled>((resume) => {
        endpoint.dial(
          to,
          (connection) => resume(Effect.succeed({ raw: rawOf(connection, die, pause), connection })),
          (detail) => resume(Effect.dieMessage(detail))
        )
      }),
      ({ raw }) => Effect.sync(() => raw.reset())
    )
  })

export const dial = (...args: Parameters<typeof dialled>): Effect.Effect<RawConnection, never, Scope.Scope> =>
  Effect.map(dialled(...args), ({ raw }) => raw)

/** Accepts connections. */
export const listen = (
  { datagrams, pause }: Killable,
  address: string,
  take: (raw: RawConnection) => void
): Effect.Effect<Place, never, Scope.Scope> =>
  Effect.map(endpointOf(datagrams, address), (endpoint) => {
    endpoint.listen((connection) => take(rawOf(connection, () => connection.destroy(), pause)))
    return endpoint.place
  })
