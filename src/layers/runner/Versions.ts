/** What a runner knows about the other versions of its game: which have runners, and which have stored rooms. */
import { Effect } from "effect"
import { locksOf, memberOf } from "../../core/standby/Registry.ts"
import { migratesFrom } from "../../games/Migrate.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { KnownRegistry } from "../cluster/KnownRegistry.ts"
import { membersOf, shardOf, versionOf } from "../cluster/Ring.ts"
import type { RunnerContext } from "./Shards.ts"
import type { Storing } from "./Storing.ts"

const newestFirst = (groups: Iterable<string>): ReadonlyArray<string> =>
  [...new Set(groups)].sort((a, b) => versionOf(b) - versionOf(a))

export type Versions = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*({ game, undoVersion }: RunnerContext, storing: Storing) {
  const known = yield* KnownRegistry
  /** A group gains stored rooms only while it has runners, so they are read again whenever one has joined or left. */
  let stored = { members: "", groups: [] as ReadonlyArray<string> }
  const membersNow = (): string => `${known.now.joined} ${known.now.members.length}`

  return {
    /** The groups whose rooms this runner takes over, newest first. Null if the storage does not answer. */
    sources: Effect.gen(function*() {
      if (game.migrations === undefined && undoVersion === undefined) return []
      const members = membersNow()
      const groups = stored.members === members ? stored.groups : yield* storing.rooms("journal", (all) => all.groups)
      if (groups === null) return null
      stored = { members, groups }
      return newestFirst([...groups, ...known.now.members.map(({ group }) => group)])
        .filter((group) => migratesFrom(game, versionOf(group)) || versionOf(group) === undoVersion)
    }),
    isRunning: (group: string): boolean => membersOf(known.now, group).length > 0,
    /** The newest group above this one that has a runner which is not draining. */
    successor: (): string | undefined =>
      newestFirst(known.now.members.flatMap(({ group, isDraining }) => isDraining ? [] : group))
        .find((group) => versionOf(group) > game.version && versionOf(group) !== undoVersion),
    ownerOf: (group: string, room: RoomId): PeerId | undefined =>
      memberOf(known.now, locksOf(known.now, group)[shardOf(group, room)]?.owner ?? 0)?.peerId
  }
})
