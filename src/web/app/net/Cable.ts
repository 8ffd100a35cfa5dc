/** What passes between this page and its node is counted here, and held up as the debug panel says. */

/** A WebSocket loses nothing: what the network loses TCP sends again after this time, and all behind it waits. */
const againMs = 200

class Way {
  messages = 0
  bytes = 0
  private readonly waiting: Array<{ readonly dueMs: number; readonly deliver: () => void }> = []

  constructor(private readonly conditions: Cable["conditions"]) {}

  pass(bytes: number, deliver: () => void): void {
    this.messages++
    this.bytes += bytes
    const { delay, jitter, loss } = this.conditions
    const ms = delay + Math.random() * jitter + (Math.random() * 100 < loss ? againMs : 0)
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
  /** Each way: milliseconds, milliseconds, per cent. */
  readonly conditions = { delay: 0, jitter: 0, loss: 0 }
  readonly up: Way = new Way(this.conditions)
  readonly down: Way = new Way(this.conditions)
}
