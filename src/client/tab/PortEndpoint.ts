/** The node in this tab's Worker, reached over a `MessagePort`. */
import { listen, type PortMessage, postBytes } from "../../protocol/PagePorts.ts"
import type { Endpoint } from "../Transport.ts"
import type { Answer, Order } from "./Messages.ts"

interface OwnNode {
  readonly channel: () => MessageChannel
  /** Passes a new connection's other end to the node. */
  readonly attach: (port: MessagePort) => void
  readonly order: (order: Order) => Promise<Answer>
  /** Waits while the node starts. */
  readonly isRunning: () => Promise<boolean>
}

export const portEndpoint = ({ attach, channel, isRunning, order }: OwnNode): Endpoint => ({
  address: "this tab's node",
  open: (events) => {
    const { port1: port, port2: other } = channel()
    const signal = (message: PortMessage): void => port.postMessage(message, [])
    let isSwitching = false
    // The session restarts together with its welcome, so that the app never sees it reconnecting.
    const receive = (body: Uint8Array): void => {
      if (isSwitching) {
        isSwitching = false
        events.opened()
        signal("switch")
      }
      events.message(body)
    }
    listen<PortMessage>(port, (message) => {
      if (message === "open") events.opened()
      else if (message === "switch") isSwitching = true
      else if (message === "ping" || typeof message === "number") signal(message)
      else if (message === "close") events.closed(false)
      else receive(message)
    })
    attach(other)
    return {
      send: (body) => postBytes(port, body),
      close: () => {
        signal("close")
        port.close()
      }
    }
  },
  probe: async () => await isRunning() ? "open" : null,
  request: async (path, { body } = {}) => {
    const { isDone, text } = await order({ path, body: typeof body === "string" ? body : "" })
    return new Response(text, { status: isDone ? 200 : 409 })
  }
})
