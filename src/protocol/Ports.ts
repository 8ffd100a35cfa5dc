/**
 * The default ports. A node whose own port is taken moves to a free one. The discovery and client ports must be the
 * same for all nodes and clients that want to find each other.
 */
export const usualPorts = {
  /** Announcements and server searches, over UDP. */
  discovery: 50_000,
  /** Links over TCP. */
  linksTcp: 43_234,
  /** Links over UDP. */
  linksUdp: 50_010,
  /** Thin clients, over UDP. */
  clients: 50_020,
  /** The event relay, over TCP. */
  eventRelay: 32_100
} as const
