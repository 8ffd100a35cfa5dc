/** Bounds the bytes that wait for slow readers, for each of them and for all together. */
import type { WebSocket } from "ws"

/** A reader is behind from half of its limit, and is disconnected at the limit. */
const eachBytesMax = 512 * 1024
/** The limit shrinks as the readers together approach this. */
const totalBytesMax = 32 * 2 ** 20
/** A reader's limit is at most this share of the bytes that are left. */
const share = 1 / 16
/** What Node needs to queue a message, besides its bytes. */
const overheadBytes = 512

export interface Writer {
  /** A string is sent as a text message. */
  readonly send: (message: string | Uint8Array) => void
  readonly isBehind: () => boolean
}

const utf8 = new TextEncoder()

export class Backlogs {
  private totalBytes = 0

  open(socket: WebSocket): Writer {
    let ownBytes = 0
    const isOver = (part: number): boolean =>
      ownBytes > 0 && ownBytes > part * Math.min(eachBytesMax, share * (totalBytesMax - this.totalBytes))
    const count = (bytes: number): void => {
      ownBytes += bytes
      this.totalBytes += bytes
    }
    return {
      isBehind: () => isOver(0.5),
      send: (message) => {
        if (socket.readyState !== socket.OPEN) return
        if (isOver(1)) return socket.terminate()
        const binary = typeof message !== "string"
        // A copy, because a small buffer that waits would keep its whole pool alive.
        const data = ownBytes === 0 ? message : binary ? new Uint8Array(message) : utf8.encode(message)
        let bytes = 0
        // The callback also runs if the connection closes first.
        socket.send(data, { binary }, () => count(-bytes))
        if (socket.bufferedAmount > 0) {
          bytes = data.length + overheadBytes
          count(bytes)
        }
      }
    }
  }
}
