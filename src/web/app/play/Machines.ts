/** Display names for the nodes' machines. */
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Cluster } from "../../../protocol/Session.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { words } from "../words/words.ts"

interface Machine {
  readonly peerId: PeerId
  /** The node's name, which defaults to its host name. */
  readonly name: string
  /** Whether it is the page's own node. */
  readonly self: boolean
}

/**
 * Returns `This machine` for the browser's own machine, `Ada's machine` for a node with exactly one player, and
 * otherwise the node's name. On a phone, the page's node is a different machine and appears as `Ada (your node)`.
 */
export const machineOf = ({ name, peerId, self }: Machine, seats: RoomView["seats"], isHere: boolean): string => {
  if (self && isHere) return words.machines.this
  const there = Object.values(seats).filter(({ node }) => node === peerId)
  const [player] = there
  // Players on phones count as players at the node they connect to.
  const called = there.length === 1 && player !== undefined && !self ? words.machines.of(player.profile.name) : name
  return self ? words.machines.yours(called) : called
}

/**
 * The seat to label as host: the lowest one at the host's node. Null when the host is a dedicated server.
 * Between tabs, `seatsAt` leaves out the light clients that the host serves.
 */
export const seatAtHost = (
  cluster: Pick<Cluster, "host" | "nodes"> | null,
  { seats }: RoomView,
  seatsAt?: (node: PeerId) => ReadonlyArray<number>
): number | null => {
  const host = cluster?.nodes.find(({ peerId }) => peerId === cluster.host?.peerId)
  if (host === undefined || host.clientPort !== null) return null
  const there = Object.entries(seats).flatMap(([seat, { node }]) => node === host.peerId ? [Number(seat)] : [])
    .filter((seat) => seatsAt?.(host.peerId).includes(seat) ?? true)
  return there.length === 0 ? null : Math.min(...there)
}
