/** Finds a client's address behind trusted proxies. */
import ipaddr from "ipaddr.js"
import type { IncomingHttpHeaders } from "node:http"
import { isIP } from "node:net"
import { type Source, strangerOf } from "../../core/network/admission/Source.ts"
import { isLoopback, plain } from "../network/sockets/Networks.ts"

export const hopsMax = 16

export interface Options {
  /** The addresses or CIDR ranges of trusted proxies. If it is given, proxies on this machine are trusted too. */
  readonly proxies?: ReadonlyArray<string> | undefined
  /** How many proxies every request passes through. Unless `proxies` lists some, they may have any address. */
  readonly proxyHops?: number | undefined
  /** The header in which the proxy names the client, such as `X-Real-IP`. It takes precedence over `proxyHops`. */
  readonly proxyHeader?: string | undefined
}

export const isConfigured = ({ proxies, proxyHeader, proxyHops }: Options): boolean =>
  (proxies ?? proxyHops ?? proxyHeader) !== undefined

/** Whether this can name a header with one address. The standard headers hold lists, which `proxyHops` reads. */
export const isHeaderName = (text: string): boolean =>
  /^[a-z][\w-]{0,63}$/i.test(text) && !/^(?:x-forwarded-for|forwarded)$/i.test(text)

export interface Proxies {
  /** Whether a connection from this address comes from a trusted proxy. */
  readonly has: (remote: string) => boolean
  /** Identifies the client for rate limits and quotas. It never counts as local. */
  readonly visitorOf: (remote: string, headers: IncomingHttpHeaders) => Source
}

/** Maps IPv4 into IPv6, so that any two addresses can be compared. */
const parse = (text: string): ipaddr.IPv6 | null => {
  const address = isIP(text) === 4 ? `::ffff:${text}` : text.replace(/%.+/, "").replace(/^::(?=\d+\.)/, "0::")
  return ipaddr.IPv6.isValid(address) ? ipaddr.IPv6.parse(address) : null
}

/** Parses an address or a CIDR range. A /0 is invalid, because it would take every client for a proxy. */
export const rangeOf = (text: string): { readonly network: ipaddr.IPv6; readonly bits: number } | null => {
  const [, address = "", length] = /^([^/]+)(?:\/([1-9]\d*))?$/.exec(text) ?? []
  const network = parse(address)
  const bits = length === undefined ? 128 : Number(length) + (isIP(address) === 4 ? 96 : 0)
  return network !== null && bits <= 128 ? { network, bits } : null
}

/** Strips the port and brackets from an address in a proxy header, such as `10.0.0.1:4711` or `[fd00::1]:4711`. */
const bare = (written: string): string =>
  /^(?:\[([^\]]*)\]|(\d+\.\d+\.\d+\.\d+))(?::\d+)?$/.exec(written)?.slice(1).join("") ?? written

/**
 * The `for` values of a `Forwarded` header (RFC 7239), such as `for=10.0.0.1;proto=https, for="[fd00::1]:4711"`. A value
 * ends at a comma, so a client's unclosed quote cannot swallow what the proxies append.
 */
const forwardedFor = (header: string): ReadonlyArray<string> =>
  Array.from(
    header.matchAll(/(?:^|[;,\s])for=(?:"([^",]*)"|([^",;\s]*))/gi),
    ([, quoted, unquoted]) => quoted ?? unquoted ?? ""
  )

/** The addresses in each forwarding header that is present. */
const chainsOf = ({ forwarded, "x-forwarded-for": list }: IncomingHttpHeaders): ReadonlyArray<ReadonlyArray<string>> =>
  [
    ...(list === undefined ? [] : [String(list).split(",")]),
    ...(forwarded === undefined ? [] : [forwardedFor(forwarded)])
  ]
    .map((chain) => chain.map((one) => plain(bare(one.trim()))))

/**
 * Returns null if no proxy is trusted.
 *
 * Each proxy appends its own client's address to `X-Forwarded-For` or `Forwarded`. The client's is therefore `proxyHops`
 * from the end, or the last that is not a proxy, and earlier ones may be forged. A client can also forge whichever header
 * the proxy does not set, so if the two disagree, the request counts against the proxy.
 */
export const make = (options: Options): Proxies | null => {
  if (!isConfigured(options)) return null
  const { proxies, proxyHeader, proxyHops } = options
  const ranges = (proxies ?? []).flatMap((text) => rangeOf(text) ?? [])
  const isListed = (text: string): boolean => {
    const address = parse(text)
    return address !== null && ranges.some(({ bits, network }) => address.match(network, bits))
  }
  const trustsAny = (proxyHops ?? proxyHeader) !== undefined && (proxies ?? []).length === 0
  const has = (remote: string): boolean => trustsAny || isLoopback(plain(remote)) || isListed(plain(remote))
  return {
    has,
    visitorOf: (remote, headers) => {
      const proxy = plain(remote)
      if (!has(proxy)) return strangerOf(proxy)
      if (proxyHeader !== undefined) {
        // Node joins repeated headers with commas, and the proxy's own comes last.
        const named = plain(bare(String(headers[proxyHeader.toLowerCase()] ?? "").replace(/.*,/s, "").trim()))
        return strangerOf(isIP(named) === 0 ? proxy : named)
      }
      const clients = chainsOf(headers).flatMap((chain) =>
        proxyHops === undefined
          ? chain.findLast((address) => address !== proxy && !isListed(address)) ?? ""
          : chain[chain.length - proxyHops] ?? []
      )
      const [client = ""] = clients
      return strangerOf(isIP(client) === 0 || clients.some((other) => other !== client) ? proxy : client)
    }
  }
}
