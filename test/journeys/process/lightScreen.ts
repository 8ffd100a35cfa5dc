/**
 * Lightweight clients, many per process. Each decodes messages until it knows whether it has a seat, and then only
 * counts them.
 */
import type { WebSocket } from "ws"
import { PieceReader } from "../../../src/core/client/session/PieceReader.ts"
import { protocolVersion } from "../../../src/protocol/Discovery.ts"
import { decodeBody, encodeBody } from "../../../src/protocol/Frame.ts"

export class LightScreen {
  isSeated = false
  /** The messages received since then, nearly all of them views. */
  views = 0
  /** Why it was refused a seat, if it was. */
  refusal: string | null = null

  constructor(readonly socket: WebSocket) {
    const pieces = new PieceReader()
    // A client that never sends anything is disconnected.
    socket.once("open", () => this.say({ _tag: "ping", at: 0 }))
    socket.on("error", () => {}).on("message", (piece: Buffer) => {
      const body = pieces.take(new Uint8Array(piece), 0, (read) => this.say(read))
      if (body === null) return
      if (this.isSeated || this.refusal !== null) return void this.views++
      const said = decodeBody(body) as { readonly _tag: string; readonly detail?: string }
      this.isSeated = said._tag === "seated"
      if (said._tag === "refused") this.refusal = said.detail ?? ""
    })
  }

  /** Whether the connection was accepted. */
  get opened(): Promise<boolean> {
    return new Promise((resolve) => this.socket.once("open", () => resolve(true)).once("error", () => resolve(false)))
  }

  open(room: string): void {
    this.say({ _tag: "open", room, options: {} })
  }

  /** `n` must be unique for each player. */
  join(room: string, n: number): void {
    const token = n.toString(16).padStart(32, "0")
    const seat = { token, sender: token, profile: { name: `Ada ${n}`, color: "#3355aa" } }
    this.say({ _tag: "join", version: protocolVersion, subscription: 1, room, seat })
  }

  private say(message: object): void {
    this.socket.send(encodeBody(message, "msgpack"))
  }
}
