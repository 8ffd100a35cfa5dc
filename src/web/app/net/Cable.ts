/** Counts the traffic between the page and its node, and adds the delay, jitter and loss set in the debug panel. */
import type { Endpoint } from "../../../client/Transport.ts"

/**
 * A WebSocket never loses messages. TCP retransmits a lost packet after this delay, holding up everything behind it.
 */
const retransmitMs = 200

class Channel {
  messages = 0
  bytes = 0
  private readonly waiting: Array<{ readonly dueMs: number; readonly deliver: () => void }> = []

  constructor(private readonly conditions: Cable["conditions"]) {}

  pass(bytes: number, deliver: () => void): void {
    this.messages++
    this.bytes += bytes
    const { delay, jitter, loss } = this.conditions
    const ms = delay + Math.random() * jitter + (Math.random() * 100 < loss ? retransmitMs : 0)
    if (ms === 0 && this.waiting.length === 0) deliver()
    else if (this.waiting.push({ dueMs: performance.now() + ms, deliver }) === 1) setTimeout(this.release, ms)
  }

  private readonly release = (): void => {
    const nowMs = performance.now()
    const due = []
    while (this.waiting[0]?.dueMs <= nowMs + 1) due.push(this.waiting.shift()!)
    if (this.waiting.length > 0) setTimeout(this.release, this.waiting[0]!.dueMs - nowMs)
    for (const { deliver } of due) deliver()
  }
}

export class Cable {
  /** Applied in each direction. `delay` and `jitter` are in milliseconds, `loss` in per cent. */
  readonly conditions = { delay: 0, jitter: 0, loss: 0 }
  readonly up: Channel = new Channel(this.conditions)
  readonly down: Channel = new Channel(this.conditions)

  /** The same node, reached through this cable. */
  to(endpoint: Endpoint): Endpoint {
    const open: Endpoint["open"] = (events) => {
      const socket = endpoint.open({
        ...events,
        message: (body) => this.down.pass(body.length, () => events.message(body))
      })
      return { ...socket, send: (body) => this.up.pass(body.length, () => socket.send(body)) }
    }
    return { ...endpoint, open }
  }
}
