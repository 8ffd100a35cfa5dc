/** Adapts a `UdpConnection` to a link's `Wire`. */
import { lengthBytes } from "../../../protocol/Frame.ts"
import type { UdpConnection } from "../udp/UdpConnection.ts"
import type { LinkEnd, Wire } from "./Link.ts"

/** The key of the newest-wins channel that carries hints. */
const hintKey = 0

/**
 * Hints use the newest-wins channel: they bypass queued frames, and only the latest is sent. All other frames use the
 * reliable stream. While the stream is full they stay in the outbox, whose limit therefore bounds the memory used per
 * peer.
 */
export const make = (connection: UdpConnection, end: LinkEnd): Wire => {
  const flush = (): void => {
    for (const frame of end.outbox.takeHints()) {
      if (!connection.post(hintKey, frame.subarray(lengthBytes))) connection.write(frame)
    }
    if (connection.isFull) return
    for (const frame of end.outbox.takeAll()) connection.write(frame)
  }
  connection.handler = {
    receive: (chunk) => end.receive(chunk),
    message: (_key, body) => end.receiveHint(body),
    drained: flush,
    ended: (reason, detail) => end.ended(reason === "silent" ? "abandoned" : reason, detail)
  }
  return {
    remote: connection.remote,
    ends: connection.ends,
    wake: flush,
    flush: () => connection.flush(),
    end: () => {
      for (const frame of end.outbox.takeAll()) connection.write(frame)
      connection.end()
    },
    destroy: () => connection.destroy()
  }
}
