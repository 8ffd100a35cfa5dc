/**
 * Who is let in. Pages from elsewhere must not reach this node through a player's own browser: neither by a name that
 * was rebound to a local address (checked by Host), nor by a WebSocket, which browsers let any page open (checked by
 * Origin and key).
 */
import { Effect } from "effect"
import { timingSafeEqual } from "node:crypto"
import type { IncomingHttpHeaders, IncomingMessage, Server } from "node:http"
import type { Server as Listener } from "node:net"
import { isIP } from "node:net"
import type { Duplex } from "node:stream"
import { type Source, sourceOf, strangerOf } from "../../core/admission/Source.ts"
import { isLoopback, plain } from "../sockets/Networks.ts"

/** Where screens open their WebSocket. */
export const sessionPath = "/session"

/** Shows the page's key. */
export const keyHeader = "hostless-key"

/** To who comes by another name. */
export const notServed =
  "This host is not served here. Where a proxy stands before this node, start it with --origin and "
  + "the address that players open, such as https://game.example/"

/** How this page may be asked for, in lower case. */
export interface Doors {
  /** What the Host header may say. */
  readonly hosts: ReadonlySet<string>
  /** Whose pages may open a WebSocket here. */
  readonly origins: ReadonlySet<string>
}

/** The address that players open where a proxy stands before the page, with a `/` at its end; null for what is none. */
export const outsideOf = (text: string): URL | null => {
  const url = URL.canParse(text) ? new URL(text) : null
  if (url === null || !/^https?:$/.test(url.protocol) || url.username !== "" || url.href.length > 200) return null
  return new URL(url.pathname.replace(/\/*$/, "/"), url.origin)
}

/** `places`: each address, as it stands in URLs, with its port. */
export const doorsOf = (places: Iterable<readonly [address: string, port: number]>, outside: URL | null): Doors => {
  const own = Array.from(places, ([address, port]) => [`${address}:${port}`, ...(port === 80 ? [address] : [])]).flat()
  return {
    hosts: new Set([...own, ...(outside === null ? [] : [outside.host])]),
    origins: new Set([...own.map((host) => `http://${host}`), ...(outside === null ? [] : [outside.origin])])
  }
}

export const isOwnHost = (request: IncomingMessage, { hosts }: Doors): boolean =>
  hosts.has((request.headers.host ?? "").toLowerCase())

/** Takes off what the outside address has before every path, if the proxy has left it there. */
export const inside = (url: string, outside: URL | null): string =>
  outside !== null && url.startsWith(outside.pathname) ? url.slice(outside.pathname.length - 1) : url

/**
 * Whether a person at this machine asks: no page from elsewhere through that one's browser, and nobody by way of a proxy.
 * `remote`: the connection's other end.
 */
export const isAtThisMachine = (
  remote: string,
  { forwarded, host, origin, via, "x-forwarded-for": forwardedFor }: IncomingMessage["headers"]
): boolean =>
  isLoopback(plain(remote)) && forwarded === undefined && forwardedFor === undefined && via === undefined
  && (origin === undefined || origin.toLowerCase() === `http://${host}`.toLowerCase())

/** An address as proxies write it, also with a port: `10.0.0.1:4711`, `[fd00::1]:4711`. */
const bare = (written: string): string =>
  /^(?:\[([^\]]*)\]|(\d+\.\d+\.\d+\.\d+))(?::\d+)?$/.exec(written)?.slice(1).join("") ?? written

/** Who asked whom, as `Forwarded` has it (RFC 7239): `for=10.0.0.1;proto=https, for="[fd00::1]:4711"`. */
const forwardedFor = (header: string): ReadonlyArray<string> =>
  Array.from(
    header.matchAll(/(?:^|[;,\s])for=(?:"([^"]*)"|([^",;\s]*))/gi),
    ([, quoted, plain]) => quoted ?? plain ?? ""
  )

/**
 * Who asks, for limits, where proxies are trusted: those at this machine, and these others. Each adds the address that asked it
 * to the end of `X-Forwarded-For` or `Forwarded`, so the last that is no proxy's is the client's; what is before may be the client's
 * invention. So may be one of the headers, which the proxy does not know of: where they differ, the client counts for the proxy.
 */
export const visitorBehind =
  (proxies: ReadonlySet<string>) => (remote: string, headers: IncomingHttpHeaders): Source => {
    const proxy = plain(remote)
    if (!isLoopback(proxy) && !proxies.has(proxy)) return strangerOf(proxy)
    const { forwarded, "x-forwarded-for": list } = headers
    const clients = [
      ...(list === undefined ? [] : [String(list).split(",")]),
      ...(forwarded === undefined ? [] : [forwardedFor(forwarded)])
    ].map((told) =>
      told.map((one) => plain(bare(one.trim()))).findLast((address) => address !== proxy && !proxies.has(address)) ?? ""
    )
    const [client = ""] = clients
    return strangerOf(isIP(client) === 0 || clients.some((other) => other !== client) ? proxy : client)
  }

/** The same where none is: what such headers say is ignored. */
export const visitor = (remote: string): Source => sourceOf(remote)

/** The path and query of a request, whatever it asks for: `//:80` is a path here, and no address. */
export const urlOf = ({ url = "/" }: { readonly url?: string | undefined }): URL =>
  new URL(`http://page${url.startsWith("/") ? url : "/"}`)

type Headers = { readonly [name: string]: string | ReadonlyArray<string> | undefined }

/**
 * The key that comes with a request: in a header of its own, or, since browsers send none with a WebSocket, as one of that one's
 * protocols. Never in an address: those are kept in histories and logs.
 */
const keyIn = ({ [keyHeader]: key, "sec-websocket-protocol": protocols }: Headers): string | null =>
  key !== undefined ? String(key) : /(?:^|[ ,])key\.([^ ,]+)/.exec(String(protocols))?.[1] ?? null

/** Whether two secrets are the same; takes equally long whichever character differs. */
export const isSecret = (given: string, secret: string): boolean => {
  // Of the same number of characters it may still have more bytes.
  const [theirs, ours] = [Buffer.from(given), Buffer.from(secret)]
  return theirs.length === ours.length && timingSafeEqual(theirs, ours)
}

/** Whether a request has one of these keys. */
export const hasKey = (headers: Headers, ...keys: ReadonlyArray<string>): boolean => {
  const given = keyIn(headers)
  return given !== null && keys.some((key) => isSecret(given, key))
}

/**
 * Why a WebSocket request is refused, as an HTTP status with its reason, or null if it is let in. A request without an
 * Origin comes from no browser, and is judged by its key alone.
 */
export const refusalOf = (
  request: IncomingMessage,
  doors: Doors,
  ...keys: ReadonlyArray<string>
): readonly [status: number, reason: string] | null => {
  if (!isOwnHost(request, doors)) return [403, notServed]
  const origin = request.headers.origin?.toLowerCase()
  if (origin !== undefined && !doors.origins.has(origin)) {
    return [403, "pages from elsewhere may not play here"]
  }
  if (urlOf(request).pathname !== sessionPath) return [404, "no WebSocket is served here"]
  return hasKey(request.headers, ...keys) ? null : [401, "the key is wrong: open the address that the node printed"]
}

/** Says no on a socket that asked for a WebSocket, and closes it. */
export const refuseUpgrade = (socket: Duplex, status: string, reason: string): void => {
  const body = `${reason}\n`
  socket.end(
    `HTTP/1.1 ${status}\r\nContent-Type: text/plain; charset=utf-8\r\n` +
      `Content-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
    () => socket.destroy()
  )
}

/** Lets nobody in any more when the scope closes, and waits until everybody is out. `gate`: what listens for the server, if it does not. */
export const closedWithScope = (server: Server, gate: Listener = server) =>
  Effect.addFinalizer(() =>
    Effect.async<void>((resume) => {
      gate.close(() => resume(Effect.void))
      server.closeAllConnections()
    })
  )
