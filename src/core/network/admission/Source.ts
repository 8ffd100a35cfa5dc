import { isLoopback, plain, prefixOf } from "../IpAddress.ts"

/**
 * The origin of a request, for rate limits and quotas: an IPv4 address, or an IPv6 /64, since one user controls a whole
 * /64. `isHere` marks the local machine, which remote clients must never be able to lock out.
 */
export interface Source {
  readonly name: string
  readonly isHere: boolean
}

/** Parses an address as sockets and proxies report it: `10.0.0.1`, `::ffff:10.0.0.1` or `fd00::1`. */
export const sourceOf = (reported: string): Source => {
  const address = plain(reported)
  const prefix = prefixOf(address)
  const isHere = isLoopback(address)
  return { name: prefix === null ? address : isHere ? "::1" : prefix, isHere }
}

/** Like `sourceOf`, but never local. Use it behind a proxy, where every request appears to come from this machine. */
export const strangerOf = (address: string): Source => ({ ...sourceOf(address), isHere: false })

/** Widens an IPv6 source to its /48. Providers give one household a /56 or a /48, and so up to 65,536 networks. */
export const siteOf = (source: Source): Source =>
  source.name.endsWith("/64") ? { ...source, name: `${source.name.split(":", 3).join(":")}::/48` } : source
