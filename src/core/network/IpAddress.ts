/** Parses and classifies IP addresses. Every function accepts any text, such as a host name. */
import ipaddr from "ipaddr.js"

const parseIPv4 = (text: string): ipaddr.IPv4 | null => ipaddr.IPv4.isValid(text) ? ipaddr.IPv4.parse(text) : null

/** Ignores a zone such as `%br-lan`. */
const parseIPv6 = (text: string): ipaddr.IPv6 | null => {
  if (!text.includes(":")) return null
  try {
    // The library would read `::127.0.0.1` as `::ffff:127.0.0.1`, which is a different address.
    return ipaddr.IPv6.parse(text.replace(/%.+/, "").replace(/^::(?=\w+\.)/, "0::"))
  } catch {
    return null
  }
}

export const isIPv6 = (text: string): boolean => parseIPv6(text) !== null

export const isLoopback = (text: string): boolean =>
  text.startsWith("127.") ? ipaddr.IPv4.isValid(text) : parseIPv6(text)?.range() === "loopback"

/** Whether this is a private, loopback or link-local IPv4 address, or a unique local IPv6 address. */
export const isPrivate = (text: string): boolean =>
  parseIPv6(text)?.range() === "uniqueLocal" ||
  ["private", "loopback", "linkLocal"].includes(parseIPv4(text)?.range() ?? "")

/** Converts an IPv4-mapped address from a dual-stack socket, such as `::ffff:10.0.0.1`, to plain IPv4. */
export const plain = (text: string): string => {
  // This runs for every datagram, and most addresses need no parsing.
  const address = /ffff:/i.test(text) ? parseIPv6(text) : null
  return address?.isIPv4MappedAddress() ? address.toIPv4Address().toString() : text
}

/** The /64 of an IPv6 address, always with four groups: `2001:db8:0:0::/64`. Null for anything else. */
export const prefixOf = (text: string): string | null => {
  const groups = parseIPv6(text)?.parts.slice(0, 4)
  return groups === undefined ? null : `${groups.map((group) => group.toString(16)).join(":")}::/64`
}

/** The broadcast address of an IPv4 network, such as 192.168.1.255. Any other address is returned unchanged. */
export const broadcastOf = ({ address, netmask }: { readonly address: string; readonly netmask: string }): string => {
  const host = parseIPv4(address)
  const mask = parseIPv4(netmask)
  return host && mask ? host.octets.map((octet, at) => octet | ~mask.octets[at]! & 0xff).join(".") : address
}
