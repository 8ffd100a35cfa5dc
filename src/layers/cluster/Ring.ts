/** Where the engine puts rooms, computed as it does: so a standby can be where a room will be put next. */
import * as RunnerAddress from "@effect/cluster/RunnerAddress"
import { Hash, HashRing } from "effect"
import { shapeHash } from "../../core/Shape.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { type Member, type Registry, shardCount } from "../../protocol/Registry.ts"

export const groupOf = ({ Input, State, version }: AnyGame): string => `v${version}-${shapeHash([State, Input])}`

export const entityIdOf = (group: string, room: RoomId): string => `${group}/${room}`

/** From 0; the engine counts from 1. */
export const shardOf = (group: string, room: RoomId): number =>
  Math.abs(Hash.string(entityIdOf(group, room)) % shardCount)

/** The engine reaches runners by their links, so an address is a name. With the group in it, another version is another runner. */
export const addressOf = ({ group, peerId }: Pick<Member, "group" | "peerId">) =>
  RunnerAddress.make(`${peerId}/${group}`, 0)

/** Those that are not draining; or all, where that leaves nobody. */
export const eligible = (members: ReadonlyArray<Member>): ReadonlyArray<Member> =>
  members.every(({ isDraining }) => isDraining) ? members : members.filter(({ isDraining }) => !isDraining)

export const membersOf = ({ members }: Registry, group: string): ReadonlyArray<Member> =>
  members.filter((one) => one.group === group)

/** For each shard the number of the runner that gets it, of these; nothing where there are none. Remembers its last answer. */
export const assigner = (): (members: ReadonlyArray<Member>) => ReadonlyArray<number> => {
  let last = { key: "", numbers: [] as ReadonlyArray<number> }
  return (members) => {
    const key = members.map(({ number }) => number).join()
    if (key === last.key) return last.numbers
    const numberAt = new Map(members.map((member) => [addressOf(member), member.number]))
    const ring = HashRing.addMany(HashRing.make<RunnerAddress.RunnerAddress>(), numberAt.keys())
    last = { key, numbers: HashRing.getShards(ring, shardCount)?.map((address) => numberAt.get(address)!) ?? [] }
    return last.numbers
  }
}
