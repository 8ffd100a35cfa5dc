/** A WebSocket with the lag and the outages that the inspector sets for a frame. */
import type { FramePlayer } from "../../protocol/InspectorServer.ts"
import type { WebSocketClass } from "../WebSocketEndpoint.ts"

type Conditions = () => Pick<FramePlayer, "isOffline" | "lagMs">

/** Delays one direction. It keeps the order when the lag shrinks. */
const delayOf = (conditions: Conditions): (deliver: () => void) => void => {
  let last = Promise.resolve()
  return (deliver) => {
    const { lagMs } = conditions()
    const due = lagMs > 0 && new Promise((resolve) => setTimeout(resolve, lagMs / 2))
    last = Promise.all([last, due]).then(deliver)
  }
}

/** `element` is the iframe, whose attributes hold the conditions. */
export const socketClassOf = (element: Element, conditions: Conditions): WebSocketClass =>
  class extends WebSocket {
    private readonly up = delayOf(conditions)

    constructor(url: string, protocols: Array<string>) {
      if (conditions().isOffline) throw new Error("This player is offline.")
      super(url, protocols)
      const down = delayOf(conditions)
      const hold = <E extends Event>(copy: (event: E) => E) => (event: E): void => {
        // The copy passes through this listener too.
        if (!event.isTrusted) return
        event.stopImmediatePropagation()
        down(() => this.dispatchEvent(copy(event)))
      }
      const watcher = new MutationObserver(() => conditions().isOffline && super.close())
      watcher.observe(element, { attributes: true })
      this.addEventListener("close", () => watcher.disconnect())
      this.addEventListener("close", hold<CloseEvent>((event) => new CloseEvent("close", event)))
      this.addEventListener("message", hold<MessageEvent>(({ data }) => new MessageEvent("message", { data })))
    }

    override send(data: Parameters<WebSocket["send"]>[0]): void {
      const send = (): void => void (this.readyState === this.OPEN && super.send(data))
      // A frame that is being removed runs nothing later.
      if (element.hasAttribute(leaving)) send()
      else this.up(send)
    }

    override close(): void {
      this.up(() => super.close())
    }
  }

/** Marks an iframe whose player is giving up the seat. */
export const leaving = "data-hostless-leaving"
