/** The members of a private cluster that one node has met or heard of, and which of them moderates. */
import { hexToBytes } from "@noble/hashes/utils.js"
import type { PeerId } from "../../protocol/Ids.ts"
import {
  knownMax,
  type Member,
  type MemberList,
  type Report,
  type Roster,
  type StoredMembers
} from "../../protocol/Members.ts"
import * as Rosters from "./MemberRoster.ts"
import { idOfKey, isKeyed } from "./noise/KeyedId.ts"

/** After the moderator has been away for this long, the oldest other member takes over until it returns. */
export const succeedAfterMs = 30_000
/** A lock also admits members that have been away for less than this, so that a restart or a partition evicts nobody. */
export const presentForMs = 10 * 60_000

type Introduced = Omit<Member, "sinceMs">

interface Known extends Member {
  /** When it was last linked or sighted, or null while it is. */
  readonly awayAtMs: number | null
}

const byAge = (a: Member, b: Member): number =>
  (a.sinceMs ?? Number.MAX_VALUE) - (b.sinceMs ?? Number.MAX_VALUE) || (a.key < b.key ? -1 : 1)

const isAround = ({ awayAtMs }: Known, withinMs: number, nowMs: number): boolean =>
  awayAtMs === null || nowMs - awayAtMs < withinMs

export class KnownMembers {
  roster: Roster
  private readonly known = new Map<string, Known>()
  private readonly links = new Set<string>()
  /** The keys that each witness reports as online, by the witness's key. */
  private readonly sightings = new Map<string, ReadonlySet<string>>()
  private readonly keysById = new WeakMap<Roster, ReadonlyMap<PeerId, string>>()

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
    this.links.add(peer.key)
    this.arrived({ ...peer, sinceMs: null })
  }

  unlinked(key: string, nowMs: number): void {
    this.links.delete(key)
    this.sightings.delete(key)
    this.noteDepartures(nowMs)
  }

  /** Replaces the members that are online according to a witness: a linked peer, or this node's own directory. */
  sighted(witness: string, members: ReadonlyArray<Member>, nowMs: number): void {
    const credible = members.filter((member) => member.key !== this.self.key && this.ownsId(member))
    this.sightings.set(witness, new Set(credible.map(({ key }) => key)))
    this.noteDepartures(nowMs)
    for (const member of credible) if (!this.links.has(member.key)) this.arrived(member)
  }

  isOnline(key: string): boolean {
    return this.known.get(key)?.awayAtMs === null
  }

  /** Whether the gate would admit the node with this id, even if this node has never met it. */
  admits(id: PeerId): boolean {
    const { keysById, roster } = this
    if (!keysById.has(roster)) {
      const keys = [...roster.removals.map(({ key }) => key), ...roster.locks.flatMap((lock) => lock.keys ?? [])]
      keysById.set(roster, new Map(keys.map((key) => [idOfKey(hexToBytes(key)), key])))
    }
    const key = isKeyed(id) ? keysById.get(roster)!.get(id) : this.withId(id)?.key
    return Rosters.refusalOf(roster, key ?? "") === null
  }

  /** The time until an absent member next loses its claim to moderate, or its place in the list. */
  steadyForMs(nowMs: number): number {
    const deadlines = [...this.known.values()].flatMap(({ awayAtMs }) =>
      awayAtMs === null ? [] : [awayAtMs + succeedAfterMs, awayAtMs + presentForMs]
    )
    return Math.min(...deadlines.filter((atMs) => atMs > nowMs)) - nowMs
  }

  /** Takes in a peer's report. Returns whether this node's own report has changed in a way that its peers must learn. */
  heard(key: string, { newestMs, roster, sighted = [], sinceMs }: Report, nowMs: number): boolean {
    const isNews = this.own.sinceMs === null || !Rosters.includes(this.roster, roster)
    this.update(key, { sinceMs })
    this.sighted(key, sighted, nowMs)
    // Even with a slow clock, a newcomer is younger than the members that it finds.
    this.update(this.self.key, { sinceMs: this.own.sinceMs ?? Math.max(nowMs, newestMs + 1) })
    this.roster = Rosters.merge(this.roster, roster)
    return isNews
  }

  /** The admitted members that are online or were a moment ago, oldest first. */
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

  private withId(id: PeerId): Member | undefined {
    return [...this.known.values()].find(({ peerId }) => peerId === id)
  }

  /** No handshake has checked a sighted member's id. */
  private ownsId({ key, peerId }: Member): boolean {
    const before = this.known.get(key)
    if (before !== undefined) return before.peerId === peerId
    return isKeyed(peerId) ? idOfKey(hexToBytes(key)) === peerId : this.withId(peerId) === undefined
  }

  private arrived({ key, name, peerId, sinceMs }: Member): void {
    this.known.set(key, { key, peerId, name, sinceMs: sinceMs ?? this.known.get(key)?.sinceMs ?? null, awayAtMs: null })
    if (this.known.size <= knownMax) return
    const [longestAway] = [...this.known.values()].filter((one) =>
      one.key !== this.self.key && !this.links.has(one.key)
    )
      .sort((a, b) => (a.awayAtMs ?? Number.MAX_VALUE) - (b.awayAtMs ?? Number.MAX_VALUE) || byAge(b, a))
    if (longestAway !== undefined) this.known.delete(longestAway.key)
  }

  private noteDepartures(nowMs: number): void {
    const sources = [this.links, ...this.sightings.values()]
    for (const { awayAtMs, key } of this.known.values()) {
      if (awayAtMs !== null || key === this.self.key || sources.some((keys) => keys.has(key))) continue
      this.update(key, { awayAtMs: nowMs })
    }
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
