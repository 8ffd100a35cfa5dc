/** Adapts a TCP socket to a link's `Wire`. */
import type { Socket } from "node:net"
import { plain } from "../sockets/Networks.ts"
import type { LinkEnd, Wire } from "./Link.ts"
import type { ReadBatch } from "./ReadBatch.ts"

/** Frames that total at most this many bytes are concatenated into one write. */
const joinBytesMax = 64 * 1024

/** Errors that mean the local network stack gave up, as opposed to the peer resetting the connection. */
const gaveUp = new Set(["ETIMEDOUT", "EHOSTUNREACH", "ENETUNREACH", "ENETDOWN", "EHOSTDOWN"])

/**
 * Frames queued in one event loop turn go out in one write, so the peer wakes only once for them. Under backpressure
 * frames stay in the outbox, whose limit therefore bounds the memory used per peer. `lingerThenDestroy` must destroy
 * the socket after a short delay.
 */
export const make = (
  socket: Socket,
  end: LinkEnd,
  lingerThenDestroy: (socket: Socket) => void,
  reads: ReadBatch | null
): Wire => {
  const { localAddress, remoteAddress } = socket
  // The addresses are undefined if the socket has already closed.
  const ends = localAddress === undefined || remoteAddress === undefined
    ? null
    : { here: plain(localAddress), there: plain(remoteAddress) }
  let scheduled = false
  let blocked = false

  const flush = (): void => {
    scheduled = false
    if (blocked || socket.destroyed || socket.writableEnded) return
    const frames = end.outbox.takeAll()
    if (frames.length === 0) return
    if (frames.length === 1) blocked = !socket.write(frames[0]!)
    else if (sum(frames) <= joinBytesMax) blocked = !socket.write(Buffer.concat(frames))
    else {
      socket.cork()
      for (const frame of frames) blocked = !socket.write(frame)
      socket.uncork()
    }
  }

  socket.on("drain", () => {
    blocked = false
    flush()
  })
  const ended: LinkEnd["ended"] = (reason, detail) => {
    reads?.flush()
    end.ended(reason, detail)
  }
  socket.on("data", (chunk: Buffer) => reads && end.batching ? reads.add(end.batching, chunk) : end.receive(chunk))
  socket.on("end", () => ended("closed", "closed by the other side"))
  socket.on(
    "error",
    ({ code = "", message }: NodeJS.ErrnoException) => ended(gaveUp.has(code) ? "abandoned" : "reset", message)
  )
  socket.on("close", () => ended("closed", "closed"))

  return {
    remote: `${socket.remoteAddress}:${socket.remotePort}`,
    ends,
    wake: () => {
      if (scheduled || blocked) return
      scheduled = true
      setImmediate(flush)
    },
    flush,
    end: () => {
      if (socket.destroyed) return
      blocked = false
      flush()
      socket.end()
      lingerThenDestroy(socket)
    },
    destroy: () => void socket.destroy()
  }
}

const sum = (frames: ReadonlyArray<Uint8Array>): number => frames.reduce((bytes, frame) => bytes + frame.length, 0)
