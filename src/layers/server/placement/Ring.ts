/**
 * Mirrors the room placement of @effect/cluster, so that a shard's standby can be the runner that would get the shard
 * next.
 */
import * as RunnerAddress from "@effect/cluster/RunnerAddress"
import { Hash, HashRing } from "effect"
import { locksOf } from "../../../core/cluster/Registry.ts"
import { gameShape } from "../../../core/data/Shape.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { type Member, type Registry, shardCount } from "../../../protocol/Registry.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"

export const groupOfRules = ({ shape, version }: Pick<RulesId, "shape" | "version">): string => `v${version}-${shape}`

export const groupOf = (game: AnyGame): string => groupOfRules({ version: game.version, shape: gameShape(game) })

export const versionOf = (group: string): number => parseInt(group.slice(1))

export const shapeOf = (group: string): number => Number(group.split("-")[1])

export const entityIdOf = (group: string, room: RoomId): string => `${group}/${room}`

/** Zero-based; @effect/cluster numbers shards from 1. */
export const shardOf = (group: string, room: RoomId): number =>
  Math.abs(Hash.string(entityIdOf(group, room)) % shardCount)

/**
 * Runners are reached over links, so the address is only a name. It includes the group, so that a restart with another
 * game version counts as another runner.
 */
export const addressOf = ({ group, peerId }: Pick<Member, "group" | "peerId">) =>
  RunnerAddress.make(`${peerId}/${group}`, 0)

/** The members that are not draining, or all of them if every one is. */
export const eligible = (members: ReadonlyArray<Member>): ReadonlyArray<Member> =>
  members.every(({ isDraining }) => isDraining) ? members : members.filter(({ isDraining }) => !isDraining)

export const membersOf = ({ members }: Registry, group: string): ReadonlyArray<Member> =>
  members.filter((one) => one.group === group)

/**
 * The members among which the shards are divided. If all are draining, one that has given its shards away gets none back,
 * because its operator has been told that it can be stopped.
 */
export const ownersIn = (registry: Registry, group: string): ReadonlyArray<Member> => {
  const members = eligible(membersOf(registry, group))
  const owners = members.filter(({ isDraining, number }) =>
    !isDraining || locksOf(registry, group).some((lock) => lock?.owner === number)
  )
  return owners.length > 0 ? owners : members
}

/** Returns a function that maps each shard to a member's number (empty without members). It caches its last result. */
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
