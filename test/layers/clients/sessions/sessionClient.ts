/** A test client without a page: a bare WebSocket with the page's own view receiver. */
import { Schema } from "effect"
import { once } from "node:events"
import { WebSocket } from "ws"
import { PieceReader } from "../../../../src/core/client/session/PieceReader.ts"
import type { Reception } from "../../../../src/core/client/session/Views.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { decodeBody, encodeBody } from "../../../../src/protocol/Frame.ts"
import { type ClientMessage, NodeMessage } from "../../../../src/protocol/Session.ts"
import { ViewReceiver } from "../../../core/session/viewReceiver.ts"

/** Only a test that is failing waits this long, however busy the machine is. */
export const giveUpAfterMs = 100_000

const decodeMessage = Schema.decodeUnknownSync(NodeMessage)

/** The key in a page URL's fragment. */
export const keyOf = (page: string): string => /#key=([0-9a-f]{32})$/.exec(page)![1]!

/** The URL and options with which a page opens its WebSocket. */
export const sessionOf = (page: string) =>
  [new URL("session", page.replace("http://", "ws://")), { headers: { "hostless-key": keyOf(page) } }] as const

/** Client messages without branded types, for convenience. */
export type Saying = { readonly _tag: ClientMessage["_tag"]; readonly [key: string]: unknown }

export class ScreenClient {
  readonly messages: Array<NodeMessage> = []
  readonly frames: Array<Uint8Array> = []
  readonly receptions: Array<Reception> = []
  readonly receiver = new ViewReceiver()
  closed: { readonly code: number } | null = null
  /** Whether it asks for a snapshot when it lacks a base. */
  resyncs = true
  subscription = 0
  private readonly waiting = new Set<() => void>()

  constructor(readonly socket: WebSocket) {
    const pieces = new PieceReader()
    socket.on("message", (data: Buffer, isBinary) => {
      // The answer to a text message.
      if (!isBinary) return
      const body = pieces.take(new Uint8Array(data), 0, (read) => this.say(read))
      if (body === null) return
      const message = decodeMessage(decodeBody(body))
      this.frames.push(body)
      this.messages.push(message)
      if (message._tag === "snapshot" || message._tag === "delta") {
        const reception = this.receiver.receive(message, performance.now())
        this.receptions.push(reception)
        if (reception === "resync" && this.resyncs) this.say({ _tag: "resync" })
      }
      this.wake()
    })
    socket.on("close", (code) => {
      this.closed = { code }
      this.wake()
    })
    socket.on("error", () => {})
  }

  static async open(page: string): Promise<ScreenClient> {
    const [address, options] = sessionOf(page)
    const screen = new ScreenClient(new WebSocket(address, { ...options, perMessageDeflate: false }))
    await once(screen.socket, "open")
    return screen
  }

  say(message: Saying): void {
    this.socket.send(encodeBody(message, "msgpack"))
  }

  join(room: string, token: string | null = null, name = "Ada"): void {
    const seat = token === null ? null : { token, sender: token, profile: { name, color: "#3355aa" } }
    this.say({ _tag: "join", version: protocolVersion, subscription: ++this.subscription, room, seat })
  }

  /** Waits until `test` finds something. */
  until<A>(what: string, test: () => A | undefined | null | false): Promise<A> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.waiting.delete(look)
        reject(new Error(`never: ${what}`))
      }, giveUpAfterMs)
      const look = (): void => {
        const found = test()
        if (found === undefined || found === null || found === false) return
        clearTimeout(timer)
        this.waiting.delete(look)
        resolve(found)
      }
      this.waiting.add(look)
      look()
    })
  }

  find<T extends NodeMessage["_tag"]>(tag: T): Extract<NodeMessage, { readonly _tag: T }> | undefined {
    return this.messages.find((message): message is Extract<NodeMessage, { readonly _tag: T }> => message._tag === tag)
  }

  message<T extends NodeMessage["_tag"]>(tag: T): Promise<Extract<NodeMessage, { readonly _tag: T }>> {
    return this.until(`a message ${tag}`, () => this.find(tag))
  }

  close(): void {
    this.socket.terminate()
  }

  private wake(): void {
    for (const look of this.waiting) look()
  }
}
