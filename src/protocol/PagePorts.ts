/** The `MessagePort`s between a page and its own Worker. */

/**
 * The node sends `open` first, and `switch` before the welcome of another replica. The client echoes `switch`, `ping` and
 * numbers, which count the bytes that it has read. Either may send `close`.
 */
export type PortMessage = Uint8Array | number | "open" | "switch" | "ping" | "close"

/** Sends a copy, because posting the bytes themselves would copy the whole buffer behind them. */
export const postBytes = (port: MessagePort, body: Uint8Array): void => {
  const copy = new Uint8Array(body)
  port.postMessage(copy, [copy.buffer])
}

/** Calls the listener with each of a port's messages. */
export const listen = <A>(port: MessagePort, listener: (message: A) => void): void => {
  port.addEventListener("message", ({ data }) => listener(data as A))
  port.start()
}
