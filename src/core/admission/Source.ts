/**
 * The origin of a request, for rate limits and quotas: an IPv4 address, or an IPv6 /64, since one user controls a whole
 * /64. `isHere` marks the local machine, which remote clients must never be able to lock out.
 */
export interface Source {
  readonly name: string
  readonly isHere: boolean
}

/** The eight groups of an IPv6 address. The result is unspecified for invalid input. */
const groupsOf = (address: string): ReadonlyArray<number> => {
  const written = address.replace(/%.*$/, "").replace(
    /(\d+)\.(\d+)\.(\d+)\.(\d+)$/,
    (_, ...parts: ReadonlyArray<string>) => {
      const [a, b, c, d] = parts.slice(0, 4).map(Number) as [number, number, number, number]
      return `${((a << 8) | b).toString(16)}:${((c << 8) | d).toString(16)}`
    }
  )
  const [head = [], tail = []] = written.split("::").map((part) =>
    part.split(":").filter((group) => group !== "").map((group) => parseInt(group, 16))
  )
  return [...head, ...Array.from({ length: Math.max(0, 8 - head.length - tail.length) }, () => 0), ...tail]
}

/** Parses an address as sockets and proxies report it: `10.0.0.1`, `::ffff:10.0.0.1` or `fd00::1`. */
export const sourceOf = (address: string): Source => {
  if (!address.includes(":")) return { name: address, isHere: address.startsWith("127.") }
  const groups = groupsOf(address)
  const isZero = (count: number): boolean => groups.slice(0, count).every((group) => group === 0)
  if (isZero(5) && groups[5] === 0xffff) {
    return sourceOf(groups.slice(6).flatMap((group) => [group >> 8, group & 0xff]).join("."))
  }
  if (isZero(7) && groups[7] === 1) return { name: "::1", isHere: true }
  return { name: `${groups.slice(0, 4).map((group) => group.toString(16)).join(":")}::/64`, isHere: false }
}

/** Like `sourceOf`, but never local. Use it behind a proxy, where every request appears to come from this machine. */
export const strangerOf = (address: string): Source => ({ ...sourceOf(address), isHere: false })

/** Widens an IPv6 source to its /48. Providers give one household a /56 or a /48, and so up to 65,536 networks. */
export const siteOf = (source: Source): Source =>
  source.name.endsWith("/64") ? { ...source, name: `${source.name.split(":", 3).join(":")}::/48` } : source
