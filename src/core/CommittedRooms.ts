/**
 * The rooms of a committed game, derived from the commands in its Raft log. Each request's result depends only on the
 * state at that log position, so all nodes agree. Synchronous and deterministic.
 */
import {
  type Command,
  type CommittedSnapshot,
  type Outcome,
  verdictFormat,
  type Wish,
  type WishOf
} from "../protocol/Committed.ts"
import { roomsMax } from "../protocol/Event.ts"
import type { PeerId, RoomId, SeatId, TokenHash } from "../protocol/Ids.ts"
import { compare, equals, type ReignRef } from "../protocol/Reign.ts"
import { withFailed } from "./Actions.ts"
import { setBounded } from "./BoundedMap.ts"
import { isAttempt } from "./faults/Suspended.ts"
import { type Policy, Trial, type Verdict } from "./faults/Trial.ts"
import * as Outbox from "./Outbox.ts"
import type { End } from "./replica/Folding.ts"
import * as Room from "./Room.ts"
import { digest } from "./SeatTokens.ts"
import * as Inputs from "./sequencer/Inputs.ts"
import { opening } from "./sequencer/Opening.ts"
import { decide, type OrderedRules, type Request } from "./sequencer/Requests.ts"

/** From the first command of this format on, moving a seat needs its token. */
const provingFormat = 2

type EndedRoom = NonNullable<CommittedSnapshot["ended"]>[number]

/** Notified of each event that a command produces, in order. */
export interface Observer {
  readonly folded: (state: Room.RoomState, event: Room.Event) => void
  readonly reigned: (reign: ReignRef, cause: WishOf<"reigns">["cause"]) => void
  readonly ended: (end: End) => void
  /** A node has asked to open a room that exists. */
  readonly wanted?: (room: RoomId) => void
  /** The events of a request from `node` have been tried. */
  readonly judged?: (verdict: Verdict, node: PeerId) => void
}

export class CommittedRooms {
  private states = new Map<RoomId, Room.RoomState>()
  /** The last event of each ended room. A new room of the same name continues its numbering. */
  private ends = new Map<RoomId, EndedRoom>()
  private present: ReignRef | null = null
  /** The hash of the moderator's secret, set by the first `open` request that carries one. */
  private moderator: TokenHash | undefined
  /** The newest format of any command so far. A later command cannot bring back the rules of an older one. */
  private format = 1
  /** The command that is being applied. */
  private command: Command | null = null
  /** Set in a fork. The log's own policy must be the same on every node. */
  private policy: Policy | null = null

  /** `isInput` checks an input against the game's schema. */
  constructor(
    private readonly rules: OrderedRules,
    private readonly isInput: (input: unknown) => boolean,
    private readonly observer: Observer,
    // A Raft snapshot is sent in pieces, so it has no size limit.
    private readonly trial: Trial = new Trial(rules, Infinity)
  ) {}

  /** The latest reign recorded in the log. */
  get reign(): ReignRef | null {
    return this.present
  }

  get rooms(): ReadonlyMap<RoomId, Room.RoomState> {
    return this.states
  }

  get hasVerdicts(): boolean {
    return this.format >= verdictFormat
  }

  /** A copy on which commands can be tried. */
  fork(policy: Policy, judged: (verdict: Verdict) => void): CommittedRooms {
    const observer = { folded() {}, reigned() {}, ended() {}, judged }
    const copy = new CommittedRooms(this.rules, this.isInput, observer, this.trial)
    const { format, moderator, present } = this
    return Object.assign(copy, { format, moderator, policy, present, states: new Map(this.states) })
  }

  /** Applies a command and returns the outcome of each of its requests. */
  apply(command: Command): ReadonlyArray<Outcome> {
    const { format = 1, node, wishes } = this.command = command
    this.format = Math.max(this.format, format)
    return wishes.map((wish) => this.carryOut(node, wish))
  }

  /** Rooms are sorted, so equal states produce equal snapshots. */
  snapshot(): CommittedSnapshot {
    return {
      format: this.format,
      reign: this.present,
      ...(this.moderator !== undefined && { moderator: this.moderator }),
      rooms: this.ids().map((room) => this.states.get(room)!),
      ...(this.ends.size > 0 && { ended: [...this.ends.values()] })
    }
  }

  restore({ ended = [], format = 1, moderator, reign, rooms }: CommittedSnapshot): void {
    this.format = format
    this.ends = new Map(ended.map((end) => [end.room, end]))
    this.present = reign
    this.moderator = moderator
    this.states = new Map(rooms.map((state) => [state.room, state]))
  }

  private ids(): ReadonlyArray<RoomId> {
    return [...this.states.keys()].sort()
  }

  private carryOut(node: PeerId, wish: Wish): Outcome {
    if (wish._tag === "reigns") return this.reigns(wish)
    const reign = this.present
    // There has been no leader yet.
    if (reign === null) return "nothing"
    if ("reign" in wish && !equals(wish.reign, reign)) return "nothing"
    if (wish._tag === "open") return this.open(wish)
    if (wish._tag === "absent") return this.absent(wish.node)
    const state = this.states.get(wish.room)
    if (state === undefined) return "no-room"
    switch (wish._tag) {
      case "take":
        return this.request(state, node, { ...wish, _tag: "take-seat", node })
      case "inputs":
        return this.tick(state, node, wish)
      case "quit":
        return this.request(state, node, { ...wish, _tag: "quit-seat" })
      case "release":
        return this.release(state, wish.seat)
      case "close":
        return this.close(state)
      case "fault":
        return this.fault(state, wish)
      case "actions":
        return this.request(state, node, wish, wish.failed)
      case "moderate":
      case "settle":
      case "match":
        return this.request(state, node, wish)
    }
  }

  /** Numbers and applies events. `state` is null for a room that is being opened. */
  private append(
    state: Room.RoomState | null,
    drafts: ReadonlyArray<Room.Draft>,
    before: EndedRoom | null = null
  ): Outcome {
    const verdict = this.hasVerdicts && drafts.length > 0 ? this.tried(state, drafts, before) : null
    let now = state
    for (const [at, draft] of (verdict?.events ?? drafts).entries()) {
      const event = Room.numbered(draft, now ?? before)
      if (event._tag === "ended" && (event.why === "rules" || event.why === "expired")) {
        this.observer.ended({ room: now!.room, why: event.why, fault: null })
      }
      const next = verdict?.states[at] ?? Room.fold(this.rules, now, event, this.present!, (thrown) => {
        if (now !== null) this.observer.ended({ room: now.room, why: "rules", fault: { event, thrown } })
      })
      if (typeof next === "string") break
      now = next
      if (now.ended) this.end(now)
      else this.states.set(now.room, now)
      this.observer.folded(now, event)
    }
    return now === state ? "nothing" : "done"
  }

  /** The request's node has tried it already, so it fails here only if another request has come in between. */
  private tried(state: Room.RoomState | null, drafts: ReadonlyArray<Room.Draft>, end: EndedRoom | null): Verdict {
    const { atMs = 0, node } = this.command!
    const { room } = state ?? drafts.find((draft) => draft._tag === "opened")!
    const policy = this.policy ?? { atMs, patience: "long", hasVerdicts: true, disposable: null }
    const verdict = this.trial.decide({ room, state, end, drafts, reign: this.present! }, policy)
    this.observer.judged?.(verdict, node)
    return verdict
  }

  private fault(state: Room.RoomState, { event, ...attempt }: WishOf<"fault">): Outcome {
    const isLate = !isAttempt(state, attempt) || (event._tag === "resumed" && state.suspended === undefined)
    return this.hasVerdicts && !isLate ? this.append(state, [event]) : "nothing"
  }

  private end({ room, seed, seq, why }: Room.RoomState): void {
    this.states.delete(room)
    setBounded(this.ends, room, { room, seq, seed, ...(why !== undefined && { why }) }, roomsMax)
  }

  // -------------------------------------------------------------------- requests from the leader

  private reigns({ cause, nonce, reign, salt }: WishOf<"reigns">): Outcome {
    if (this.present !== null && compare(reign, this.present) <= 0) return "nothing"
    this.present = reign
    this.observer.reigned(reign, cause)
    for (const room of this.ids()) {
      // Each room numbers its own effects, so each needs its own salt.
      const own = salt === undefined ? {} : { salt: digest(`${salt} ${room}`).slice(0, salt.length) }
      this.append(this.states.get(room)!, [{
        _tag: "reigned",
        reign,
        cause,
        ...own,
        ...(nonce !== undefined && { nonce })
      }])
    }
    return "done"
  }

  private absent(node: PeerId): Outcome {
    let outcome: Outcome = "nothing"
    for (const room of this.ids()) {
      const state = this.states.get(room)!
      const here = state.seats.filter((record) => record.node === node && record.awaySince === null)
      const came = this.append(state, here.map(({ seat }) => ({ _tag: "away", seat })))
      if (came === "done") outcome = came
    }
    return outcome
  }

  private release(state: Room.RoomState, seat: SeatId): Outcome {
    if (state.suspended !== undefined) return "nothing"
    const record = state.seats.find((one) => one.seat === seat)
    return record === undefined || record.awaySince === null ? "nothing" : this.append(state, [{ _tag: "left", seat }])
  }

  private close(state: Room.RoomState): Outcome {
    if (state.seats.length > 0 || Outbox.pendingIn(state).length > 0) return "nothing"
    return this.append(state, [{ _tag: "ended" }])
  }

  // -------------------------------------------------------------------- requests from any node

  private open({ moderator: opener, room, ...seeds }: WishOf<"open">): Outcome {
    if (this.states.has(room)) {
      this.observer.wanted?.(room)
      return "nothing"
    }
    if (this.states.size >= roomsMax) return "too-many-rooms"
    const moderator = this.moderator ??= opener
    const before = this.ends.get(room)
    return this.append(null, [opening(room, seeds, undefined, moderator ?? null, before)], before)
  }

  private request(state: Room.RoomState, node: PeerId, request: Request, failed: ReadonlyArray<number> = []): Outcome {
    const decision = decide(this.rules, state, node, request, this.format >= provingFormat)
    // A committed game has no matches, so none can have started.
    if (typeof decision === "string") return decision === "started" ? "full" : decision
    return this.append(
      state,
      decision.map((draft) => draft._tag === "actions" ? failed.reduce(withFailed, draft) : draft)
    )
  }

  private tick(state: Room.RoomState, node: PeerId, wish: WishOf<"inputs">): Outcome {
    if (Outbox.isPaused(state)) return "nothing"
    const inputs = Inputs.committable(state, node, wish.inputs, this.isInput)
    return inputs.length === 0 ? "nothing" : this.append(state, [{ _tag: "tick", inputs }])
  }
}
