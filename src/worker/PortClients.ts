/** Serves a page's client over a `MessagePort`. */
import { listen, type PortMessage, postBytes } from "../client/tab/Messages.ts"
import type { ScreensService } from "../services/Screens.ts"

export const attach = (screens: ScreensService, port: MessagePort): void => {
  let isOpen = true
  const signal = (message: PortMessage): void => port.postMessage(message, [])
  const end = (): void => {
    if (!isOpen) return
    isOpen = false
    signal("close")
    port.close()
    // Like a socket, it reports its end after the call that closed it has returned.
    void Promise.resolve().then(screen.gone)
  }
  signal("open")
  const screen = screens.attach({
    isOpen: () => isOpen,
    // A port does not report its backlog. A page that stops reading also misses its pings, and is disconnected.
    bufferedBytes: () => 0,
    send: (body) => postBytes(port, body),
    sendNewest: null,
    isNearby: true,
    ask: () => signal("ping"),
    end
  }, { name: "this tab", isHere: true })
  listen<PortMessage>(port, (message) => {
    if (message === "close") end()
    else if (typeof message === "string") screen.heard()
    else screen.receive(message)
  })
}
