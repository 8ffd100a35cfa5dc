/** The HTTP routes of a server file. */
import { Context } from "effect"

/** The player who has sent a request. */
export interface Caller {
  readonly id: string
  /** The name that `onAuth` has returned, or null. */
  readonly name: string | null
  readonly data: unknown
  readonly isGuest: boolean
}

export interface RouteContext {
  /** The parts of the path that the route names with a colon. */
  readonly params: Readonly<Record<string, string>>
  /** Checks the request's `Authorization` header as a sign-in would. Null if it has none, or is refused. */
  readonly account: () => Promise<Caller | null>
  /** Aborts when the request times out, or its caller leaves. */
  readonly signal: AbortSignal
}

export type Route<Context = RouteContext> = (request: Request, context: Context) => Response | PromiseLike<Response>

/** The method and the pattern in a route's name, such as `GET /shop/:item`. Null if it is none. */
export const parseRoute = (name: string): { readonly method: string; readonly pattern: URLPattern } | null => {
  const [, method, pathname] = /^(GET|POST|PUT|PATCH|DELETE) (\/\S*)$/.exec(name) ?? []
  try {
    return method === undefined ? null : { method, pattern: new URLPattern({ pathname: pathname! }) }
  } catch {
    return null
  }
}

export class Routes extends Context.Reference<Routes>()("hostless/Routes", {
  defaultValue: (): Readonly<Record<string, Route>> => ({})
}) {}
