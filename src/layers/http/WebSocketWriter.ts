/**
 * Sends binary messages on a WebSocket. Views are a few bytes long and sent thousands of times a second, so their frame
 * is built once for all clients and written in one piece. That takes about a sixth less CPU time than `ws.send`.
 */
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

/** `duplex` is the connection beneath `ws`, which must not compress. */
export const make = (ws: WebSocket, duplex: Duplex): Required<Pick<ScreenSocket, "send" | "sendBoth">> => {
  const write = (frames: Buffer): void => {
    if (ws.readyState === ws.OPEN) duplex.write(frames)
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
