/**
 * The rooms of a committed game, derived from the commands in its Raft log. Synchronous.
 *
 * Rules can fail on one node and succeed on another, so applying the log never decides that they have failed. A request
 * takes effect only with a logged verdict (see `Backlog`). A node that cannot follow a verdict, or cannot read a room,
 * blocks that room and keeps what it misses, until its own rules succeed or another node supplies the state.
 */
import {
  type Command,
  type CommittedSnapshot,
  type EndedRoom,
  type Logged,
  type Outcome,
  type RoomVerdict,
  type Step,
  verdictFormat,
  type Wish,
  type WishOf
} from "../protocol/Committed.ts"
import { roomsMax } from "../protocol/Event.ts"
import type { PeerId, RoomId, TokenHash } from "../protocol/Ids.ts"
import { compare, type ReignRef } from "../protocol/Reign.ts"
import { setBounded } from "./BoundedMap.ts"
import { Backlog } from "./committed/Backlog.ts"
import { type Context, draftsOf, ruled, type Slot } from "./committed/Drafts.ts"
import { attempt, Failed, RuleTimeout } from "./faults/TimeLimit.ts"
import { callsRules, type Policy, type Proposal, Trial, Verdict } from "./faults/Trial.ts"
import type { End } from "./replica/Folding.ts"
import * as Room from "./Room.ts"
import type { OrderedRules } from "./sequencer/Requests.ts"

/** From the first command of this format on, moving a seat needs its token. */
const provingFormat = 2

const following: Policy = { atMs: 0, patience: "long", hasVerdicts: true, disposable: null }

/** A stored room that this node cannot use. It is kept as it was found. */
export interface Unreadable {
  readonly room: RoomId
  readonly stored: unknown
  readonly reason: string
}

export interface Blockage {
  readonly cause: Failed | Unreadable
  /** `missed` has all of the room's steps after this position. */
  readonly since: number
  readonly missed: Array<Step>
}

/** Notified of each event that a command produces, in order. */
export interface Observer {
  readonly folded: (state: Room.RoomState, event: Room.Event) => void
  readonly reigned: (reign: ReignRef, cause: WishOf<"reigns">["cause"]) => void
  readonly ended: (end: End) => void
  /** A node has asked to open a room that exists. */
  readonly wanted?: (room: RoomId) => void
  /** A verdict from `node` has decided at least one request. */
  readonly judged?: (room: RoomId, node: PeerId, count: number) => void
  /** A request from an earlier command has its outcome. */
  readonly answered?: (request: Logged, outcome: Outcome) => void
  readonly blocked?: (room: RoomId) => void
}

export const isSuspension = (wish: Wish): boolean => wish._tag === "fault" && wish.event._tag === "suspended"

/** The room that a request is meant to change, if it names one. */
export const roomOf = (wish: Wish): RoomId | undefined =>
  wish._tag === "reigns" || wish._tag === "lacks" || wish._tag === "part" ? undefined : wish.room

export class CommittedRooms {
  backlog = new Backlog()
  readonly trial: Trial
  private states = new Map<RoomId, Room.RoomState>()
  /** The last event of each ended room. A new room of the same name continues its numbering. */
  private ends = new Map<RoomId, EndedRoom>()
  private readonly blockages = new Map<RoomId, Blockage>()
  private present: ReignRef | null = null
  /** The hash of the moderator's secret, set by the first `open` request that carries one. */
  private moderator: TokenHash | undefined
  /** The newest format of any command so far. A later command cannot bring back the rules of an older one. */
  private format = 1

  /** `isInput` checks an input against the game's schema. */
  constructor(
    private readonly rules: OrderedRules,
    private readonly isInput: (input: unknown) => boolean,
    private readonly observer: Observer
  ) {
    // A Raft snapshot is sent in pieces, so it has no size limit.
    this.trial = new Trial(rules, Infinity)
  }

  /** The latest reign recorded in the log. */
  get reign(): ReignRef | null {
    return this.present
  }

  /** Includes the last state of each blocked room, unless it is unreadable. */
  get rooms(): ReadonlyMap<RoomId, Room.RoomState> {
    return this.states
  }

  get blocked(): ReadonlyMap<RoomId, Blockage> {
    return this.blockages
  }

  get unreadable(): ReadonlyArray<Unreadable> {
    return [...this.blockages.values()].flatMap(({ cause }) => cause instanceof Failed ? [] : cause)
  }

  get hasVerdicts(): boolean {
    return this.format >= verdictFormat
  }

  get context(): Context {
    return { rules: this.rules, isInput: this.isInput, needsProof: this.format >= provingFormat }
  }

  slotOf(room: RoomId): Slot {
    return { room, state: this.states.get(room) ?? null, end: this.ends.get(room) ?? null }
  }

  /** A request as it would take effect now. The log must have a reign. */
  stepOf(node: PeerId, wish: Wish): Step {
    return { position: this.backlog.position, node, wish, reign: this.present!, moderator: this.moderator ?? null }
  }

  /** Applies a command and returns the outcome of each of its requests. */
  apply({ format = 1, node, verdicts = [], wishes }: Command): ReadonlyArray<Outcome> {
    this.format = Math.max(this.format, format)
    if (this.hasVerdicts) this.backlog.position++
    const outcomes = wishes.map((wish) => this.admit(node, wish))
    for (const [request, outcome] of verdicts.flatMap((verdict) => this.enforce(node, verdict))) {
      if (request.position === this.backlog.position) outcomes[wishes.indexOf(request.wish)] = outcome
      else this.observer.answered?.(request, outcome)
    }
    return outcomes
  }

  /** Rooms are sorted, so equal states produce equal snapshots. Store the `unreadable` ones with it. */
  snapshot(): CommittedSnapshot {
    return {
      format: this.format,
      reign: this.present,
      ...(this.moderator !== undefined && { moderator: this.moderator }),
      rooms: this.ids().flatMap((room) => this.states.get(room) ?? []),
      ...(this.ends.size > 0 && { ended: [...this.ends.values()] }),
      ...(this.hasVerdicts && { backlog: this.backlog.snapshot() }),
      ...(this.blockages.size > 0 && { missed: [...this.blockages].map(([room, { missed }]) => [room, [...missed]]) })
    }
  }

  restore(snapshot: CommittedSnapshot, unreadable: ReadonlyArray<Unreadable> = []): void {
    const { backlog, ended = [], format = 1, missed = [], moderator, reign, rooms } = snapshot
    this.format = format
    this.ends = new Map(ended.map((end) => [end.room, end]))
    this.present = reign
    this.moderator = moderator
    this.states = new Map(rooms.map((state) => [state.room, state]))
    this.backlog = new Backlog(backlog)
    this.blockages.clear()
    for (const one of unreadable) this.setAside(one)
    for (const [room, steps] of missed) this.replay(room, steps)
  }

  // -------------------------------------------------------------------- blocked rooms

  setAside(cause: Unreadable): void {
    this.states.delete(cause.room)
    this.block(cause.room, { cause, since: this.backlog.position, missed: [] })
  }

  /** Continues a blocked room from the state that another node had at position `asOf`. */
  supply({ end, room, state }: Slot, asOf: number): void {
    const blockage = this.blockages.get(room)
    if (blockage === undefined || asOf < blockage.since) return
    this.blockages.delete(room)
    if (state === null) this.states.delete(room)
    else this.states.set(room, state)
    if (end !== null && end.seq !== this.ends.get(room)?.seq) setBounded(this.ends, room, end, roomsMax)
    this.replay(room, blockage.missed.filter(({ position }) => position > asOf))
  }

  /** A failure such as a stack overflow need not recur, and there may be no other node. */
  retry(room: RoomId): void {
    const { cause, missed = [] } = this.blockages.get(room) ?? {}
    if (!(cause instanceof Failed) || cause.thrown instanceof RuleTimeout) return
    this.blockages.delete(room)
    this.replay(room, missed)
  }

  private block(room: RoomId, blockage: Blockage): void {
    this.blockages.set(room, blockage)
    this.observer.blocked?.(room)
  }

  private replay(room: RoomId, steps: ReadonlyArray<Step>): void {
    for (const step of steps) this.run(room, step)
  }

  // -------------------------------------------------------------------- requests

  private ids(): ReadonlyArray<RoomId> {
    return [...new Set([...this.states.keys(), ...this.blockages.keys()])].sort()
  }

  private get isFull(): boolean {
    return this.states.size + [...this.blockages.keys()].filter((room) => !this.states.has(room)).length >= roomsMax
  }

  private admit(node: PeerId, wish: Wish): Outcome {
    if (wish._tag === "reigns") return this.reigns(node, wish)
    // There has been no leader yet.
    if (this.present === null) return "nothing"
    if (wish._tag === "absent" && !this.hasVerdicts) return this.runEverywhere(this.stepOf(node, wish))
    const room = roomOf(wish)
    if (room === undefined || (wish._tag === "fault" && !this.hasVerdicts)) return "nothing"
    if (wish._tag === "open" && (this.hasVerdicts || !(this.states.has(room) || this.isFull))) {
      this.moderator ??= wish.moderator
    }
    // One of the waiting requests may be the loop, which no other node must try.
    if (isSuspension(wish)) this.backlog.drop(room)
    if (isSuspension(wish) || !this.hasVerdicts) return this.run(room, this.stepOf(node, wish))
    return this.backlog.add(room, { position: this.backlog.position, node, wish }) ? "waiting" : "nothing"
  }

  private reigns(node: PeerId, wish: WishOf<"reigns">): Outcome {
    if (this.present !== null && compare(wish.reign, this.present) <= 0) return "nothing"
    this.present = wish.reign
    this.observer.reigned(wish.reign, wish.cause)
    if (this.hasVerdicts) this.backlog.outdateVerdicts()
    this.runEverywhere(this.stepOf(node, wish))
    return "done"
  }

  private enforce(judge: PeerId, verdict: RoomVerdict): ReadonlyArray<readonly [Logged, Outcome]> {
    const [requests, rulings] = [this.backlog.take(verdict), new Map(verdict.rulings)]
    if (requests.length > 0) this.observer.judged?.(verdict.room, judge, requests.length)
    return requests.map((request, at) => {
      const [step, ruling] = [this.stepOf(request.node, request.wish), rulings.get(at)]
      return [request, this.run(verdict.room, ruling === undefined ? step : { ...step, ruling })]
    })
  }

  private runEverywhere(step: Step): Outcome {
    return this.ids().map((room) => this.run(room, step)).includes("done") ? "done" : "nothing"
  }

  private run(room: RoomId, step: Step): Outcome {
    const [{ position, reign, ruling, wish }, blockage, slot] = [step, this.blockages.get(room), this.slotOf(room)]
    if (blockage !== undefined) {
      blockage.missed.push(step)
      return "nothing"
    }
    if (wish._tag === "open" && slot.state !== null) this.observer.wanted?.(room)
    else if (wish._tag === "open" && this.isFull) return "too-many-rooms"
    const drafts = draftsOf(this.context, slot, step)
    if (typeof drafts === "string") return drafts
    if (ruling?.isRefused === true) return "refused"
    const proposal = { ...slot, reign, drafts: ruling === undefined ? drafts : ruled(drafts, ruling) }
    if (position === 0) this.foldUntried(proposal)
    else this.follow(proposal, step)
    return (this.states.get(room) ?? null) === slot.state ? "nothing" : "done"
  }

  private follow(proposal: Proposal, step: Step): void {
    const verdict = new Verdict(proposal)
    const run = (): void => this.trial.run(verdict, following)
    const cause = callsRules(proposal.drafts) ? attempt(run, following.patience) : run()
    if (cause instanceof Failed) return this.block(proposal.room, { cause, since: step.position, missed: [step] })
    verdict.events.forEach((event, at) => this.record(verdict.states[at]!, event))
  }

  /** Before the switch to verdicts, a rule that throws ends its room. */
  private foldUntried({ drafts, end = null, reign, room, state }: Proposal): void {
    let now = state
    for (const draft of drafts) {
      const event = Room.numbered(draft, now ?? end)
      const next = Room.fold(this.rules, now, event, reign, (thrown) => {
        if (now !== null) this.observer.ended({ room, why: "rules", fault: { event, thrown } })
      })
      if (typeof next === "string") return
      this.record(now = next, event)
    }
  }

  private record(state: Room.RoomState, event: Room.Event): void {
    const { ended, room, seed, seq, why } = state
    if (event._tag === "ended" && (event.why === "rules" || event.why === "expired")) {
      this.observer.ended({ room, why: event.why, fault: null })
    }
    if (ended) {
      this.states.delete(room)
      setBounded(this.ends, room, { room, seq, seed, ...(why !== undefined && { why }) }, roomsMax)
    } else this.states.set(room, state)
    this.observer.folded(state, event)
  }
}
