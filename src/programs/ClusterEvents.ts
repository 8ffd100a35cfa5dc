/** Describes changes in a cluster, one line each: nodes that join or leave, and changes of host. Pure. */
import type { PeerId } from "../protocol/Ids.ts"
import type { ReignCause } from "../protocol/Reign.ts"
import type { HostChanged } from "../protocol/Session.ts"
import type { Status } from "../protocol/Status.ts"

/** The part of a node's status that is reported. */
export interface Snapshot {
  readonly self: PeerId
  /** The names of the nodes that are present, this one included. */
  readonly nodes: ReadonlyMap<PeerId, string>
  /** The nodes that are linked but have stopped sending heartbeats. */
  readonly silent: ReadonlySet<PeerId>
  readonly host: PeerId | null
}

/** With `serve --storage`, the nodes are the runners and each room has its own host. */
export const snapshotOf = ({ host, name, peerId, peers, sharding }: Status): Snapshot => ({
  self: peerId,
  nodes: new Map(
    (sharding?.runners ?? [{ peerId, name }, ...peers.filter(({ state }) => state !== "down")])
      .map((node) => [node.peerId, sharding === undefined ? node.name : `Runner ${node.name}`])
  ),
  silent: new Set(peers.filter(({ state }) => state === "suspect").map((peer) => peer.peerId)),
  host: sharding === undefined ? host : null
})

const total = ({ nodes: { size } }: Snapshot): string => `(${size} ${size === 1 ? "node" : "nodes"})`

/** `before` is null for the first snapshot. */
export const membership = (before: Snapshot | null, now: Snapshot): ReadonlyArray<string> => [
  ...[...before?.nodes ?? []].flatMap(([id, name]) => now.nodes.has(id) ? [] : `${name} left ${total(now)}.`),
  ...[...now.nodes].flatMap(([id, name]) => {
    if (id === now.self) return []
    if (before?.nodes.has(id) !== true) return `${name} joined ${total(now)}.`
    if (before.silent.has(id) === now.silent.has(id)) return []
    return now.silent.has(id) ? `${name} is not responding.` : `${name} is responding again.`
  })
]

const nameOf = (name: string, isSelf: boolean): string => isSelf ? `${name} (this node)` : name

/** For a host that no failover has announced, such as the first one. */
export const host = ({ host, nodes, self }: Snapshot): string =>
  `${nameOf(nodes.get(host!) ?? "Another node", host === self)} is the host.`

const causes: Readonly<Record<ReignCause, (previous: string) => string>> = {
  start: () => "after a restart",
  crash: (previous) => `after ${previous} crashed`,
  silence: (previous) => `after ${previous} stopped responding`,
  handover: (previous) => `after ${previous} handed over`,
  heal: () => "after the network reconnected"
}

export const failover = ({ cause, from, interregnumMs, nothingLost, room, to }: HostChanged): string =>
  [
    `${nameOf(to.name, to.self)} is ${from?.peerId === to.peerId ? "still" : "now"} the host${
      room === undefined ? "" : ` of room ${room}`
    }`,
    ` ${causes[cause](from?.peerId === to.peerId ? "it" : from?.name ?? "the previous host")}.`,
    interregnumMs === null ? "" : ` Failover time: ${Math.round(interregnumMs)} ms.`,
    // After a split, the other side may have lost play.
    nothingLost ? ` Nothing was lost${cause === "heal" ? " on this node" : ""}.` : ""
  ].join("")
