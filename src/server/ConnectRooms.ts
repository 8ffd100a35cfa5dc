/** The Promise client over the HTTP API. It needs only `fetch`. */
/* oxlint-disable no-restricted-globals, no-restricted-properties -- it runs in a backend, outside any node */
import { backoffMs } from "../core/data/Backoff.ts"
import { describe } from "../core/data/text/Thrown.ts"
import type { AnyGame } from "../games/Game.ts"
import { fromJson, toJson } from "../protocol/PlainData.ts"
import { type CallName, methodsOver, type Request, requestOf, returnsFile } from "../services/backend/CallArguments.ts"
import { type RoomsClient, RoomsFailure } from "../services/backend/RoomsClient.ts"

export interface ConnectRoomsOptions {
  /** The address of a server or gateway, with its path if it has one. With several, a call that fails moves to the next. */
  readonly url: string | ReadonlyArray<string>
  /** The servers' backend token. */
  readonly token: string
  /**
   * For how long a call is repeated while the servers are unavailable.
   * @default 30000
   */
  readonly retryForMs?: number | undefined
}

/** Longer than a server retries by itself. */
const answerWithinMs = (name: CallName): number => name === "erase" ? 300_000 : name === "delete" ? 90_000 : 25_000

/** The field that makes a call idempotent, if the caller may omit it. All attempts must have the same value there. */
const generated: { readonly [Name in CallName]?: string } = { create: "id", end: "key", resume: "key" }

const baseOf = (url: string): URL => {
  if (!/^https?:\/\/[^/@]+(\/|$)/i.test(url) || !URL.canParse(url)) {
    throw new TypeError("url must be a server's address, such as http://127.0.0.1:8080/, without a user or password.")
  }
  const { origin, pathname } = new URL(url)
  return new URL(`${origin}${pathname.replace(/\/*$/, "/")}api/backend/`)
}

const bodyOf = (name: CallName, request: Request): string => {
  const field = generated[name]
  try {
    return toJson(
      field === undefined || request[field] !== undefined ? request : { ...request, [field]: crypto.randomUUID() }
    )
  } catch (thrown) {
    throw new RoomsFailure({ reason: "invalid", detail: `The request is not plain data: ${describe(thrown, 0)}` })
  }
}

const parsed = (text: string): Request | null => {
  try {
    return Object(fromJson(text))
  } catch {
    return null
  }
}

const post = async (url: URL, request: RequestInit): Promise<Request | RoomsFailure> => {
  try {
    const response = await fetch(url, { ...request, method: "POST", redirect: "manual" })
    const { status } = response
    const answer = parsed(await response.text())
    if (status === 200 && answer !== null) return answer
    if (answer?.["_tag"] === "RoomsError") return new RoomsFailure(answer as never)
    const detail = `${url} has answered with HTTP status ${status}`
    return new RoomsFailure(
      status === 408 || status === 429 || status >= 500 ? { reason: "unavailable", detail: `${detail}.` } : {
        reason: status === 401 || status === 403 ? "unauthorized" : "unsupported",
        detail: `${detail}, but not as the backend API. Check the address, the token and the server's release.`
      }
    )
  } catch (thrown) {
    return new RoomsFailure({ reason: "unavailable", detail: `No answer from ${url.origin}: ${describe(thrown, 0)}` })
  }
}

export type Caller = (name: string, body: string, withinMs: number) => Promise<Request>

/** Makes a call, and repeats it while the servers are unavailable. */
export const callerOf = ({ retryForMs = 30_000, token, url }: ConnectRoomsOptions): Caller => {
  const bases = [url].flat().map(baseOf)
  if (bases.length === 0) throw new TypeError("url must have at least one address.")
  if (typeof token !== "string" || !/^[!-~]+$/.test(token.trim())) {
    throw new TypeError("token must be the servers' backend token, which is ASCII without spaces.")
  }
  const headers = { "authorization": `Bearer ${token.trim()}`, "content-type": "application/json" }
  let preferred = 0
  return async (name, body, withinMs) => {
    const first = preferred
    const untilMs = performance.now() + retryForMs
    for (let attempt = 0;; attempt++) {
      const at = (first + attempt) % bases.length
      const answer = await post(new URL(name, bases[at]), { body, headers, signal: AbortSignal.timeout(withinMs) })
      if (!(answer instanceof RoomsFailure)) {
        preferred = at
        return answer
      }
      if (answer.reason !== "unavailable") throw answer
      if (attempt + 1 < bases.length) continue
      if (!(performance.now() < untilMs)) throw answer
      await new Promise((resolve) =>
        setTimeout(resolve, backoffMs({ firstMs: 50, maxMs: 1_000 }, attempt) * (0.5 + Math.random()))
      )
    }
  }
}

/**
 * A client for the rooms of servers that have a backend token. Name the game's type to have commands and states checked.
 * @example
 * ```ts
 * const rooms = connectRooms({ url: "http://127.0.0.1:8080/", token: process.env["GAME_BACKEND_TOKEN"]! })
 * const { id } = await rooms.create({ seats: [{ account: "ada" }, { account: "bo" }] })
 * ```
 * @throws TypeError if `url` or `token` is missing or malformed.
 */
export const connectRooms = <G extends AnyGame = AnyGame>(options: ConnectRoomsOptions): RoomsClient<G> => {
  const call = callerOf(options)
  return methodsOver(async (name, args) => {
    const answer = await call(name, bodyOf(name, requestOf(name, args)), answerWithinMs(name))
    return returnsFile(name) ? answer["file"] : answer
  })
}
