/** Network faults as plain data: which nodes cannot hear which, and the loss rate. `LanNetwork` applies them. */

/** Pairs of node indexes. */
type Pairs = ReadonlyArray<readonly [listener: number, speaker: number]>

export interface Faults {
  /** The listener receives nothing from the speaker. */
  readonly deaf: Pairs
  /** A firewall drops the speaker's UDP datagrams, but lets TCP through. */
  readonly blocked: Pairs
  /** The speaker's packets are dropped if they exceed 576 bytes, including headers. */
  readonly narrow: Pairs
  /** The fraction of incoming packets that each node loses, from 0 to 1. */
  readonly lossShare: number
}

export const none: Faults = { deaf: [], blocked: [], narrow: [], lossShare: 0 }

export const loss = (share: number): Faults => ({ ...none, lossShare: share })

const pairs = (listeners: ReadonlyArray<number>, speakers: ReadonlyArray<number>): Pairs =>
  listeners.flatMap((listener) => speakers.map((speaker) => [listener, speaker] as const))

/** No listener hears any speaker. The other direction works. */
export const oneWay = (listeners: ReadonlyArray<number>, speakers: ReadonlyArray<number>): Faults => ({
  ...none,
  deaf: pairs(listeners, speakers)
})

/** Blocks datagrams in one direction between every pair of nodes. */
export const blocked = (places: ReadonlyArray<number>): Faults => ({
  ...none,
  blocked: pairs(places, places).filter(([listener, speaker]) => listener < speaker)
})

/** Like `oneWay`, but only for large packets. */
export const narrow = (listeners: ReadonlyArray<number>, speakers: ReadonlyArray<number>): Faults => ({
  ...none,
  narrow: pairs(listeners, speakers)
})

export const split = (ones: ReadonlyArray<number>, others: ReadonlyArray<number>): Faults => ({
  ...none,
  deaf: [...pairs(ones, others), ...pairs(others, ones)]
})

const lost = (interfaces: string, share: number): ReadonlyArray<string> =>
  share > 0 ? [`-A INPUT ${interfaces} -m statistic --mode random --probability ${share} -j DROP`] : []

/** Input for `iptables-restore` that drops a fraction of loopback packets. */
export const loopbackTable = (share: number): string =>
  ["*filter", ":INPUT ACCEPT", ...lost("-i lo", share), "COMMIT", ""].join("\n")

/** Input for `iptables-restore` that applies the faults to one node. Its loopback is not affected. */
export const table = (faults: Faults, place: number, addressOf: (place: number) => string): string => {
  const dropped = (pairs: Pairs, which: string): ReadonlyArray<string> =>
    pairs.filter(([listener]) => listener === place)
      .map(([, speaker]) => `-A INPUT -s ${addressOf(speaker)} ${which}-j DROP`)
  return [
    "*filter",
    ":INPUT ACCEPT",
    ...dropped(faults.deaf, ""),
    ...dropped(faults.blocked, "-p udp "),
    ...dropped(faults.narrow, "-m length --length 577:65535 "),
    ...lost("! -i lo", faults.lossShare),
    "COMMIT",
    ""
  ].join("\n")
}
