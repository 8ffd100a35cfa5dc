/** Fetches short-lived TURN credentials, since a static page cannot keep a secret. */
import { readJson } from "./Http.ts"
import { type Checked, checkIce } from "./IceCheck.ts"

export interface Fetched extends Checked {
  /** How long the credentials are valid. */
  readonly ttlMs: number
}

const timeoutMs = 10_000
/** The lifetime that is assumed if the answer names none. */
const usualTtlMs = 600_000

type Fields = { readonly [name: string]: unknown }

/** Providers name the fields differently. */
const entryOf = ({ credential, password, uris, url, urls, username }: Fields): Fields => ({
  urls: [urls ?? uris ?? url].flat(),
  username,
  credential: credential ?? password
})

/**
 * Reads a list of ICE servers, an object that has one or a list as `iceServers` or `ice_servers`, or the TURN REST API's
 * `{ username, password, ttl, uris }`. Throws if the answer names no server.
 */
export const parse = (answer: unknown, nowMs: number): Fetched => {
  const fields: Fields = Object(answer)
  const listed = [fields["iceServers"] ?? fields["ice_servers"] ?? answer].flat()
  const { iceServers, problems } = checkIce(listed.map((one) => entryOf(Object(one))))
  if (!iceServers.some(({ urls }) => [urls].flat().some((url) => /^turn/i.test(url)))) {
    const dropped = problems.find(({ url }) => /^turn/i.test(url))
    const why = dropped === undefined ? "" : ` (${dropped.url} is ${dropped.detail})`
    throw new Error(`the answer names no TURN server with a user name and a password${why}`)
  }
  // In the TURN REST API, a user name starts with the time at which it expires.
  const expiries = iceServers.map(({ username }) => Number(/^\d{10}(?=:|$)/.exec(username ?? "")) * 1_000 - nowMs)
  const ttlMs = [Number(fields["ttl"]) * 1_000, ...expiries].find((ms) => ms > 0)
  return { iceServers, problems, ttlMs: ttlMs ?? usualTtlMs }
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
    const answer: unknown = await readJson(response).catch((error: Error) => {
      throw new Error(`the answer ${error.message}`)
    })
    return parse(answer, Date.now())
  } finally {
    clearTimeout(timer)
    // Ends the body of an error.
    abort()
    signal?.removeEventListener("abort", abort)
  }
}
