/**
 * Sends binary messages on a WebSocket. Views are a few bytes long and sent thousands of times a second, so for them
 * the bookkeeping of `ws` and of Node's streams would cost as much as the system call.
 */
import { writeSync } from "node:fs"
import type { Duplex } from "node:stream"
import type { WebSocket } from "ws"
import type { ScreenSocket } from "../../services/Screens.ts"

/** The longest payload whose length fits in the frame's second byte (RFC 6455, 5.2). */
const shortBytesMax = 125

/** The last frame built. Clients of the same room usually get the same body one after another. */
let last: { readonly body: Uint8Array; readonly frame: Buffer } | null = null

const shortFrame = (body: Uint8Array): Buffer => {
  if (last?.body === body) return last.frame
  const frame = Buffer.allocUnsafe(2 + body.length)
  frame[0] = 0x82
  frame[1] = body.length
  frame.set(body, 2)
  last = { body, frame }
  return frame
}

/** The descriptor of an open, unencrypted TCP socket, or −1. Windows has none. */
const descriptorOf = (duplex: Duplex): number =>
  "encrypted" in duplex ? -1 : (duplex as { _handle?: { fd?: number } | null })._handle?.fd ?? -1

/** Returns how many bytes the kernel took. The stream gets the rest, and reports any error. */
const tryWrite = (descriptor: number, bytes: Buffer): number => {
  try {
    return writeSync(descriptor, bytes, 0, bytes.length)
  } catch {
    return 0
  }
}

/** `duplex` is the connection beneath `ws`, which must not compress. */
export const make = (ws: WebSocket, duplex: Duplex): Required<Pick<ScreenSocket, "send" | "sendBoth">> => {
  const descriptor = descriptorOf(duplex)
  const write = (bytes: Buffer): void => {
    // Nothing may overtake queued bytes, and the descriptor of a destroyed socket may already belong to another.
    const isDirect = descriptor >= 0 && duplex.writable && duplex.writableLength === 0 && duplex.writableCorked === 0
    const taken = isDirect ? tryWrite(descriptor, bytes) : 0
    if (taken < bytes.length) duplex.write(bytes.subarray(taken))
  }
  const send = (body: Uint8Array): void => body.length > shortBytesMax ? ws.send(body) : write(shortFrame(body))
  return {
    send,
    sendBoth: (first, second) => {
      if (first.length <= shortBytesMax && second.length <= shortBytesMax) {
        return write(Buffer.concat([shortFrame(first), shortFrame(second)]))
      }
      duplex.cork()
      send(first)
      send(second)
      duplex.uncork()
    }
  }
}
