/** A node that is reached over a WebSocket. */
import { secretIn } from "../../protocol/LinkParameters.ts"
import { plainText, plainUrl } from "../../protocol/Pasted.ts"
import { ClientError } from "./ClientError.ts"
import { type Admission, answerMsMax, type Endpoint } from "./Transport.ts"

/** The standard `WebSocket` class, or a compatible one such as that of the `ws` package. */
export type WebSocketClass = new(url: string, protocols: Array<string>) => unknown

/** Returns the JSON response, or null if the request fails or times out. */
export const fetchJson = async (url: URL, body?: string, timeoutMs = answerMsMax): Promise<unknown> => {
  const ending = new AbortController()
  const timer = setTimeout(() => ending.abort(), timeoutMs)
  try {
    // A plain-text body needs no CORS preflight.
    const request = body === undefined ? {} : { method: "POST", body }
    const response = await fetch(url, { ...request, cache: "no-store", signal: ending.signal })
    return response.ok ? await response.json() : null
  } catch {
    return null
  } finally {
    clearTimeout(timer)
  }
}

const admissions: ReadonlyArray<Admission> = ["open", "key", "full", "origin"]
const causes: ReadonlyArray<Admission> = ["address", "memory"]

/** `base` is the URL of the node's page, with a trailing slash. */
export const webSocketEndpoint = (base: URL, key: string, Class: WebSocketClass): Endpoint => ({
  address: base.href,
  open: (events) => {
    const url = new URL("session", base).href.replace(/^http/, "ws")
    let socket: WebSocket
    try {
      // Browsers cannot set headers on a WebSocket, so the key travels as a second subprotocol.
      socket = new Class(url, ["hostless", ...(key === "" ? [] : [`key.${key}`])]) as WebSocket
    } catch {
      // For example, an HTTPS page may not open ws: URLs.
      queueMicrotask(() => events.closed(false))
      return { send: () => {}, close: () => {} }
    }
    socket.binaryType = "arraybuffer"
    socket.addEventListener("open", events.opened)
    socket.addEventListener("message", ({ data }) => typeof data !== "string" && events.message(new Uint8Array(data)))
    socket.addEventListener("close", ({ reason }) => events.closed(reason === "leaving"))
    socket.addEventListener("error", () => events.closed(false))
    return {
      send: (body) => {
        if (socket.readyState === socket.OPEN) socket.send(new Uint8Array(body))
      },
      close: () => socket.close()
    }
  },
  probe: async (timeoutMs) => {
    const answer = await fetchJson(new URL("api/admission", base), key, timeoutMs) as Record<string, unknown> | null
    return causes.find((one) => one === answer?.["cause"]) ?? admissions.find((one) => one === answer?.["admission"]) ??
      null
  },
  request: (path, { body = null, method = "GET" } = {}) =>
    fetch(new URL(path, base), { method, body, headers: key === "" ? {} : { "hostless-key": key }, cache: "no-store" }),
  link: key === "" ? base.href : `${base.href}#key=${key}`
})

/** Splits a node's URL into its base and its key. `key` applies if the URL has none. */
export const parseUrl = (text: string, key: string): { readonly base: URL; readonly key: string } => {
  let url: URL | null = null
  try {
    url = new URL(plainUrl(text).replace(/^ws/i, "http"), text.startsWith("/") ? globalThis.location?.href : undefined)
  } catch {
    // Reported below.
  }
  if (url === null || !/^https?:$/.test(url.protocol)) {
    const shown = JSON.stringify(text.split("#")[0])
    throw new ClientError("invalid", `${shown} is not a node's URL. Use the one it printed: http://HOST:PORT/#key=…`)
  }
  const found = secretIn(url.hash, "key") ?? plainText(key).toLowerCase()
  if (!/^(?:[0-9a-f]{32}|p1-[0-9a-z]{32})?$/.test(found)) {
    throw new ClientError("key", "A node's key has 32 hexadecimal digits, or is a player key (p1-…).")
  }
  return { base: new URL(url.pathname.replace(/\/*$/, "/"), url.origin), key: found }
}
