/**
 * TURN over TCP or TLS for a library that only speaks UDP. The library is given a UDP port on this machine, and each of
 * its sockets gets a connection to the real server. The messages are the same, except that a stream pads them to a
 * multiple of four bytes (RFC 8656, section 12.5).
 */
import { Effect, type Scope } from "effect"
import type { RemoteInfo } from "node:dgram"
import type { Socket } from "node:net"
import * as Guarded from "../sockets/Guarded.ts"

export interface Server {
  readonly host: string
  readonly port: number
  readonly isTls: boolean
}

/** The library sends a keepalive every 15 s, so a connection that is silent for this long has lost its socket. */
const idleMs = 40_000
const connectionsMax = 512
/** Datagrams are dropped while this many bytes wait for the server. */
const backlogBytesMax = 256 * 1024

const padding = (length: number): number => -length & 3

/** The size of the STUN or ChannelData message that starts with these four bytes. */
const sizeOf = (bytes: Buffer): number => (bytes[0]! < 0x40 ? 20 : 4) + bytes.readUInt16BE(2)

/** Returns a function that takes the stream's chunks, and calls `take` with each whole message. */
export const splitter = (take: (message: Buffer) => void): (chunk: Buffer) => void => {
  let rest: Buffer = Buffer.alloc(0)
  return (chunk) => {
    rest = Buffer.concat([rest, chunk])
    while (rest.length >= 4) {
      const size = sizeOf(rest)
      if (rest.length < size + padding(size)) return
      take(rest.subarray(0, size))
      rest = rest.subarray(size + padding(size))
    }
  }
}

/** Opens tunnels, which close with the scope. `localAddress` is the address from which to reach the servers. */
export const make = Effect.fnUntraced(function*(localAddress: string | undefined): Effect.fn.Return<
  (server: Server, onError: (detail: string) => void) => Promise<number>,
  never,
  Scope.Scope
> {
  const closers = new Set<() => void>()
  let isClosed = false
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      isClosed = true
      closers.forEach((close) => close())
    })
  )

  return ({ host, isTls, port }, onError) =>
    new Promise((resolve, reject) => {
      if (isClosed) return reject(new Error("the node has stopped"))
      const local = Guarded.datagramSocket({ type: "udp4" }).on("error", reject).unref()
      const streams = new Map<string, Socket>()
      const open = (client: RemoteInfo, key: string): Socket => {
        const options = { host, port, ...localAddress !== undefined && { localAddress } }
        const stream = (isTls ? Guarded.connectTls : Guarded.connect)(options)
        stream.setNoDelay(true).setTimeout(idleMs, () => stream.destroy()).unref()
        stream.on("data", splitter((message) => local.send(message, client.port, client.address, () => {})))
        stream.on("error", ({ message }) => onError(message)).on("close", () => streams.delete(key))
        streams.set(key, stream)
        return stream
      }
      local.on("message", (datagram, client) => {
        const key = `${client.address} ${client.port}`
        if (datagram.length < 4 || datagram.length < sizeOf(datagram)) return
        const stream = streams.get(key) ?? (streams.size < connectionsMax ? open(client, key) : undefined)
        if (stream === undefined || stream.writableLength > backlogBytesMax) return
        const size = sizeOf(datagram)
        stream.write(Buffer.concat([datagram.subarray(0, size)], size + padding(size)))
      })
      closers.add(() => {
        streams.forEach((stream) => stream.destroy())
        local.close()
      })
      local.bind(0, "127.0.0.1", () => resolve(local.address().port))
    })
})
