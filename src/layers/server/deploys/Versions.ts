/** What a runner knows about the other groups of its game: which have runners, and which have stored rooms. */
import { Effect } from "effect"
import { isRetiring, locksOf, memberOf } from "../../../core/cluster/Registry.ts"
import { awaitsMigration } from "../../../core/replication/updates/Namesakes.ts"
import { returnedAtMs } from "../../../core/room/Renewal.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { Registry } from "../../../protocol/Registry.ts"
import { ClusterStorage } from "../../../services/cluster/ClusterStorage.ts"
import { type LinkChange, PeerLinks } from "../../../services/PeerLinks.ts"
import { inline } from "../../network/queues/Subscribers.ts"
import { KnownRegistry } from "../placement/KnownRegistry.ts"
import { membersOf, shardOf, versionOf } from "../placement/Ring.ts"
import type { Storing } from "../rooms/Storing.ts"
import type { RunnerContext } from "../RunnerContext.ts"
import { isLive, isReleased, type Namesake } from "./Namesakes.ts"

type UndoStage = "waiting" | "begun" | "over"

/**
 * Follows this runner's `undoVersion`. An undo begins when the version's last runner has gone. If that version joins
 * again, it is a new deploy, unless a runner that joins after it asks for the undo too.
 */
const followUndo = Effect.fnUntraced(function*({ game, membership, undoVersion = 0 }: RunnerContext) {
  const known = yield* KnownRegistry
  const links = yield* PeerLinks
  const isCovered = (version: number): boolean => version > game.version && version <= undoVersion
  /** The linked peers that ask for this undo. */
  const asking = new Set<PeerId>()
  let stage: UndoStage = undoVersion > 0 ? "waiting" : "over"
  /** The number of the last member that has joined with such a version. */
  let latest = 0

  const follow = ({ members }: Registry): void => {
    const running = members.filter(({ group }) => isCovered(versionOf(group)))
    latest = Math.max(latest, ...running.map(({ number }) => number))
    const isAsked = stage === "waiting" || members.some(({ number, peerId }) => number > latest && asking.has(peerId))
    if (stage === "begun" && running.length > 0) stage = "over"
    if (isAsked && running.length === 0 && membership.me !== undefined) stage = "begun"
  }
  if (undoVersion > 0) {
    known.watch(follow)
    follow(known.now)
    yield* links.watch(inline((change: LinkChange) => {
      if (change._tag === "down") asking.delete(change.peerId)
      else if (change._tag === "up" && change.peer.undoes === undoVersion) asking.add(change.peer.peerId)
      follow(known.now)
    }))
  }

  return {
    undo: (): UndoStage => stage,
    isWithdrawn: (version: number): boolean => stage !== "over" && isCovered(version)
  }
})

/** Positive if rooms move from `b` to `a` while both have runners. Within a version, they go to the later deploy. */
const compare = (registry: Registry, a: string, b: string): number => {
  const joinedAt = (group: string): number => membersOf(registry, group)[0]?.number ?? 0
  return versionOf(a) - versionOf(b) || Number(isRetiring(registry, b)) - Number(isRetiring(registry, a))
    || joinedAt(a) - joinedAt(b)
}

export type Versions = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(context: RunnerContext, storing: Storing) {
  const { game, group: own, rules } = context
  const known = yield* KnownRegistry
  /** A group gains stored rooms only while it has runners, so they are read again whenever one has joined or left. */
  let stored = { members: "", groups: [] as ReadonlyArray<string> }

  const { isWithdrawn, undo } = yield* followUndo(context)

  const isRunning = (group: string): boolean => membersOf(known.now, group).length > 0
  const isNewer = (group: string): boolean => compare(known.now, group, own) > 0

  const allOthers = Effect.gen(function*() {
    const { joined, members: running } = known.now
    const members = `${joined} ${running.length}`
    const groups = stored.members === members ? stored.groups : yield* storing.rooms("journal", (all) => all.groups)
    if (groups === null) return null
    stored = { members, groups }
    return [...new Set([...groups, ...running.map(({ group }) => group)])].filter((group) => group !== own).sort()
  })
  const othersWith = (isWanted: (version: number) => boolean): Effect.Effect<ReadonlyArray<string> | null> =>
    Effect.map(allOthers, (all) => all && all.filter((group) => isWanted(versionOf(group))))
  const others = othersWith((version) => version >= rules.oldest)
  const { rooms: storage } = yield* ClusterStorage

  const ownerOf = (group: string, room: RoomId): PeerId | undefined =>
    memberOf(known.now, locksOf(known.now, group)[shardOf(group, room)]?.owner ?? 0)?.peerId

  return {
    /** The groups that may hold rooms of related rules. Null if the storage does not answer. */
    others,
    /** Those of them whose rooms need no undo to come here. */
    sources: Effect.map(others, (all) => (all ?? []).filter((group) => versionOf(group) <= game.version)),
    /** The earlier groups whose unfinished matches keep their names closed. */
    unmigrated: othersWith((version) => version < rules.oldest && awaitsMigration(game, version)),
    /** When the rooms of this version became available again, after a restore or an older build. */
    availableSinceMs: (version: number): number =>
      Math.max(storage.restoredAtMs(), returnedAtMs(known.now.returned, version)),
    isRunning,
    isNewer,
    /**
     * Whether it falls to this group to wake the rooms of another. The oldest group that can continue them does, because a
     * newer one may be a canary.
     */
    inherits: (from: string): boolean =>
      !isRunning(from) &&
      !known.now.members.some(({ group, isDraining }) =>
        !isDraining && versionOf(group) >= versionOf(from) && versionOf(group) < game.version
      ),
    isWithdrawn,
    undo,
    mayUndo: (version: number): boolean => undo() === "begun" && isWithdrawn(version),
    /** The newest group above this one that has a runner which is not draining. */
    successor: (): string | undefined =>
      known.now.members.flatMap(({ group, isDraining }) => isDraining ? [] : group)
        .sort((a, b) => compare(known.now, b, a))
        .find((group) => isNewer(group) && !isWithdrawn(versionOf(group))),
    ownerOf,
    /** The runner of another group that may be hosting the room. */
    holderOf: (one: Namesake): PeerId | undefined =>
      one.group === own || !isLive(one) || isReleased(one) ? undefined : ownerOf(one.group, one.last.room)
  }
})
