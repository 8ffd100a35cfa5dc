/** The members of a private cluster that one node has met, and which of them moderates. */
import {
  knownMax,
  type Member,
  type MemberList,
  type Report,
  type Roster,
  type StoredMembers
} from "../../protocol/Members.ts"
import * as Rosters from "./Roster.ts"

/** After the moderator has been away for this long, the oldest other member takes over until it returns. */
export const succeedAfterMs = 30_000
/** A lock also admits members that have been away for less than this, so that a restart or a partition evicts nobody. */
export const presentForMs = 10 * 60_000

type Introduced = Omit<Member, "sinceMs">

interface Known extends Member {
  /** When its link went down, or null while it is up. */
  readonly awayAtMs: number | null
}

const byAge = (a: Member, b: Member): number =>
  (a.sinceMs ?? Number.MAX_VALUE) - (b.sinceMs ?? Number.MAX_VALUE) || (a.key < b.key ? -1 : 1)

const isAround = ({ awayAtMs }: Known, withinMs: number, nowMs: number): boolean =>
  awayAtMs === null || nowMs - awayAtMs < withinMs

export class KnownMembers {
  roster: Roster
  private readonly known = new Map<string, Known>()

  /** A `guest` becomes a member when it meets one. Any other node may be the founder, and is one from its first start. */
  constructor(private readonly self: Introduced, isGuest: boolean, stored: StoredMembers | null, nowMs: number) {
    this.roster = stored?.roster ?? Rosters.empty
    // This node was away, and cannot know for how long the others have been.
    for (const member of stored?.members ?? []) this.known.set(member.key, { ...member, awayAtMs: nowMs })
    const sinceMs = this.known.get(self.key)?.sinceMs ?? (isGuest ? null : nowMs)
    this.known.set(self.key, { ...self, sinceMs, awayAtMs: null })
  }

  get own(): Member {
    return this.known.get(this.self.key)!
  }

  get report(): Report {
    const newestMs = Math.max(0, ...Array.from(this.known.values(), ({ sinceMs }) => sinceMs ?? 0))
    return { roster: this.roster, sinceMs: this.own.sinceMs, newestMs }
  }

  linked(peer: Introduced): void {
    this.known.set(peer.key, { ...peer, sinceMs: this.known.get(peer.key)?.sinceMs ?? null, awayAtMs: null })
    if (this.known.size <= knownMax) return
    const [longestAway] = [...this.known.values()].filter(({ awayAtMs }) => awayAtMs !== null)
      .sort((a, b) => a.awayAtMs! - b.awayAtMs!)
    if (longestAway !== undefined) this.known.delete(longestAway.key)
  }

  unlinked(key: string, nowMs: number): void {
    this.update(key, { awayAtMs: nowMs })
  }

  /** Takes in a peer's report. Returns whether this node's own report has changed in a way that its peers must learn. */
  heard(key: string, { newestMs, roster, sinceMs }: Report, nowMs: number): boolean {
    const isNews = this.own.sinceMs === null || !Rosters.includes(this.roster, roster)
    this.update(key, { sinceMs })
    // Even with a slow clock, a newcomer is younger than the members that it finds.
    this.update(this.self.key, { sinceMs: this.own.sinceMs ?? Math.max(nowMs, newestMs + 1) })
    this.roster = Rosters.merge(this.roster, roster)
    return isNews
  }

  /** The admitted members that are linked or were a moment ago, oldest first. */
  present(nowMs: number): ReadonlyArray<Known> {
    return [...this.known.values()]
      .filter((one) => isAround(one, presentForMs, nowMs) && Rosters.refusalOf(this.roster, one.key) === null)
      .sort(byAge)
  }

  /** The oldest member that has not gone. There is none for a guest that has not found its cluster. */
  moderator(nowMs: number): Member | undefined {
    return this.present(nowMs).find((one) => one.sinceMs !== null && isAround(one, succeedAfterMs, nowMs))
  }

  /** Whether this node became a member before that one. */
  isOlderThan(member: Member): boolean {
    return byAge(this.own, member) < 0
  }

  list(nowMs: number): MemberList {
    const moderator = this.moderator(nowMs)
    return {
      isLocked: Rosters.isLocked(this.roster),
      members: this.present(nowMs).map(({ awayAtMs, ...member }) => ({
        ...member,
        isSelf: member.key === this.self.key,
        isOnline: awayAtMs === null,
        isModerator: member.key === moderator?.key
      })),
      removed: this.roster.removals
    }
  }

  stored(nowMs: number): StoredMembers {
    return { roster: this.roster, members: this.present(nowMs).map(({ awayAtMs: _, ...member }) => member) }
  }

  private update(key: string, change: Partial<Known>): void {
    const member = this.known.get(key)
    if (member !== undefined) this.known.set(key, { ...member, ...change })
  }
}

/** The members that a person means by a name, or by the start of an id. */
export const named = <A extends Member>(members: ReadonlyArray<A>, text: string): ReadonlyArray<A> => {
  const byName = members.filter(({ name }) => name === text)
  const prefix = text.toLowerCase()
  return byName.length > 0 || prefix.length < 4 ? byName : members.filter(({ peerId }) => peerId.startsWith(prefix))
}
