/**
 * The rooms of a committed game whose log has a format of 0.4.0 or earlier. Such a log holds only requests, so every node
 * runs the rules, and a rule that throws ends its room. Synchronous.
 */
import { setBounded } from "../../core/data/BoundedMap.ts"
import type { OrderedRules } from "../../core/host/sequencer/Requests.ts"
import { draftsOf, endOf } from "../../core/replication/committed/Drafts.ts"
import type { Observer } from "../../core/replication/committed/RecordedRooms.ts"
import * as Room from "../../core/room/Room.ts"
import type {
  Command,
  CommittedRequest,
  CommittedRequestOf,
  CommittedSnapshot,
  EndedRoom,
  Outcome
} from "../../protocol/Committed.ts"
import { roomsMax } from "../../protocol/Event.ts"
import type { PeerId, RoomId, TokenHash } from "../../protocol/Ids.ts"
import { compare, type ReignRef } from "../../protocol/Reign.ts"
import { earlierSeating } from "./EarlierSeating.ts"

/** From the first command of this format on, moving a seat needs its token. */
const provingFormat = 2

/** A stored room that cannot be decoded. It is kept as it was found. */
export interface Unreadable {
  readonly room: RoomId
  readonly stored: unknown
}

export class CommittedRooms {
  /** The latest reign recorded in the log. */
  reign: ReignRef | null = null
  rooms = new Map<RoomId, Room.RoomState>()
  unreadable: ReadonlyArray<Unreadable> = []
  /** The last event of each ended room. A new room of the same name continues its numbering. */
  ends = new Map<RoomId, EndedRoom>()
  /** The hash of the moderator's secret, set by the first `open` request that carries one. */
  private moderator: TokenHash | undefined
  /** The newest format of any command so far. A later command cannot bring back the rules of an older one. */
  private format = 1

  /** `isInput` checks an input against the game's schema. */
  constructor(
    private readonly rules: OrderedRules,
    private readonly isInput: (input: unknown) => boolean,
    private readonly observer: Observer
  ) {}

  /** Applies a command and returns the outcome of each of its requests. */
  apply({ format = 1, node, wishes }: Command): ReadonlyArray<Outcome> {
    this.format = Math.max(this.format, format)
    return wishes.map((request) => this.admit(node, request))
  }

  /** Rooms are sorted, so equal states produce equal snapshots. Store the `unreadable` ones with it. */
  snapshot(): CommittedSnapshot {
    return {
      format: this.format,
      reign: this.reign,
      ...(this.moderator !== undefined && { moderator: this.moderator }),
      rooms: [...this.rooms.keys()].sort().map((room) => this.rooms.get(room)!),
      ...(this.ends.size > 0 && { ended: [...this.ends.values()] })
    }
  }

  restore(snapshot: CommittedSnapshot, unreadable: ReadonlyArray<Unreadable> = []): void {
    const { ended = [], format = 1, moderator, reign, rooms } = snapshot
    this.format = format
    this.ends = new Map(ended.map((end) => [end.room, end]))
    this.reign = reign
    this.moderator = moderator
    this.rooms = new Map(rooms.map((state) => [state.room, state]))
    this.unreadable = unreadable
  }

  private admit(node: PeerId, request: CommittedRequest): Outcome {
    if (request._tag === "reigns") return this.reigns(node, request)
    if (this.reign === null || request._tag === "fault") return "nothing"
    if (request._tag === "absent") return this.runEverywhere(node, request)
    if (this.unreadable.some(({ room }) => room === request.room)) return "nothing"
    if (request._tag === "open") {
      if (this.rooms.has(request.room)) this.observer.wanted?.(request.room)
      else if (this.rooms.size + this.unreadable.length >= roomsMax) return "too-many-rooms"
      else this.moderator ??= request.moderator
    }
    return this.run(request.room, node, request)
  }

  private reigns(node: PeerId, request: CommittedRequestOf<"reigns">): Outcome {
    if (this.reign !== null && compare(request.reign, this.reign) <= 0) return "nothing"
    this.reign = request.reign
    this.observer.reigned(request.reign, request.cause)
    this.runEverywhere(node, request)
    return "done"
  }

  private runEverywhere(node: PeerId, request: CommittedRequest): Outcome {
    return [...this.rooms.keys()].sort().map((room) => this.run(room, node, request)).includes("done")
      ? "done"
      : "nothing"
  }

  private run(room: RoomId, node: PeerId, request: CommittedRequest): Outcome {
    const { isInput, moderator, rules } = this
    const reign = this.reign!
    const slot = { room, state: this.rooms.get(room) ?? null, end: this.ends.get(room) ?? null }
    const context = { rules, isInput, reign, moderator, seating: earlierSeating(this.format >= provingFormat) }
    const drafts = draftsOf(context, slot, { node, wish: request })
    if (typeof drafts === "string") return drafts
    let now = slot.state
    for (const draft of drafts) {
      const event = Room.numbered(draft, now ?? slot.end)
      const next = Room.applyUntried(rules, now, event, reign, (thrown) => {
        if (now !== null) this.observer.ended({ room, why: "rules", fault: { event, thrown } })
      })
      if (typeof next === "string") break
      now = next
      this.record(next)
    }
    return now === slot.state ? "nothing" : "done"
  }

  private record(state: Room.RoomState): void {
    if (state.ended) {
      this.rooms.delete(state.room)
      setBounded(this.ends, state.room, endOf(state), roomsMax)
    } else this.rooms.set(state.room, state)
    this.observer.applied(state)
  }
}
