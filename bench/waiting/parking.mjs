/**
 * A WebSocket that can outlive its client. Thousands of whole clients would take the core that the server needs, so a player who
 * only waits hands over the socket, which goes on sending the pings of a resting client.
 */
import { encode } from "@msgpack/msgpack"
import { WebSocket } from "ws"

const restMs = 3_000
const formatMsgpack = 0
const ping = Buffer.from([formatMsgpack, ...encode({ _tag: "ping", at: 1_000.5, rests: true })])

export class ParkableSocket extends WebSocket {
  isParked = false

  send(body) {
    if (!this.isParked) super.send(body)
  }

  close() {
    if (!this.isParked) super.close()
  }

  /** The client may then be closed without the server noticing. */
  park(onTrouble) {
    this.isParked = true
    let unanswered = 0
    this.removeAllListeners().on("error", onTrouble).on("message", () => unanswered = 0)
    this.on("close", () => onTrouble("a waiting player's socket has closed"))
    const rest = () => {
      if (unanswered++ > 1) onTrouble("a waiting player's pings have no answer")
      super.send(ping)
    }
    rest()
    setInterval(rest, restMs)
  }
}
