/** The moderator's decisions: checks that this node may make one, applies it, and has it published. */
import { Effect, Schedule } from "effect"
import { type KnownMembers, named, presentForMs, succeedAfterMs } from "../../core/members/KnownMembers.ts"
import * as Rosters from "../../core/members/Roster.ts"
import { type PeerId, readable } from "../../protocol/Ids.ts"
import type { Member, Roster } from "../../protocol/Members.ts"
import { MembersError, type MembersService } from "../../services/ClusterMembers.ts"

/** How long a removed node may take to hand over and leave. If it is the host, the others then see no failover. */
const leaveWithinMs = 1_000
const lookEveryMs = 10

export interface Publisher {
  /** Fails if this node has been removed or locked out. */
  readonly unlessExcluded: Effect.Effect<unknown, MembersError>
  /** Shows one member a roster that is not in force yet. */
  readonly warn: (peer: PeerId, roster: Roster) => Effect.Effect<unknown>
  /** Enforces, stores and sends the current roster. */
  readonly publish: Effect.Effect<void>
}

const notModerator = (moderator: Member | undefined): MembersError =>
  new MembersError({
    reason: "moderator",
    detail: moderator === undefined
      ? "This node has not found its cluster yet."
      : `Only the moderator can do that, on the node "${moderator.name}". If that node has gone, the oldest member `
        + `takes over after ${succeedAfterMs / 1_000} s.`
  })

const notRemovable = (text: string, found: ReadonlyArray<Member>): MembersError =>
  new MembersError({
    reason: "unknown",
    detail: found.length === 1
      ? "The moderator cannot remove its own node. Stop the node instead."
      : found.length === 0
      ? `No member has the name or id "${readable(text)}". Run "hostless members list" to see them.`
      : `"${readable(text)}" matches several members. Give one of their ids: ${
        found.map(({ peerId }) => peerId).join(", ")
      }.`
  })

const isOlder = ({ name }: Member): MembersError =>
  new MembersError({
    reason: "moderator",
    detail:
      `"${name}" is an older member, and moderates again if it returns. To keep it out, lock the cluster once it has `
      + `been away for ${presentForMs / 60_000} minutes.`
  })

export const decisions = Effect.fnUntraced(function*(
  known: KnownMembers,
  nowMs: () => number,
  { publish, unlessExcluded, warn }: Publisher
): Effect.fn.Return<Omit<MembersService, "excluded">> {
  const oneAtATime = (yield* Effect.makeSemaphore(1)).withPermits(1)
  const by = known.own.key
  const keys = (): ReadonlyArray<string> => known.present(nowMs()).map(({ key }) => key)

  /** `prepare` yields the change. An interrupted caller must not leave a decision half published. */
  const decide = (what: string, prepare: Effect.Effect<() => Roster, MembersError>) =>
    Effect.gen(function*() {
      yield* unlessExcluded
      const moderator = known.moderator(nowMs())
      if (moderator?.key !== by) return yield* notModerator(moderator)
      known.roster = (yield* prepare)()
      yield* publish
      yield* Effect.logInfo(what)
    }).pipe(Effect.uninterruptible, oneAtATime)

  const removal = Effect.fnUntraced(function*(text: string) {
    const found = named(known.present(nowMs()), text)
    const [member] = found
    if (member === undefined || found.length > 1 || member.key === by) return yield* notRemovable(text, found)
    // Otherwise any member could unplug itself until it moderates, and then remove the founder.
    if (!known.isOlderThan(member)) return yield* isOlder(member)
    const record = { key: member.key, name: member.name, atMs: nowMs() }
    // The keys are fixed before the warning, so that the node cannot slip in with a new one while it leaves.
    const roster = Rosters.remove(known.roster, by, record, keys())
    const left = Effect.repeat(Effect.sync(() => known.isOnline(member.key)), {
      schedule: Schedule.spaced(lookEveryMs),
      while: (isThere) => isThere
    })
    yield* Effect.timeoutOption(Effect.interruptible(Effect.zipRight(warn(member.peerId, roster), left)), leaveWithinMs)
    return () => Rosters.merge(known.roster, roster)
  })

  return {
    list: Effect.sync(() => known.list(nowMs())),
    lock: decide("cluster locked", Effect.succeed(() => Rosters.lock(known.roster, by, keys()))),
    unlock: decide("cluster unlocked", Effect.succeed(() => Rosters.unlock(known.roster))),
    remove: (text) => Effect.annotateLogs(decide("member removed", removal(text)), { member: readable(text) })
  }
})
