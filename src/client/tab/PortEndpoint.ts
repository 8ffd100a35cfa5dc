/** The node in this tab's Worker, reached over a `MessagePort`. */
import type { Endpoint } from "../Transport.ts"
import { listen, type PortMessage, postBytes } from "./Messages.ts"

/** `attach` passes a new connection's other end to the node. */
export const portEndpoint = (attach: (port: MessagePort) => void, isRunning: () => boolean): Endpoint => ({
  address: "this tab's node",
  open: (events) => {
    const { port1: port, port2: other } = new MessageChannel()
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
  probe: async () => isRunning() ? "open" : null
})
