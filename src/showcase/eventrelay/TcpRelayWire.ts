/** Adapts a TCP socket to the relay's `Wire`. */
import type { Socket } from "node:net"
import type { Wire, WireEnd } from "./RelayWire.ts"

/** The idle time before TCP keepalive probes start. A dead peer is dropped ten seconds later. */
const keepAliveMs = 5_000

export interface TcpWire extends Wire {
  /** Detaches from the socket, so that another protocol can take it over. */
  readonly release: () => void
}

export const make = (socket: Socket, end: WireEnd): TcpWire => {
  let error: Error | null = null
  let released = false
  const listeners = {
    data: end.received,
    drain: end.drained,
    error: (cause: Error) => {
      error = cause
    },
    end: () => end.closed("closed", "closed by the other side"),
    close: () => end.closed(error === null ? "closed" : "reset", error?.message ?? "closed")
  }
  const names = Object.keys(listeners) as ReadonlyArray<keyof typeof listeners>
  socket.setNoDelay(true)
  socket.setKeepAlive(true, keepAliveMs)
  for (const name of names) socket.on(name, listeners[name])
  return {
    remote: `${socket.remoteAddress}:${socket.remotePort}`,
    write: (lines) => {
      if (released || socket.destroyed || socket.writableEnded) return true
      return socket.write(lines.length === 1 ? lines[0]! : Buffer.concat(lines))
    },
    ask: null,
    pause: () => void socket.pause(),
    resume: () => void socket.resume(),
    end: () => {
      if (released) return
      socket.end()
      // Read and discard further input, or the client's close would never be seen.
      socket.resume()
    },
    destroy: () => {
      if (!released) socket.destroy()
    },
    release: () => {
      released = true
      for (const name of names) socket.off(name, listeners[name])
    }
  }
}
