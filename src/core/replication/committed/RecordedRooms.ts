/**
 * The rooms of a committed game, derived from the commands in its Raft log. Synchronous.
 *
 * A request takes effect only with a verdict (see `Backlog`), which carries the resulting state. So applying the log runs
 * no rules: every node keeps every room whatever its own rules are, and a restart never repeats a move.
 */
import {
  type Command,
  type CommittedRequest,
  type CommittedRequestOf,
  type EndedRoom,
  type Logged,
  type Outcome,
  readEvents,
  type Records,
  requestsPerCommandMax,
  type RoomVerdict
} from "../../../protocol/Committed.ts"
import { type Event, roomsMax } from "../../../protocol/Event.ts"
import type { PeerId, RoomId, SeatId, TokenHash } from "../../../protocol/Ids.ts"
import { compare, equals, type ReignRef } from "../../../protocol/Reign.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import { isSame } from "../../host/RulesId.ts"
import type { RoomState } from "../../room/Room.ts"
import type { End } from "../replica/LogApplier.ts"
import type { Slot } from "./Drafts.ts"
import { applyRecord } from "./RoomBytes.ts"

type Stored = NonNullable<Records["backlog"]>

/**
 * The requests of a committed log that wait for a verdict. A verdict counts only if its node has tried exactly these
 * requests on exactly this state. No rule runs here, so all nodes agree on that, even those whose rules fail.
 */
class Backlog {
  /** The number of commands since the log has switched to verdicts. */
  position: number
  private readonly waiting: Map<RoomId, ReadonlyArray<Logged>>
  /** The position at which each room last changed, if that is after `allChangedAt`. */
  private readonly changedAt: Map<RoomId, number>
  private allChangedAt: number

  constructor(stored: Stored = { position: 0, waiting: [], changedAt: [], allChangedAt: 0 }) {
    this.position = stored.position
    this.waiting = new Map(stored.waiting)
    this.changedAt = new Map(stored.changedAt)
    this.allChangedAt = stored.allChangedAt
  }

  get rooms(): ReadonlyArray<RoomId> {
    return [...this.waiting.keys()]
  }

  of(room: RoomId): ReadonlyArray<Logged> {
    return this.waiting.get(room) ?? []
  }

  /** Returns false if too many are waiting. The sender then repeats the request. */
  add(room: RoomId, request: Logged): boolean {
    const before = this.of(room)
    if (before.length >= requestsPerCommandMax || (before.length === 0 && this.waiting.size >= 2 * roomsMax)) {
      return false
    }
    this.waiting.set(room, [...before, request])
    return true
  }

  /** Removes and returns the requests that a verdict in the current command decides. Null if the verdict is void. */
  take({ asOf, outcomes, room }: RoomVerdict): ReadonlyArray<Logged> | null {
    if ((this.changedAt.get(room) ?? this.allChangedAt) > asOf) return null
    const taken = this.of(room).slice(0, outcomes.length)
    const hasUnseen = taken.some(({ position }) => position > asOf && position < this.position)
    if (hasUnseen || taken.length < outcomes.length) return null
    this.drop(room, taken.length)
    return taken
  }

  drop(room: RoomId, count = Infinity): void {
    const rest = this.of(room).slice(count)
    // The room moves to the end, so that rooms take turns if one command cannot hold all verdicts.
    this.waiting.delete(room)
    if (rest.length > 0) this.waiting.set(room, rest)
    if (this.changedAt.set(room, this.position).size > 2 * roomsMax) this.outdateVerdicts()
  }

  outdateVerdicts(): void {
    this.changedAt.clear()
    this.allChangedAt = this.position
  }

  snapshot(): Stored {
    const { allChangedAt, changedAt, position, waiting } = this
    return { position, waiting: [...waiting], changedAt: [...changedAt], allChangedAt }
  }
}

/** Notified of the changes that a command makes, in order. */
export interface Observer {
  readonly applied: (state: RoomState) => void
  readonly reigned: (reign: ReignRef, cause: CommittedRequestOf<"reigns">["cause"]) => void
  readonly ended: (end: End) => void
  /** A node has asked to open a room that exists. */
  readonly wanted?: (room: RoomId) => void
  /** An absent player's page is loading. */
  readonly loading?: (room: RoomId, seat: SeatId) => void
}

export interface RecordObserver extends Observer {
  /** A verdict from `node` has taken effect. */
  readonly judged: (room: RoomId, node: PeerId) => void
  /** These events have led to a room's new state. It is not called for every state. */
  readonly logged?: (before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState) => void
  /** A request from an earlier command has its outcome. */
  readonly answered: (request: Logged, outcome: Outcome) => void
  /** Other rules are in force from here on. */
  readonly ruled: () => void
  /** The rooms have changed in a way that `applied` cannot report. */
  readonly restored: () => void
}

export const isSuspension = (request: CommittedRequest): boolean =>
  request._tag === "fault" && request.event._tag === "suspended"

/** The room that a request is meant to change, if it names one. */
export const roomOf = (request: CommittedRequest): RoomId | undefined =>
  request._tag === "reigns" ? undefined : request.room

export class RecordedRooms {
  readonly backlog: Backlog
  readonly stored: Map<RoomId, Records["rooms"][number]>
  /** The stored rooms that can be decoded. */
  readonly rooms = new Map<RoomId, RoomState>()
  /** The last event of each ended room. A new room of the same name continues its numbering. */
  readonly ends: Map<RoomId, EndedRoom>
  /** The rooms that wait for the leader to begin its epoch in them. */
  readonly behind = new Set<RoomId>()
  /** The request that began the latest epoch. */
  epoch: CommittedRequestOf<"reigns"> | null
  inForce: RulesId | null
  /** The hash of the moderator's secret, set by the first `open` request that carries one. */
  moderator: TokenHash | undefined
  /** The size of the states that records have produced since the last snapshot. */
  decodedBytes = 0

  constructor(
    { backlog, ended, epoch, inForce, moderator, rooms }: Records,
    private readonly observer: RecordObserver,
    private readonly decodeRoom: (bytes: Uint8Array) => RoomState | null
  ) {
    this.backlog = new Backlog(backlog)
    this.stored = new Map(rooms.map((one) => [one.room, one]))
    this.ends = new Map(ended.map((end) => [end.room, end]))
    this.epoch = epoch
    this.inForce = inForce
    this.moderator = moderator
    for (const { bytes, room } of rooms) {
      const state = decodeRoom(bytes)
      if (state?.room !== room) continue
      this.rooms.set(room, state)
      if (!equals(state.reign, this.reign)) this.behind.add(room)
    }
  }

  get reign(): ReignRef | null {
    return this.epoch?.reign ?? null
  }

  slotOf(room: RoomId): Slot {
    return { room, state: this.rooms.get(room) ?? null, end: this.ends.get(room) ?? null }
  }

  /** Applies a command and returns the outcome of each of its requests. */
  apply({ node, rules, verdicts = [], wishes }: Command): ReadonlyArray<Outcome> {
    const position = ++this.backlog.position
    if (rules === undefined) return []
    const outcomes = wishes.map((request): Outcome => {
      if (request._tag === "reigns") return this.reigns(request, rules)
      return this.isInForce(rules) ? this.admit(node, request) : "nothing"
    })
    for (const [logged, outcome] of this.isInForce(rules) ? verdicts.flatMap((one) => this.enforce(node, one)) : []) {
      if (logged.position === position) outcomes[wishes.indexOf(logged.wish)] = outcome
      else this.observer.answered(logged, outcome)
    }
    return outcomes
  }

  snapshot(): Records {
    const { backlog, ends, epoch, inForce, moderator, stored } = this
    const lists = { rooms: [...stored.values()], ended: [...ends.values()] }
    this.decodedBytes = 0
    return { epoch, inForce, ...(moderator && { moderator }), ...lists, backlog: backlog.snapshot() }
  }

  private isInForce(rules: RulesId): boolean {
    return this.inForce !== null && isSame(this.inForce, rules)
  }

  private reigns(request: CommittedRequestOf<"reigns">, rules: RulesId): Outcome {
    const { backlog, reign } = this
    const isChange = !this.isInForce(rules)
    if (reign !== null && compare(request.reign, reign) <= 0) return "nothing"
    // A deposed leader's request can arrive late, and its successor has then decided on outdated rules.
    if (reign !== null && isChange && request.follows !== reign.epoch) return "nothing"
    this.epoch = request
    this.inForce = rules
    // Waiting requests have the form of the earlier rules, and have not been acknowledged.
    for (const room of isChange ? backlog.rooms : []) backlog.drop(room)
    backlog.outdateVerdicts()
    for (const room of this.rooms.keys()) this.behind.add(room)
    if (isChange) this.observer.ruled()
    this.observer.reigned(request.reign, request.cause)
    return "done"
  }

  private admit(node: PeerId, request: CommittedRequest): Outcome {
    const room = roomOf(request)
    if (room === undefined) return "nothing"
    if (request._tag === "quit" && request.for === "load") {
      this.observer.loading?.(room, request.seat)
      return "nothing"
    }
    if (request._tag === "open") this.moderator ??= request.moderator
    if (request._tag === "open" && this.stored.has(room)) this.observer.wanted?.(room)
    // One of the waiting requests may be the loop, which no other node must try.
    if (isSuspension(request)) this.backlog.drop(room)
    return this.backlog.add(room, { position: this.backlog.position, node, wish: request }) ? "waiting" : "nothing"
  }

  private enforce(judge: PeerId, verdict: RoomVerdict): ReadonlyArray<readonly [Logged, Outcome]> {
    const { outcomes, record, room } = verdict
    const requests = this.backlog.take(verdict)
    if (requests === null) return []
    if (record !== undefined && !this.stored.has(room) && this.stored.size >= roomsMax) {
      return requests.map((request) => [request, "too-many-rooms"])
    }
    const bytes = record && applyRecord(this.stored.get(room)?.bytes, record)
    if (bytes === null) return requests.map((request) => [request, "nothing"])
    if (bytes !== undefined) this.store(verdict, bytes)
    this.observer.judged(room, judge)
    return requests.map((request, at) => [request, outcomes[at]!])
  }

  /** A node that cannot decode a state still keeps its bytes, so it agrees with the others on all later records. */
  private store({ end, events, problem, room }: RoomVerdict, bytes: Uint8Array): void {
    const state = this.decodeRoom(bytes)
    const before = this.rooms.get(room)
    this.decodedBytes += bytes.length
    for (const collection of [this.behind, this.rooms, this.stored]) collection.delete(room)
    if (end !== undefined) setBounded(this.ends, room, end, roomsMax)
    else this.stored.set(room, { room, bytes, ...(problem !== undefined && { problem }) })
    if (state?.room !== room) return this.observer.restored()
    if (end === undefined) this.rooms.set(room, state)
    const logged = events && readEvents(events)
    if (logged) this.observer.logged?.(before ?? null, logged, state)
    const { why } = state
    if (why !== before?.why && (why === "rules" || why === "expired")) this.observer.ended({ room, why, fault: null })
    this.observer.applied(state)
  }
}
