/** Fetches short-lived TURN credentials, since a static page cannot keep a secret. */
import type { IceServer } from "./Driver.ts"
import { isIceUrl } from "./ServerUrls.ts"

export interface Fetched {
  readonly iceServers: ReadonlyArray<IceServer>
  /** How long the credentials are valid. */
  readonly ttlMs: number
}

const timeoutMs = 10_000
/** The lifetime that is assumed if the answer names none. */
const usualTtlMs = 600_000
const serversMax = 16

type Fields = { readonly [name: string]: unknown }

const textOf = (value: unknown): string | undefined => typeof value === "string" ? value : undefined

const serverOf = ({ credential, password, uris, url, urls, username }: Fields): ReadonlyArray<IceServer> => {
  const server = { username: textOf(username), credential: textOf(credential ?? password) }
  const hasLogin = server.username !== undefined && server.credential !== undefined
  // A browser refuses the whole list if one URL is invalid, or is a TURN server's without credentials.
  const usable = [urls ?? uris ?? url].flat().filter((one): one is string =>
    typeof one === "string" && isIceUrl(one) && (hasLogin || /^stun/i.test(one))
  )
  return usable.length === 0 ? [] : [{ urls: usable.slice(0, serversMax), ...hasLogin && server }]
}

/**
 * Reads a list of ICE servers, an object that has one or a list as `iceServers` or `ice_servers`, or the TURN REST API's
 * `{ username, password, ttl, uris }`. Throws if the answer names no server.
 */
export const parse = (answer: unknown, nowMs: number): Fetched => {
  const fields: Fields = Object(answer)
  const listed = [fields["iceServers"] ?? fields["ice_servers"] ?? answer].flat().slice(0, serversMax)
  const iceServers = listed.flatMap((one) => serverOf(Object(one)))
  if (!iceServers.some(({ urls }) => [urls].flat().some((url) => /^turn/i.test(url)))) {
    throw new Error("the answer names no TURN server with a user name and a password")
  }
  // In the TURN REST API, a user name starts with the time at which it expires.
  const expiries = iceServers.map(({ username }) => Number(/^\d{10}(?=:|$)/.exec(username ?? "")) * 1_000 - nowMs)
  const ttlMs = [Number(fields["ttl"]) * 1_000, ...expiries].find((ms) => ms > 0)
  return { iceServers, ttlMs: ttlMs ?? usualTtlMs }
}

/** Rejects with an error whose message completes "Cannot fetch TURN credentials: ". It never quotes the URL. */
export const fetchIceServers = async (url: string, signal?: AbortSignal): Promise<Fetched> => {
  const request = new AbortController()
  const abort = (): void => request.abort()
  const timer = setTimeout(abort, timeoutMs)
  signal?.addEventListener("abort", abort)
  try {
    const response = await fetch(url, { cache: "no-store", signal: request.signal }).catch(() => {
      throw new Error("the server cannot be reached, or does not allow this page's origin (CORS)")
    })
    if (!response.ok) throw new Error(`the server answered ${response.status}`)
    const answer: unknown = await response.json().catch(() => {
      throw new Error("the answer is not JSON")
    })
    return parse(answer, Date.now())
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener("abort", abort)
  }
}
