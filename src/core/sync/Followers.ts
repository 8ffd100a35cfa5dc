/**
 * A host's view of its followers during one reign: how much of each room's log each holds, and therefore what clients
 * may see. Synchronous; times are monotonic milliseconds.
 */
import type { Cut } from "../../protocol/Event.ts"
import type { PeerId, RoomId, Seq } from "../../protocol/Ids.ts"
import { majority } from "../raft/Quorum.ts"
import * as Held from "../replication/Held.ts"
import type { RoomStore } from "../replication/RoomStore.ts"
import { RecordFeed } from "../replication/updates/RecordFeed.ts"
import type { Quorum } from "./Sync.ts"
import type { Context } from "./Sync.ts"

/** How many events a follower may lag and still be named successor. */
const inStepEvents = 60

/** The host stops waiting for a live peer that has not answered within this time. */
const expectedMs = 1_000

/** With at least this many followers, the two halves take turns to acknowledge ticks. */
const inTurnsFrom = 4

/**
 * The recipients of the next events: as MessagePack (`plain`), or bit-packed with or without a request to acknowledge.
 */
export type Audience = Readonly<Record<"plain" | "asked" | "unasked", Array<PeerId>>>

/**
 * - `declined`: the follower has stored the room's head instead, and would keep the room closed (see `BlockedRooms`).
 * - `unprotected`: as a host it might replace the room, so it is neither a holder nor a successor.
 */
type Lack = "declined" | "unprotected"

export class Followers {
  private readonly held = new Map<PeerId, Map<RoomId, Seq>>()
  /** Each room's first event in this reign. A follower that holds it holds everything shown earlier. */
  private readonly beganWith = new Map<RoomId, Seq>()
  /** Each room's last event in this reign that is more than a tick. */
  private readonly movedAt = new Map<RoomId, Seq>()
  /** How much of each room the followers have been told to show. Kept only between tabs. */
  readonly told = new Map<RoomId, Seq>()
  /** Live peers that may soon follow, and until when each is awaited. */
  private readonly expected = new Map<PeerId, number>()
  private readonly readers = new Set<PeerId>()
  /** The ends that each follower is about to acknowledge for rooms that the host no longer has. */
  private readonly closing = new Map<PeerId, Array<Cut>>()
  /** For each room, the followers that cannot hold it. */
  private readonly lacking = new Map<RoomId, Map<PeerId, Lack>>()
  /** The followers that have other rules, and get state records instead of events. */
  readonly feeds = new Map<PeerId, RecordFeed>()
  private turn = 0
  /** Until when a host without followers shows nothing, because it may have lost its own network. */
  cutOffUntilMs = -Infinity
  /** Between tabs, the follower that must hold whatever is shown. A host that is `barred` shows nothing (see `core/tab/pair`). */
  partner: PeerId | "barred" | null = null

  /** `isStoring`: whether the host itself counts towards a majority. */
  constructor(private readonly quorum: Quorum | null, private readonly isStoring: () => boolean = () => true) {}

  get peers(): Iterable<PeerId> {
    return this.held.keys()
  }

  /** The followers that receive every event. */
  get appliers(): Iterable<PeerId> {
    return this.feeds.size === 0 ? this.peers : [...this.peers].filter((peer) => !this.feeds.has(peer))
  }

  /** Whether clients see nothing until a follower with other rules holds it. */
  get needsFeeds(): boolean {
    const { quorum } = this
    const appliers = [...this.appliers]
    if (quorum === null) return appliers.length === 0
    const votes = quorum.members.filter((id) => id === quorum.self ? this.isStoring() : appliers.includes(id))
    return votes.length < majority(quorum.members.length)
  }

  heldBy(peer: PeerId, room: RoomId): number {
    return this.held.get(peer)?.get(room) ?? 0
  }

  /** The followers that can hold the room, but have not acknowledged it up to `seq`. */
  behind(room: RoomId, seq: Seq): ReadonlyArray<PeerId> {
    return [...this.peers].filter((peer) => this.heldBy(peer, room) < seq && !this.lacking.get(room)?.has(peer))
  }

  get size(): number {
    return this.held.size
  }

  /** Records whether the peer can read packed events. */
  reads(peer: PeerId, doesRead: boolean): void {
    if (doesRead) this.readers.add(peer)
    else this.readers.delete(peer)
  }

  /**
   * The recipients of the next events, apart from the partner. Without a quorum clients need only one holder, so of followers B, C, D and E, B
   * and D acknowledge one tick and C and E the next. `isTick` means that more events will follow shortly.
   */
  audience(isTick: boolean): Audience {
    const audience: Audience = { plain: [], asked: [], unasked: [] }
    const isInTurns = isTick && this.quorum === null && this.held.size - this.feeds.size >= inTurnsFrom
    let turn = isInTurns ? this.turn ^= 1 : 0
    for (const peer of this.appliers) {
      if (peer === this.partner) continue
      audience[!this.readers.has(peer) ? "plain" : isInTurns && turn++ % 2 === 1 ? "unasked" : "asked"].push(peer)
    }
    return audience
  }

  has(peer: PeerId): boolean {
    return this.held.has(peer)
  }

  /** Records that the peer has been asked for its heads. `allowanceMs` is that of the path to it. */
  expect(peer: PeerId, nowMs: number, allowanceMs = 0): void {
    if (!this.expected.has(peer)) this.expected.set(peer, nowMs + expectedMs + 2 * allowanceMs)
  }

  /** Expects those of the peers that are not suspected. A suspect that recovers is asked again. */
  expectLive(peers: ReadonlyArray<PeerId>, health: Context["health"], nowMs: number): void {
    for (const peer of peers) {
      const { allowanceMs, state } = health.get(peer) ?? {}
      if (state !== "suspect") this.expect(peer, nowMs, allowanceMs)
    }
  }

  /** From now on the peer receives every event, or their records. What it holds is not known yet. */
  add(peer: PeerId, hasOtherRules = false): void {
    if (hasOtherRules) this.feeds.set(peer, new RecordFeed())
    else this.feeds.delete(peer)
    this.held.set(peer, new Map())
  }

  remove(peer: PeerId): void {
    this.held.delete(peer)
    this.feeds.delete(peer)
    this.expected.delete(peer)
    this.readers.delete(peer)
    this.closing.delete(peer)
    for (const peers of this.lacking.values()) peers.delete(peer)
  }

  /** The follower cannot hold the room, until it acknowledges it. */
  lacks(peer: PeerId, room: RoomId, why: Lack): void {
    if (this.has(peer)) this.lacking.set(room, (this.lacking.get(room) ?? new Map<PeerId, Lack>()).set(peer, why))
  }

  hasDeclined(peer: PeerId, room: RoomId): boolean {
    return this.lacking.get(room)?.get(peer) === "declined"
  }

  lacksAny(peer: PeerId): boolean {
    return [...this.lacking.values()].some((peers) => peers.has(peer))
  }

  /** The partner's own audience, if it gets events. It acknowledges all of them. */
  ofPartner(): Audience | null {
    const { partner } = this
    if (partner === null || partner === "barred" || !this.has(partner) || this.feeds.has(partner)) return null
    return { plain: [], asked: [], unasked: [], [this.readers.has(partner) ? "asked" : "plain"]: [partner] }
  }

  isLacked(room: RoomId): boolean {
    return (this.lacking.get(room)?.size ?? 0) > 0
  }

  /**
   * The follower has been told to end its log of an earlier room at `seq`. Its acknowledgement says nothing about a new room
   * of that name, whose events may have the same numbers.
   */
  closes(peer: PeerId, room: RoomId, seq: Seq): void {
    this.closing.set(peer, [...this.closing.get(peer) ?? [], { room, seq }])
  }

  /** Records an acknowledgement. Returns false if it may be that of an earlier room's end, and was not counted. */
  acknowledged(peer: PeerId, room: RoomId, seq: Seq): boolean {
    const ends = this.closing.get(peer)
    const at = ends?.findIndex((end) => end.room === room && end.seq === seq) ?? -1
    if (at < 0) this.holds(peer, room, seq)
    else ends!.splice(at, 1)
    return at < 0
  }

  /** Records that the follower holds the room's log at least up to `seq`. */
  holds(peer: PeerId, room: RoomId, seq: Seq): void {
    this.lacking.get(room)?.delete(peer)
    const rooms = this.held.get(peer)
    if (rooms !== undefined && seq > (rooms.get(room) ?? 0)) rooms.set(room, seq)
  }

  /** The room has left the host's memory. */
  forget(room: RoomId): void {
    this.beganWith.delete(room)
    this.movedAt.delete(room)
    this.told.delete(room)
    this.lacking.delete(room)
    for (const rooms of this.held.values()) rooms.delete(room)
  }

  /** Records the room's first event in this reign. */
  began(room: RoomId, seq: Seq): void {
    this.beganWith.set(room, seq)
  }

  /** Records an event that is more than a tick. */
  moved(room: RoomId, seq: Seq): void {
    this.movedAt.set(room, seq)
  }

  /** Whether the partner has yet to acknowledge a move. The others hear of that at once, and of a plain tick with the next one. */
  awaitsPartner(room: RoomId): boolean {
    const { partner } = this
    return partner !== null && (partner === "barred" || this.heldBy(partner, room) < (this.movedAt.get(room) ?? 1))
  }

  /** Whether the host waits, because the others may be playing on without it. */
  isCutOff(nowMs: number): boolean {
    if (this.partner !== null) return this.partner === "barred" || !this.has(this.partner)
    return this.quorum === null && this.held.size === 0 && nowMs < this.cutOffUntilMs
  }

  /**
   * The newest event of a room that the host's own clients may see. A live peer that has not reported its heads may be
   * about to follow, so nothing is shown until it does: an event that it lacks would die with this node. A peer that
   * takes longer than `expectedMs` is ignored.
   */
  shownSeq(room: RoomId, tip: Seq, nowMs: number): Seq {
    if (this.partner !== null) {
      return (this.partner === "barred" ? 0 : Math.min(tip, this.heldBy(this.partner, room))) as Seq
    }
    if (this.quorum === null && this.held.size === 0) {
      if (this.expected.size > 0) { for (const untilMs of this.expected.values()) if (nowMs < untilMs) return 0 as Seq }
      return this.isCutOff(nowMs) ? 0 as Seq : tip
    }
    const held = new Map<PeerId, Seq>()
    for (const [peer, rooms] of this.held) held.set(peer, rooms.get(room) ?? (0 as Seq))
    this.lacking.get(room)?.forEach((_, peer) => held.delete(peer))
    const own = this.isStoring() ? tip : 0
    return Held.shown(tip, held, this.quorum, own)
  }

  /** What a follower's clients may see once it holds the room up to `tip`. Without a quorum or a partner, everything. */
  shownThere(room: RoomId, tip: Seq, nowMs: number): Seq {
    if (this.partner !== null) {
      return Math.max(this.shownSeq(room, tip, nowMs), Math.min(tip, this.told.get(room) ?? 0)) as Seq
    }
    return this.quorum === null ? tip : this.shownSeq(room, tip, nowMs)
  }

  /** Whether a node that has stored `heldOf` each room holds everything shown before this reign. */
  isHolder(rooms: ReadonlyArray<RoomId>, heldOf: (room: RoomId) => number): boolean {
    return rooms.length > 0 && rooms.every((room) => heldOf(room) >= (this.beganWith.get(room) ?? 1))
  }

  /** The followers that hold everything shown before this reign, or keep a room closed where they cannot. */
  holders(rooms: ReadonlyArray<RoomId>): ReadonlyArray<PeerId> {
    return [...this.held].filter(([peer, held]) =>
      this.isHolder(rooms, (room) => this.hasDeclined(peer, room) ? Infinity : held.get(room) ?? 0)
    ).map(([peer]) => peer)
  }

  /** For each follower, how many of the room's events it has not acknowledged. */
  lag(room: RoomId, tip: Seq): ReadonlyMap<PeerId, number> {
    return new Map(Array.from(this.held, ([peer, held]) => [peer, Math.max(0, tip - (held.get(room) ?? 0))]))
  }

  /** Followers that lack only events that are in flight. */
  inStep(store: Pick<RoomStore, "ids" | "get">): ReadonlyArray<PeerId> {
    const tips = store.ids().map((room) => [room, store.get(room)!.state.seq] as const)
    return [...this.held].filter(([peer, held]) =>
      tips.every(([room, seq]) => this.hasDeclined(peer, room) || seq - (held.get(room) ?? 0) <= inStepEvents)
    )
      .map(([peer]) => peer)
  }
}
