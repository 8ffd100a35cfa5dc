/**
 * The origins of the cluster's own pages. A page whose node has died connects to another, so a node remembers the pages of
 * all nodes that it has met. Such a page still needs this node's key.
 */
import { setBounded } from "../../data/BoundedMap.ts"

export interface SeenCluster {
  readonly nodes: ReadonlyArray<{ readonly address: string; readonly name: string; readonly self: boolean }>
  /** The shared pages, with their nodes' names. */
  readonly pages: ReadonlyArray<{ readonly name: string; readonly page: string }>
}

const originsMax = 1_024

/** A node's owner opens its page under one of these. */
const ownHosts = ["localhost", "127.0.0.1"]

const originsOfPage = (page: string): ReadonlyArray<string> => {
  if (!URL.canParse(page)) return []
  const { origin, port, protocol } = new URL(page)
  return [origin, ...protocol === "http:" ? ownHosts.map((host) => new URL(`http://${host}:${port}`).origin) : []]
}

/** A node that has started without sharing its page has not told its port. */
const originsOfAddress = (address: string): ReadonlyArray<string> => {
  const isOnlyHost = address.startsWith("127.") && !ownHosts.includes(address)
  const host = address.includes(":") ? `[${address}]` : address
  return [host, ...isOnlyHost ? [] : ownHosts].map((one) => `http://${one}:*`)
}

export class ClusterOrigins {
  private readonly known = new Map<string, true>()

  meet({ nodes, pages }: SeenCluster): void {
    const count = (all: ReadonlyArray<{ readonly name: string }>, name: string): number =>
      all.filter((one) => one.name === name).length
    // Nodes on one machine have the same name.
    const unshared = nodes.filter(({ name, self }) => !self && count(pages, name) < count(nodes, name))
    const origins = [
      ...pages.flatMap(({ page }) => originsOfPage(page)),
      ...unshared.flatMap(({ address }) => originsOfAddress(address))
    ]
    for (const origin of origins) setBounded(this.known, origin, true, originsMax)
  }

  /** `origin` is in lower case. */
  has(origin: string): boolean {
    return !origin.endsWith("*") && (this.known.has(origin) || this.known.has(`${origin.replace(/:\d+$/, "")}:*`))
  }
}
