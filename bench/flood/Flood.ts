/** What a flooder sends, and where. */
export interface Flood {
  readonly kind: string
  readonly host: string
  readonly port: number
  /** The source address. */
  readonly from: string
  readonly perSecond: number
  /** The page's key. */
  readonly key: string
}

const udp = ["datagrams of nothing", "datagrams as large as may be"]
const connections = [...udp, "hellos", "forged cookies", "data of no connection"]
const tcp = ["connections that say nothing", "connections that end at once", "bytes of nothing"]

/** The kinds of traffic sent to each port. */
export const kinds = {
  page: [
    ...tcp,
    "requests",
    "requests for the status",
    "WebSockets without the key",
    "pings of a screen",
    "nonsense of a screen"
  ],
  links: [...tcp, "frames that are no handshake"],
  "links over UDP": connections,
  beats: udp,
  players: connections,
  discovery: udp,
  relay: [...tcp, "lines", "WebSockets of a relay"]
} as const satisfies Readonly<Record<string, ReadonlyArray<string>>>

export type Port = keyof typeof kinds
