/** The relay's view of a connection, whether TCP or WebSocket. */

/** The events that a connection reports to the relay. */
export interface WireEnd {
  readonly received: (chunk: Uint8Array) => void
  /** A binary message arrived. */
  readonly binary: () => void
  /** A keepalive arrived, such as a WebSocket pong. */
  readonly heard: () => void
  readonly drained: () => void
  /** Called at most once. */
  readonly closed: (reason: "closed" | "reset", detail: string) => void
}

export interface Wire {
  readonly remote: string
  /** Writes lines, each ending in a newline. Returns false on backpressure; `drained` is called when it ends. */
  readonly write: (lines: ReadonlyArray<Uint8Array>) => boolean
  /** Sends a transport-level ping; null if the transport has none. */
  readonly ask: (() => void) | null
  readonly pause: () => void
  readonly resume: () => void
  /** Closes after flushing. `destroy` closes immediately. */
  readonly end: () => void
  readonly destroy: () => void
}
