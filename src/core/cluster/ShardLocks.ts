/** The locks of a group's shards, in the registry that a runner has last acted on. */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Lock, Registry } from "../../protocol/Registry.ts"
import { empty, locksOf, memberOf } from "./Registry.ts"

export class ShardLocks {
  registry: Registry = empty
  /** This runner's number in the registry, or 0 while it is not a member. */
  self = 0
  all: ReadonlyArray<Lock | null> = []

  constructor(private readonly group: string) {}

  learn(registry: Registry, self: number): void {
    this.registry = registry
    this.self = self
    this.all = locksOf(registry, this.group)
  }

  peerOf(number: number): PeerId {
    return memberOf(this.registry, number)!.peerId
  }
}
