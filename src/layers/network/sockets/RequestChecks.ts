/**
 * Access checks for HTTP and WebSocket requests. Other websites must not reach this node through a player's browser.
 * The `Host` check stops DNS rebinding. The `Origin` and key checks stop cross-site WebSockets, which browsers let any
 * page open.
 */
import { Effect } from "effect"
import { timingSafeEqual } from "node:crypto"
import type { IncomingHttpHeaders, IncomingMessage, Server } from "node:http"
import type { Server as Listener } from "node:net"
import { isIP } from "node:net"
import type { Duplex } from "node:stream"
import { isLoopback, plain } from "../sockets/Networks.ts"

/** The path of the WebSocket endpoint. */
const sessionPath = "/session"

/** The request header that carries the page's key. */
export const keyHeader = "hostless-key"

/** The response to a request with an unknown `Host`. */
export const notServed = "This host name is not served here. If the node is behind a proxy, start it with --origin and "
  + "the address that players open, such as https://game.example/"

/** The hosts and origins that this page accepts, in lower case. */
export interface AllowLists {
  /** Allowed values of the `Host` header. */
  readonly hosts: ReadonlySet<string>
  /** Origins that may open a WebSocket. */
  readonly origins: ReadonlySet<string>
  /** Accepts further origins. */
  readonly allowsOther?: (origin: string) => boolean
}

/**
 * Accepts the `listed` origins. A node that serves an app also accepts pages that came from an IP address or from
 * localhost: they may have come from another node, which has died since and which this one may never have met. Such a
 * page still needs this node's key.
 */
export const otherOrigins = (listed: ReadonlyArray<string>, servesApp: boolean) => (origin: string): boolean => {
  if (listed.includes(origin) || listed.includes("*")) return true
  const [, v6, name] = /^http:\/\/(?:\[([^\]]+)\]|([^:]+))(?::\d+)?$/.exec(origin) ?? []
  return servesApp && (name === "localhost" || isIP(v6 ?? name ?? "") !== 0)
}

/** A request without an `Origin` is not from a browser, so it passes. */
export const isAllowedOrigin = (origin: string | undefined, { allowsOther, origins }: AllowLists): boolean =>
  origin === undefined || origins.has(origin.toLowerCase()) || allowsOther?.(origin.toLowerCase()) === true

/** Parses the public URL of a page behind a proxy, adding a trailing `/`. Returns null if it is invalid. */
export const outsideOf = (text: string): URL | null => {
  const url = URL.canParse(text) ? new URL(text) : null
  if (url === null || !/^https?:$/.test(url.protocol) || url.username !== "" || url.href.length > 200) return null
  return new URL(url.pathname.replace(/\/*$/, "/"), url.origin)
}

/**
 * Builds the allow lists. `places` holds each address, formatted for a URL, with its port. `outside` has the public URLs.
 */
export const allowListsOf = (
  places: Iterable<readonly [address: string, port: number]>,
  outside: ReadonlyArray<URL>
): AllowLists => {
  const own = Array.from(places, ([address, port]) => [`${address}:${port}`, ...(port === 80 ? [address] : [])]).flat()
  return {
    hosts: new Set([...own, ...outside.map(({ host }) => host)]),
    origins: new Set([...own.map((host) => `http://${host}`), ...outside.map(({ origin }) => origin)])
  }
}

export const isOwnHost = (request: IncomingMessage, { hosts }: AllowLists): boolean =>
  hosts.has((request.headers.host ?? "").toLowerCase())

/**
 * Strips a public URL's path prefix from a request's path, if the proxy has not already done so. If the proxy has changed
 * the host, any of the URLs may apply.
 */
export const inside = ({ headers, url = "/" }: IncomingMessage, outside: ReadonlyArray<URL>): string => {
  const named = outside.filter(({ host }) => host === headers.host?.toLowerCase())
  const matching = (named.length > 0 ? named : outside).filter(({ pathname }) => url.startsWith(pathname))
  return url.slice(Math.max(0, ...matching.map(({ pathname }) => pathname.length - 1)))
}

/**
 * The URL at which a request's sender knows the page: the public URL that it names, or else the first. A header only
 * chooses among them, so it cannot send others to a stranger's site. Without public URLs, `direct` gives the URL of a host.
 */
export const publicUrlOf = (
  headers: IncomingHttpHeaders,
  outside: ReadonlyArray<URL>,
  direct: (host: string) => string
): URL => {
  const named = [String(headers["x-forwarded-host"]).toLowerCase(), hostOf(headers)]
  return named.flatMap((name) => outside.filter(({ host }) => host === name))[0] ?? outside[0] ??
    new URL(direct(hostOf(headers)))
}

/** The health check that a request asks for, if any. */
export const healthCheckOf = ({ url = "" }: IncomingMessage): string | null =>
  /^\/(alive|ready|serving)(?:\?|$)/.exec(url)?.[1] ?? null

/** Headers that reverse proxies, tunnels and content delivery networks add. */
const proxyHeader =
  /^(?:forwarded|via|x-forwarded-.*|x-original-.*|x-envoy-.*|cdn-loop|.*(?:real|client|connecting)-ip)$/

/** Whether a request claims to have passed through a proxy. */
export const isForwarded = (headers: Headers): boolean => Object.keys(headers).some((name) => proxyHeader.test(name))

/**
 * Whether pages of this origin run on other machines. Their requests then reach a loopback port through a proxy, which
 * need not identify itself.
 */
export const isRemoteOrigin = (origin: string): boolean =>
  !/^https?:\/\/(?:(?:[^/:]+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1\])(?::\d+)?$/.test(origin)

/** HTTP/2 has no `Host` header. */
export const hostOf = (headers: IncomingHttpHeaders): string =>
  String(headers.host ?? headers[":authority"]).toLowerCase()

/** Whether no page of another origin has sent the request. A proxy may have moved the host into a header of its own. */
export const isSameOrigin = (headers: IncomingHttpHeaders): boolean =>
  headers.origin === undefined ||
  [hostOf(headers), headers["x-forwarded-host"]].includes(headers.origin.toLowerCase().replace(/^https?:\/\//, ""))

/**
 * Whether a request to a development tool comes from a user on this machine, rather than from another site in their
 * browser, from a rebound name, or through a proxy that identifies itself. A node never relies on this.
 */
export const isLocalUser = ({ headers, socket }: IncomingMessage): boolean =>
  isLoopback(plain(socket.remoteAddress ?? "")) && !isForwarded(headers) && isSameOrigin(headers)
  && !isRemoteOrigin(`http://${hostOf(headers)}`)

/** Parses a request's path and query. A target such as `//:80` is treated as a path, never as a host. */
export const urlOf = ({ url = "/" }: { readonly url?: string | undefined }): URL =>
  new URL(`http://page${url.startsWith("/") ? url : "/"}`)

type Headers = { readonly [name: string]: string | ReadonlyArray<string> | undefined }

/**
 * Reads a request's key from its header or, because browsers cannot set WebSocket headers, from a subprotocol. Keys are
 * never read from the URL, which ends up in histories and logs.
 */
const keyIn = ({ [keyHeader]: key, "sec-websocket-protocol": protocols }: Headers): string | null =>
  key !== undefined ? String(key) : /(?:^|[ ,])key\.([^ ,]+)/.exec(String(protocols))?.[1] ?? null

/** Compares two secrets in constant time. */
export const isSecret = (given: string, secret: string): boolean => {
  // Compare byte lengths: strings of equal length can differ in them.
  const theirs = Buffer.from(given)
  const ours = Buffer.from(secret)
  return theirs.length === ours.length && timingSafeEqual(theirs, ours)
}

/** Hexadecimal digits mean the same in either case. */
const foldHex = (key: string): string => /^[0-9a-f]+$/i.test(key) ? key.toLowerCase() : key

/** Whether a request carries one of the keys. */
export const hasKey = (headers: Headers, ...keys: ReadonlyArray<string>): boolean => {
  const given = keyIn(headers)
  return given !== null && keys.some((key) => isSecret(foldHex(given), foldHex(key)))
}

/** Whether a request carries this bearer token (RFC 6750). */
export const hasBearerToken = (headers: Headers, token: string | undefined): boolean => {
  const given = /^bearer +(\S+)$/i.exec(String(headers["authorization"]))?.[1]
  return token !== undefined && given !== undefined && isSecret(given, token)
}

/** Whether a request carries the operator token, as a bearer token or in place of a key. */
export const hasOperatorToken = (headers: Headers, token: string | undefined): boolean => {
  if (token === undefined) return false
  const key = headers[keyHeader]
  return hasBearerToken(headers, token) || (typeof key === "string" && isSecret(key, token))
}

/** Why a text cannot be the operator token, as the rest of a sentence, or null if it can. */
export const operatorTokenProblem = (token: string): string | null =>
  /^[!-~]{16,512}$/.test(token)
    ? null
    : "must have 16 to 512 ASCII characters and no spaces. Generate one with \"openssl rand -hex 32\"."

/**
 * Returns the HTTP status and reason for refusing a WebSocket request, or null to accept it. A request without an
 * `Origin` is not from a browser, so it skips the origin check.
 */
export const refusalOf = (
  request: IncomingMessage,
  allowed: AllowLists,
  ...keys: ReadonlyArray<string>
): readonly [status: number, reason: string] | null => {
  if (!isOwnHost(request, allowed)) return [403, notServed]
  if (!isAllowedOrigin(request.headers.origin, allowed)) {
    return [403, "pages from other origins may not connect"]
  }
  if (urlOf(request).pathname !== sessionPath) return [404, "no WebSocket is served here"]
  return hasKey(request.headers, ...keys) ? null : [401, "the key is wrong: open the address that the node printed"]
}

/** Rejects a WebSocket upgrade with an HTTP error and closes the socket. */
export const refuseUpgrade = (socket: Duplex, status: string, reason: string): void => {
  const body = `${reason}\n`
  socket.end(
    `HTTP/1.1 ${status}\r\nContent-Type: text/plain; charset=utf-8\r\n` +
      `Content-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
    () => socket.destroy()
  )
}

/**
 * When the scope closes, stops listening and closes all connections. Pass `gate` if another server accepts connections
 * on this one's behalf.
 */
export const closedWithScope = (server: Server, gate: Listener = server) =>
  Effect.addFinalizer(() =>
    Effect.async<void>((resume) => {
      gate.close(() => resume(Effect.void))
      server.closeAllConnections()
    })
  )
