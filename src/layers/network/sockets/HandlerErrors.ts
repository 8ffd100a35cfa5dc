/** Reports exceptions from network handlers, in Node and in browsers. */

/** Each distinct error is reported once, up to this many, so that remote clients cannot flood the log. */
const loggedMax = 64
const logged = new Set<string>()

/**
 * Reports an exception from a network handler as a process warning. It is a bug in this program, so the stack trace is
 * included.
 */
export const report = (thrown: unknown): Error => {
  const fault = thrown instanceof Error ? thrown : new Error(String(thrown))
  const detail = fault.stack ?? fault.message
  if (!logged.has(detail) && logged.size < loggedMax) {
    logged.add(detail)
    const warning = `a network handler threw an exception: ${fault.message}`
    if (globalThis.process?.emitWarning === undefined) console.warn(warning, detail)
    else process.emitWarning(warning, { type: "HandlerWarning", detail })
  }
  return fault
}

/**
 * Runs a handler for a connection that another library created. An exception is reported and loses only that message.
 */
export const attempt = (handle: () => void): void => {
  try {
    handle()
  } catch (thrown) {
    report(thrown)
  }
}
