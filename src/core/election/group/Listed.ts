/**
 * Counts the servers that an empty server was given as peers. A server votes in one group at a time, so at most one group
 * can have a majority of them as its voters. Only that group may become a cluster.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import { majority } from "../../raft/Quorum.ts"

/** One address of a peer that the operator gave, and the node that has answered there. */
export interface Entry {
  readonly given: string
  readonly address: string | null
  readonly peerId: PeerId | null
}

export interface Count {
  /** How many more servers a majority needs. */
  readonly lacking: number
  /** The peers that are not among the counted nodes, as the operator gave them. */
  readonly absent: ReadonlyArray<string>
}

/** A majority waits this long for the other servers, one of which may know of a cluster. */
export const graceMs = 3_000

/**
 * Counts this node and the listed ones among `nodes`, which maps ids to addresses. A peer that cannot be dialled, but has
 * linked by another route, is recognised by its address.
 */
export const count = (self: PeerId, entries: ReadonlyArray<Entry>, nodes: ReadonlyMap<PeerId, string>): Count => {
  const servers = new Map<string, string>()
  const isKnown = (id: PeerId): boolean => servers.has(id) || entries.some(({ peerId }) => peerId === id)
  for (const { address, given, peerId } of entries) {
    const id = peerId ?? [...nodes].find(([node, at]) => at === address && node !== self && !isKnown(node))?.[0]
    if (id !== self) servers.set(id ?? `${given} ${address}`, given)
  }
  const absent = [...servers].filter(([id]) => !nodes.has(id as PeerId)).map(([, given]) => given)
  const total = servers.size + 1
  return { lacking: Math.max(0, majority(total) - (total - absent.length)), absent: [...new Set(absent)] }
}

/** Whether a group whose voters have this count, and that has existed for `forMs`, may become a cluster. */
export const mayBegin = ({ absent, lacking }: Count, forMs: number): boolean =>
  lacking === 0 && (absent.length === 0 || forMs >= graceMs)
