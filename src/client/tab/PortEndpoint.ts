/** The node in this tab's Worker, reached over a `MessagePort`. */
import type { Endpoint } from "../Transport.ts"
import { type Answer, listen, type Order, type PortMessage, postBytes } from "./Messages.ts"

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
    listen<PortMessage>(port, (message) => {
      if (message === "open") events.opened()
      else if (message === "ping") signal("ping")
      else if (message === "close") events.closed(false)
      else events.message(message)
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
