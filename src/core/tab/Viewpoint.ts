/** A node describes the game from where it stands. A tab may be served by another's node, so its page must tell them apart. */
import type { Cluster } from "../../protocol/Session.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { Party, Person } from "./Joining.ts"

/** The seats of a tab's own player, without those of the clients that it serves. */
export const seatsOf = (
  { id, seats }: Pick<Person, "id" | "seats">,
  view: Pick<RoomView, "room" | "seats">
): ReadonlyArray<number> =>
  seats?.flatMap(({ room, seat }) => room === view.room && seat in view.seats ? seat : [])
    ?? Object.entries(view.seats).flatMap(([seat, { node }]) => node === id ? Number(seat) : [])

export const ownId = ({ people }: Party): string | undefined => people.find(({ isSelf }) => isSelf)?.id

const corrected = new WeakMap<Cluster, readonly [Party, Cluster]>()

/** Makes `self` and `isOurs` refer to this tab. The same arguments give the same object. */
export const seenFrom = (party: Party | undefined, cluster: Cluster | null): Cluster | null => {
  if (party === undefined || cluster === null) return cluster
  const [before, known] = corrected.get(cluster) ?? []
  if (before === party) return known!
  const id = ownId(party)
  const { host, nodes, rooms } = cluster
  const result: Cluster = nodes.some(({ peerId, self }) => self && peerId === id) ? cluster : {
    ...cluster,
    host: host && { ...host, self: host.peerId === id },
    nodes: nodes.map((node) => ({ ...node, self: node.peerId === id })),
    rooms: rooms.map(({ isOurs: _, ...one }) => party.moderated?.includes(one.room) ? { ...one, isOurs: true } : one)
  }
  corrected.set(cluster, [party, result])
  return result
}
