/**
 * Determines a peer's address from what was observed. A peer's own claims are trusted only for its ports and keys.
 * Otherwise it could name any address, and this node would send its players (with their seats), heartbeats and thin
 * clients there.
 */
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { Peer } from "../../../services/PeerLinks.ts"
import * as Networks from "../sockets/Networks.ts"
import type { Link } from "./Link.ts"

/** The URL fragment that holds a page's access key: 128 bits in hex. */
const keyed = /^#key=[0-9a-f]{32}$/

/**
 * Whether a URL's host name is an IP address, such as `[fd00::1]`. URL parsing has already turned forms like
 * `2130706433` into 127.0.0.1.
 */
const isAddress = (host: string): boolean => /^(?:\[.*\]|\d+(?:\.\d+){3})$/.test(host)

/**
 * Rewrites the page URL that a peer advertises to use its observed address, `seen`, because a peer cannot know which of
 * its addresses others reach. Returns null if the URL is not a valid node page.
 *
 * A DNS name can point anywhere and can change. It is trusted only if the origin is that of this node's own page, which
 * means that both nodes are behind the same proxy.
 */
export const pageAt = (named: string, seen: string, own: string | null): string | null => {
  const url = Networks.isUrl(named) ? new URL(named) : null
  if (url === null || !/^https?:$/.test(url.protocol) || url.username !== "" || url.password !== "") return null
  if (url.search !== "" || !keyed.test(url.hash)) return null
  if (!isAddress(url.hostname)) return own !== null && new URL(own).origin === url.origin ? url.href : null
  const port = url.port === "" ? "" : `:${url.port}`
  const there = `${url.protocol}//${Networks.inUrl(seen)}${port}${url.pathname}${url.hash}`
  return Networks.isUrl(there) ? there : null
}

type Reached = Pick<Peer, "address" | "beatPort" | "clientPort" | "page">

/** How to reach a peer. `seen` is its observed address, or null if unknown. `own` is this node's page URL. */
export const reached = (
  { beatPort, clientPort, page }: Introduction,
  seen: string | null,
  own: string | null
): Reached =>
  seen === null
    // Keep `clientPort` even without an address: it shows that the node serves thin clients.
    ? { address: "", beatPort: null, clientPort, page: null }
    : { address: seen, beatPort, clientPort, page: page === null ? null : pageAt(page, seen, own) }

/** The peer at the other end of a link. */
export const peerOf = (other: Introduction, { via, wire }: Link, own: string | null): Peer => {
  const { engineRun, incarnation, name, peerId, preempts, rules, undoes } = other
  const seen = wire.ends?.there ?? wire.seen ?? null
  return {
    peerId,
    incarnation,
    name,
    ...reached(other, seen, own),
    preempts,
    via,
    ...(rules && { rules }),
    ...(undoes !== undefined && { undoes }),
    ...(engineRun !== undefined && { engineRun })
  }
}
