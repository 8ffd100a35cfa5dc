/** Small HTTP requests to servers that are not trusted to behave. */

/** The maximum size of a site's settings, of TURN credentials, and of a relay's information document. */
export const jsonBytesMax = 64 * 1024

const dateTimeoutMs = 2_000

/** `AbortSignal.timeout` is missing before Safari 16. */
export const abortAfter = (ms: number): AbortSignal => {
  const controller = new AbortController()
  const timer: unknown = setTimeout(() => controller.abort(new DOMException("Timed out.", "TimeoutError")), ms)
  ;(timer as { unref?: () => void }).unref?.()
  return controller.signal
}

/** Rejects with an error whose message is a predicate, such as "is empty". It never quotes the body. */
export const readBody = async ({ body }: Response): Promise<Uint8Array> => {
  if (body === null) throw new Error("is empty")
  const reader = body.getReader()
  const bytes = new Uint8Array(jsonBytesMax)
  let length = 0
  for (;;) {
    const { done, value } = await reader.read().catch(() => {
      throw new Error("did not arrive completely")
    })
    if (done) return bytes.subarray(0, length)
    if (length + value.length > jsonBytesMax) {
      void reader.cancel().catch(() => {})
      throw new Error(`is larger than ${jsonBytesMax / 1024} KB`)
    }
    bytes.set(value, length)
    length += value.length
  }
}

/** Rejects like `readBody`. */
export const readJson = async (response: Response): Promise<unknown> => {
  const bytes = await readBody(response)
  try {
    return JSON.parse(new TextDecoder().decode(bytes))
  } catch {
    throw new Error("is not JSON")
  }
}

/** The time by a web server's `Date` header, or null. A page can read that header only from its own origin. */
export const dateAt = async (url: string): Promise<number | null> => {
  const signal = abortAfter(dateTimeoutMs)
  const response = await fetch(url, { method: "HEAD", cache: "no-store", redirect: "manual", signal }).catch(() => null)
  const dateMs = Date.parse(response?.headers.get("date") ?? "")
  return Number.isNaN(dateMs) ? null : dateMs
}
