/**
 * Sends binary messages on a WebSocket. Views are small and sent thousands of times a second, so their frame
 * is built once for all clients and written in one piece. That takes about a sixth less CPU time than `ws.send`.
 */
import type { Duplex } from "node:stream"
import type { WebSocket } from "ws"
import type { SessionSocket } from "../../services/clients/Sessions.ts"

/** The longest payload whose length fits in the frame's second byte (RFC 6455, 5.2). */
const shortBytesMax = 125
/** A longer payload is not worth copying. */
const copiedBytesMax = 16 * 1024

/** The last frame built. Clients of the same room usually get the same body one after another. */
let last: { readonly body: Uint8Array; readonly frame: Buffer } | null = null

const frameOf = (body: Uint8Array): Buffer => {
  if (last?.body === body) return last.frame
  const isShort = body.length <= shortBytesMax
  const frame = Buffer.allocUnsafe((isShort ? 2 : 4) + body.length)
  frame[0] = 0x82
  frame[1] = isShort ? body.length : 126
  if (!isShort) frame.writeUInt16BE(body.length, 2)
  frame.set(body, frame.length - body.length)
  last = { body, frame }
  return frame
}

/** `duplex` is the connection beneath `ws`, which must not compress. */
export const make = (ws: WebSocket, duplex: Duplex): Required<Pick<SessionSocket, "send" | "sendBoth">> => {
  const write = (frames: Buffer): void => {
    if (ws.readyState === ws.OPEN) duplex.write(frames)
  }
  const send = (body: Uint8Array): void => body.length > copiedBytesMax ? ws.send(body) : write(frameOf(body))
  return {
    send,
    sendBoth: (first, second) => {
      if (first.length + second.length <= copiedBytesMax) {
        return write(Buffer.concat([frameOf(first), frameOf(second)]))
      }
      duplex.cork()
      send(first)
      send(second)
      duplex.uncork()
    }
  }
}
