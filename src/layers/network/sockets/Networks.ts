/** This machine's current networks and addresses. Both can change while a node is running. */
import { Effect, Either, type Scope } from "effect"
import { broadcastOf, isIPv6, isLoopback } from "../../../core/network/IpAddress.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { interfaceCache, type Interfaces } from "./Interfaces.ts"

export { broadcastOf, isLoopback, plain } from "../../../core/network/IpAddress.ts"

/** How often a watcher checks the cached interfaces, in milliseconds. */
const checkEveryMs = 100

/** The wildcard listen address: all of this machine's addresses, present and future. */
export const everywhere = "0.0.0.0"

/** A tab's node also runs this, and `URL.canParse` is missing before Safari 17. */
export const isUrl = (text: string): boolean => Either.isRight(Either.try(() => new URL(text)))

/** All of this machine's addresses except IPv6 link-local ones, which need an interface name. */
export const ownAddresses = (): ReadonlyArray<string> => allOf(interfaceCache.current()).map((info) => info.address)

/**
 * Returns a test for whether an address currently belongs to this machine. Link-local addresses (`fe80::`) always pass.
 */
export const own = (): (address: string) => boolean => {
  const all = ownAddresses()
  return (address) => isLoopback(address) || address.startsWith("fe80:") || all.includes(address)
}

/** Formats an address for a URL or `--peer`: IPv6 goes in brackets. */
export const inUrl = (address: string): string => isIPv6(address) ? `[${address}]` : address

export const withPort = (address: string, port: number): string => `${inUrl(address)}:${port}`

/** The local and remote IP addresses of a connection. */
export interface Ends {
  readonly here: string
  readonly there: string
}

/** A network that this machine is on. */
export interface Network {
  /** This machine's address on the network. */
  readonly address: string
  readonly netmask: string
}

const loopback = (address: string): Network => ({ address, netmask: "255.0.0.0" })

const allOf = (interfaces: Interfaces) =>
  Object.values(interfaces).flatMap((infos) => infos ?? []).filter(({ address }) => !address.startsWith("fe80:"))

/**
 * The networks on which a listener at `address` is reachable: that address's network, or all of them for the wildcard.
 * Loopback is included only if it was asked for or there is no other network. IPv4 only, because IPv6 has no broadcast.
 */
export const networksOf = (
  address: string,
  interfaces: Interfaces = interfaceCache.current()
): ReadonlyArray<Network> => {
  if (isIPv6(address)) return []
  if (isLoopback(address)) return [loopback(address)]
  const outside = allOf(interfaces).filter(({ family, internal }) => family === "IPv4" && !internal)
  if (address !== everywhere) return outside.filter((info) => info.address === address)
  return outside.length === 0 ? [loopback("127.0.0.1")] : outside
}

/**
 * The addresses at which others can reach a listener at `address`. For the wildcard these are all external IPv4
 * addresses, falling back to IPv6 and then to loopback.
 */
export const addressesOf = (
  address: string,
  interfaces?: Interfaces
): readonly [string, ...ReadonlyArray<string>] => {
  if (address !== everywhere) return [address]
  const outside = allOf(interfaces ?? interfaceCache.current()).filter(({ internal }) => !internal)
  const four = outside.filter(({ family }) => family === "IPv4")
  const [first, ...rest] = (four.length > 0 ? four : outside).map((info) => info.address)
  return [first ?? "127.0.0.1", ...rest]
}

/** The best local address to give to `other`: the one on the same network, or else the first. */
export const addressTowards = (
  listening: string,
  other: string,
  networks: ReadonlyArray<Network> = listening === everywhere ? networksOf(listening) : []
): string =>
  (networks.find(({ address, netmask }) =>
    broadcastOf({ address, netmask }) === broadcastOf({ address: other, netmask })
  ) ?? networks[0])?.address ?? listening

const watchers = new Set<() => void>()

/** Looks for a change of address now, unless the interfaces have only just been listed. */
export const recheck = (): void => {
  if (watchers.size > 0) interfaceCache.current(checkEveryMs)
  for (const compare of watchers) compare()
}

/** Calls `changed` with the networks of `address` whenever this machine's addresses change, until the scope closes. */
export const watch = (
  address: string,
  changed: (networks: ReadonlyArray<Network>) => void
): Effect.Effect<void, never, Scope.Scope> => {
  let before = ownAddresses().join()
  const compare = (): void => {
    const now = ownAddresses().join()
    if (now === before) return
    before = now
    changed(networksOf(address))
  }
  const registered = Effect.acquireRelease(
    Effect.sync(() => watchers.add(compare)),
    () => Effect.sync(() => watchers.delete(compare))
  )
  const look = Effect.suspend(() => {
    compare()
    const error = interfaceCache.takeError()
    return error === null
      ? Effect.void
      : Effect.annotateLogs(Effect.logWarning("cannot list the network interfaces; using the last list"), { error })
  })
  return isLoopback(address)
    ? Effect.void
    : Effect.zipRight(registered, supervised("network watcher", paced(checkEveryMs, idleMs, look)))
}
