/**
 * Applies commands to the registry, which is the configuration master of Vertical Paxos (Lamport, Malkhi and Zhou,
 * 2009). A lock passes only to its standby, which holds everything that clients have seen. Without a standby it is
 * released.
 */
import type { Epoch } from "../../protocol/Ids.ts"
import {
  backupCountsMax,
  type Command,
  type Lock,
  type Member,
  type Registry,
  shardCount
} from "../../protocol/Registry.ts"
import { membersMax, type ReignCause } from "../../protocol/Reign.ts"
import { formats } from "../../protocol/StoredFormat.ts"
import type { SignIn } from "../../protocol/Stores.ts"

type Locks = ReadonlyArray<Lock | null>
type CommandOf<T> = Extract<Command, { readonly _tag: T }>

export const empty: Registry = { foundedMs: 0, version: 0, joined: 0, members: [], locks: {} }

const free: Locks = new Array<null>(shardCount).fill(null)

export const locksOf = ({ locks }: Registry, group: string): Locks => locks[group] ?? free

export const memberOf = ({ members }: Registry, number: number): Member | undefined =>
  members.find((one) => one.number === number)

/** Whether every shard that the member owns has a standby. */
export const isCovered = (registry: Registry, { group, number }: Member): boolean =>
  locksOf(registry, group).every((lock) => lock?.owner !== number || lock.standby !== 0)

/**
 * Whether all runners of a version are draining or gone while others remain. Its rooms then finish and no new ones
 * open.
 */
export const isRetiring = ({ members }: Registry, group: string): boolean => {
  const staying = members.filter(({ isDraining }) => !isDraining)
  return staying.length > 0 && staying.every((one) => one.group !== group)
}

/** Differs between two registries if shards have moved, or may have to. */
export const placementOf = ({ locks, members }: Registry): string =>
  JSON.stringify([
    members.map(({ isDraining, number }) => [number, isDraining]),
    Object.keys(locks).sort().map((group) => locks[group]!.map((lock) => lock?.turn))
  ])

const withLocks = (
  registry: Registry,
  group: string,
  change: (lock: Lock | null, shard: number, next: Epoch) => Lock | null
): Registry => {
  const before = locksOf(registry, group)
  const after = before.map((lock, shard) => change(lock, shard, registry.version + 1 as Epoch))
  return after.every((lock, shard) => lock === before[shard])
    ? registry
    : { ...registry, locks: { ...registry.locks, [group]: after } }
}

const withMember = (registry: Registry, member: Member, next: Member): Registry => ({
  ...registry,
  members: registry.members.map((one) => one === member ? next : one)
})

const used = ({ isUnused: _, ...member }: Member): Member => member

const withAllowance = (member: Member, { isUsed, waives }: CommandOf<"say">): Member =>
  isUsed ? used(member) : waives === member.challenged ? { ...member, isUnused: true } : member

const without = (registry: Registry, { group, number }: Member, cause: ReignCause): Registry => {
  const { locks } = withLocks(registry, group, (lock, _, next) => {
    if (lock?.standby === number) return { ...lock, turn: next, standby: 0 }
    if (lock?.owner !== number) return lock
    return lock.standby === 0 ? null : { epoch: next, turn: next, owner: lock.standby, standby: 0, cause }
  })
  return {
    ...registry,
    members: registry.members.filter((one) => one.number !== number),
    locks: Object.fromEntries(Object.entries(locks).filter(([, held]) => held.some(Boolean)))
  }
}

const versionOf = ({ group }: Pick<Member, "group">): number => parseInt(group.slice(1))

/** Notes when a rolled-back version returns, because the time for which its rooms were closed must not count against them. */
const withVersion = (registry: Registry, version: number, atMs: number): Registry => {
  const { rolledBackTo: above, ...rest } = registry
  const { highest = 1, members } = registry
  if (version < highest) return { ...rest, rolledBackTo: version }
  const hasReturned = above !== undefined && members.every((one) => versionOf(one) <= above)
  return { ...rest, ...(version > 1 && { highest: version }), ...(hasReturned && { returned: { atMs, above } }) }
}

const signInsWith = (
  { signIns = [] }: Registry,
  added: ReadonlyArray<SignIn>,
  dropped: ReadonlyArray<SignIn>
): ReadonlyArray<SignIn> => [...new Set([...signIns.filter((one) => !dropped.includes(one)), ...added])].sort()

/** Admits a runner. A member with the same peer id is removed, because stored logs may lack its expulsion. */
const join = (registry: Registry, { applicant, atMs, isUnused, joined, signIns }: CommandOf<"join">): Registry => {
  const before = registry.members.find(({ peerId }) => peerId === applicant.peerId)
  const rest = before === undefined ? registry : without(registry, before, "crash")
  if (joined !== registry.joined || rest.members.length >= membersMax) return registry
  const member = {
    ...applicant,
    number: joined + 1,
    isDraining: false,
    isKnown: before?.isKnown ?? false,
    ...(isUnused && { isUnused }),
    challenged: 0
  }
  return {
    ...withVersion(rest, versionOf(applicant), atMs),
    // A runner joins only members that it has links to, so no release that reads less has a lease now.
    format: formats.registry,
    foundedMs: rest.foundedMs || atMs,
    id: rest.id ?? applicant.process,
    ...(signIns && { signIns: signInsWith(rest, signIns.has, signIns.drops) }),
    joined: member.number,
    members: [...rest.members, member]
  }
}

const change = (registry: Registry, by: Member, { changes }: CommandOf<"change">): Registry =>
  withLocks(registry, by.group, (lock, shard, next) => {
    const wanted = changes.find((one) => one.shard === shard)
    if (wanted === undefined || lock?.owner !== by.number || lock.turn !== wanted.turn) return lock
    const other = memberOf(registry, wanted.standby ?? lock.standby)
    if (other?.group !== by.group || other === by) return lock
    return wanted.standby === null
      ? { epoch: next, turn: next, owner: other.number, standby: by.number, cause: "handover" }
      : { ...lock, turn: next, standby: other.number }
  })

/** A dump's members are gone, or use the original storage. One that does run clears `isUnused` again. */
const restored = (registry: Registry, { joined }: CommandOf<"restored">): Registry =>
  joined !== registry.joined || registry.members.every(({ isUnused }) => isUnused)
    ? registry
    : { ...registry, members: registry.members.map((member) => ({ ...member, isUnused: true })) }

const backedUp = (registry: Registry, { count, process }: CommandOf<"backed-up">): Registry => {
  const { backups = [] } = registry
  if (backups.some((one) => one.process === process && one.count >= count)) return registry
  const others = backups.filter((one) => one.process !== process)
  return { ...registry, backups: [...others, { process, count }].slice(-backupCountsMax) }
}

const renewed = (registry: Registry, { backup, id, signIns }: CommandOf<"renew">): Registry =>
  registry.id === id
    ? registry
    : { ...registry, id, signIns: signInsWith(registry, signIns, []), restore: { backup, isDone: false } }

const filled = (registry: Registry, { backup }: CommandOf<"filled">): Registry =>
  registry.restore?.backup === backup && !registry.restore.isDone
    ? { ...registry, restore: { backup, isDone: true } }
    : registry

const said = { known: { isKnown: true }, alive: { challenged: 0 }, draining: { isDraining: true } }

const changed = (registry: Registry, command: Command): Registry => {
  if (command._tag === "join") return join(registry, command)
  if (command._tag === "restored") return restored(registry, command)
  if (command._tag === "backed-up") return backedUp(registry, command)
  if (command._tag === "renew") return renewed(registry, command)
  if (command._tag === "filled") return filled(registry, command)
  const member = memberOf(registry, "whom" in command ? command.whom : command.by)
  if (member === undefined) return registry
  switch (command._tag) {
    case "say":
      return command.what === "leaving"
        ? without(registry, member, "handover")
        : withMember(registry, member, { ...withAllowance(member, command), ...said[command.what] })
    // A suspicion can be wrong, so this is allowed only if nothing would be lost.
    case "remove":
      return memberOf(registry, command.by) && isCovered(registry, member)
        ? without(registry, member, command.cause)
        : registry
    case "challenge": {
      const challenged = registry.version + 1
      return member.challenged === 0
        ? withMember(registry, member, { ...member, challenged, ...(command.isSuccessor && { awaited: challenged }) })
        : registry
    }
    case "expel":
      return member.challenged === command.challenged && (!command.ifUnused || member.isUnused)
        ? without(registry, member, "silence")
        : registry
    case "acquire":
      return withLocks(
        registry,
        member.group,
        (lock, shard, next) =>
          lock === null && command.shards.includes(shard)
            ? { epoch: next, turn: next, owner: member.number, standby: 0, cause: "start" }
            : lock
      )
    case "change":
      return change(registry, member, command)
  }
}

/** Applies a command and increases the version. Returns the same object if the command has no effect. */
export const apply = (registry: Registry, command: Command): Registry => {
  const next = changed(registry, command)
  return next === registry ? registry : { ...next, version: registry.version + 1 }
}

/** Whether every lock is held by members of its group. `apply` preserves this invariant. */
export const isSound = (registry: Registry): boolean =>
  Object.entries(registry.locks).every(([group, locks]) => {
    const numbers = new Set(registry.members.filter((one) => one.group === group).map(({ number }) => number))
    return locks.every((lock) =>
      lock === null ||
      (numbers.has(lock.owner) && lock.standby !== lock.owner && (lock.standby === 0 || numbers.has(lock.standby)))
    )
  })

/** Whether the shard has a standby, and neither it nor the owner is about to leave. */
export const keepsTwoCopies = (registry: Registry, { owner, standby }: Lock): boolean =>
  memberOf(registry, owner)?.isDraining === false && memberOf(registry, standby)?.isDraining === false
