import type { Endpoint } from "../../../src/browser/client/Transport.ts"
import type { World } from "../../layers/tab/evenings/World.ts"

/** One device's network. Give `tap` to its pages. */
export class Link {
  /** How late each message to the device is. Change it only upwards, or messages overtake each other. */
  downMs = 0
  /** How late each message from the device is. */
  upMs = 0
  private isOff = false
  private readonly cuts = new Set<() => void>()

  constructor(private readonly world: World) {}

  off(): void {
    this.isOff = true
    for (const cut of this.cuts) cut()
  }

  on(): void {
    this.isOff = false
  }

  readonly tap = (endpoint: Endpoint): Endpoint => ({
    ...endpoint,
    probe: (timeoutMs) => this.isOff ? Promise.resolve(null) : endpoint.probe(timeoutMs),
    open: (events) => {
      const later = (ms: number, act: () => void): void => ms === 0 ? act() : void this.world.after(ms, act)
      if (this.isOff) {
        this.world.after(10, () => events.closed(false))
        return { send: () => {}, close: () => {} }
      }
      let isOpen = true
      const socket = endpoint.open({
        ...events,
        message: (body) => {
          const copy = body.slice()
          later(this.downMs, () => isOpen && events.message(copy))
        },
        closed: (hasLeft) => later(this.downMs, () => isOpen && this.cuts.delete(cut) && events.closed(hasLeft))
      })
      const cut = (): void => {
        isOpen = false
        this.cuts.delete(cut)
        socket.close()
        events.closed(false)
      }
      this.cuts.add(cut)
      return {
        send: (body) => {
          const copy = body.slice()
          later(this.upMs, () => isOpen && socket.send(copy))
        },
        close: () => later(this.upMs, socket.close)
      }
    }
  })
}
