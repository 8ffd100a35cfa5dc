/**
 * Supplies the verdicts that the requests in a committed log wait for. A node tries its own requests, and proposes them
 * together with the verdict. If another request for the room comes in between, that verdict is void, and the leader
 * tries them again in the log's order.
 */
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { revisionOf } from "../../../core/host/faults/Revision.ts"
import type { RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import { type Proposal, Trial, Verdict } from "../../../core/host/faults/Trial.ts"
import { storedWith } from "../../../core/host/recording/Recorder.ts"
import { smallBytesMax } from "../../../core/host/recording/Stored.ts"
import { AwayTimes } from "../../../core/host/sequencer/AwayTimes.ts"
import { seatingBy } from "../../../core/host/sequencer/Requests.ts"
import { type Context, endOf, reignedIn } from "../../../core/replication/committed/Drafts.ts"
import { judge, type Judgement, loopIn } from "../../../core/replication/committed/Judging.ts"
import { isSuspension, type RecordedRooms, roomOf } from "../../../core/replication/committed/RecordedRooms.ts"
import { recordOf } from "../../../core/replication/committed/RoomBytes.ts"
import { type Draft, reigned, type RoomState } from "../../../core/room/Room.ts"
import { attemptOf } from "../../../core/room/Suspended.ts"
import * as Change from "../../../games/Change.ts"
import { Changes } from "../../../games/Changes.ts"
import type { AnyGame } from "../../../games/Game.ts"
import {
  type Command,
  type CommittedRequest,
  type CommittedRequestOf,
  type RoomVerdict,
  verdictFormat
} from "../../../protocol/Committed.ts"
import { type Event, roomsMax } from "../../../protocol/Event.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId, RoomId, Seq } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { guard } from "../../../protocol/Validation.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import type { Order } from "./InspectedLeader.ts"
import type { RoomsService } from "./Rooms.ts"

interface Renewal {
  readonly state: RoomState
  readonly change: Change.Change | null
  /** The event that leads to `state`, unless the rules have changed. */
  readonly event: Event
}

/** Begins a leader's epoch in a room. If other rules have run the room, that is also their change (see `games/Change`). */
class Renewals {
  private readonly changes: Changes

  constructor(game: AnyGame, private readonly rules: RulesId) {
    this.changes = new Changes(game, rules, freshSecret)
  }

  of(old: RoomState, epoch: CommittedRequestOf<"reigns">, atMs: number): Renewal {
    const { changes, rules } = this
    const seq = old.seq + 1 as Seq
    // A lower version comes into force only if the operator wants the undo.
    const change = changes.of(old, atMs, () => true)
    const first = reignedIn(old.room, epoch)
    const event = { ...first, seq, rules }
    return {
      change,
      event,
      state: change ? Change.entryOf(change, first) : reigned({ ...old, seq }, event)
    }
  }
}

export interface Membership {
  readonly self: PeerId
  readonly isLeader: () => boolean
  /** A change of rules that this node has decided is committed. */
  readonly changed: (change: Change.Change) => void
}

interface Decision extends Judgement {
  readonly change: Change.Change | null
  /** Empty if the state does not follow from events alone. */
  readonly events: ReadonlyArray<Event>
  readonly order?: Order
}

/** A command takes no more rooms beyond either limit, so that a leader with many rooms keeps responding. */
const verdictsMax = 64
const stateBytesMax = 512 * 1024

const eventBytesMax = 16 * 1024

/** A suspended room has its recording in its state. */
const eventsOf = ({ events, state }: Decision, areAllWanted: boolean): Pick<RoomVerdict, "events"> => {
  if (areAllWanted) return { events: encodeBody(events, "msgpack") }
  const bytes = events.length > 0 && state?.suspended === undefined && encodeBody(events, "msgpack")
  return bytes && bytes.length <= eventBytesMax ? { events: bytes } : {}
}

const isFaultEvent = (draft: Draft): draft is CommittedRequestOf<"fault">["event"] =>
  draft._tag === "suspended" || draft._tag === "resumed" || draft._tag === "restarted" || draft._tag === "ended"

/** The requests that log the supervisor's events. */
export const faultsOf = (state: RoomState, drafts: ReadonlyArray<Draft>): ReadonlyArray<CommittedRequestOf<"fault">> =>
  drafts.filter(isFaultEvent).map((event) => ({ _tag: "fault", room: state.room, ...attemptOf(state), event }))

/** Whether nothing in the room waits for the leader, so that any node can give a verdict. */
const isSettled = ({ backlog, behind }: RecordedRooms, room: RoomId): boolean =>
  backlog.of(room).length === 0 && !behind.has(room)

export class Vetting {
  /** Set on a dev node, whose verdicts also carry all their events, for its timelines. */
  orders: Map<RoomId, Order> | null = null
  /** When this process began to run its present rules, in milliseconds since 1970. */
  private started: { readonly revision: string; readonly atMs: number }
  /** The decisions in the command in flight. They are reported only if their verdict counts. */
  private readonly unreported = new Map<RoomId, Decision>()
  private readonly trial: Trial
  private readonly renewals: Renewals
  private readonly isInput: (input: unknown) => boolean
  /** The revision under which `setup` has looped for a room. */
  private readonly unopenable = new Map<RoomId, string>()
  private readonly awayTimes = new AwayTimes()

  constructor(
    private readonly group: Membership,
    private readonly game: AnyGame,
    private readonly rooms: RoomsService,
    readonly ruleRunner: RuleRunner,
    private readonly nowMs: () => number
  ) {
    this.started = { revision: revisionOf(game), atMs: ruleRunner.policy().atMs }
    this.trial = new Trial(game, Infinity, ruleRunner.recorder)
    this.renewals = new Renewals(game, rooms.rules)
    this.isInput = guard(game.Input)
    rooms.watch({
      applied: (state) => this.awayTimes.update(state, nowMs()),
      logged: (before, events, after) => {
        ruleRunner.recorder.logged(before, events, after)
        ruleRunner.effectShares.logged(events, after)
      },
      judged: (room, node) => {
        const decision = this.unreported.get(room)
        if (node !== group.self || decision === undefined) return
        this.unreported.delete(room)
        for (const trial of decision.trials) ruleRunner.record(trial)
        decision.order?.committed(decision.trials[0]!)
        if (decision.change !== null) group.changed(decision.change)
      }
    })
  }

  /** Whether the log needs a command from this node, even one without requests. */
  get isNeeded(): boolean {
    const log = this.rooms.log()
    if (log === null || !this.group.isLeader()) return false
    const { problem, records } = log
    if (records === null) return problem === null
    return this.isHost(records) && records.behind.size + records.backlog.rooms.length + (this.orders?.size ?? 0) > 0
  }

  /** Whether requests have to wait for the first leader, or for the log's records to begin. */
  get mustWait(): boolean {
    const log = this.rooms.log()
    return log?.records == null || (log.inForce === null && !this.group.isLeader())
  }

  /** The next of the two commands that begin the records, if this node should propose it. */
  conversion(): Command | null {
    const log = this.rooms.log()
    if (log === null || log.records !== null || !this.isNeeded) return null
    const base = log.isClosed && { base: log.base() }
    return { format: verdictFormat, node: this.group.self, wishes: [], ...base }
  }

  allows(request: CommittedRequest): boolean {
    const { blocked, hasRules, records } = this.rooms.log()!
    const room = roomOf(request)
    if (room === undefined) return true
    const state = this.rooms.present().get(room)
    if (request._tag === "actions" && state && this.ruleRunner.effectShares.isUsedUp(state, request)) return false
    // Without this node's verdict, a retry would run under the leader's rules and keep the next retry from having one.
    const isRetry = request._tag === "fault" && request.event._tag === "resumed"
    if (isRetry && records !== null && !this.isHost(records) && !isSettled(records, room)) return false
    return hasRules && !blocked.has(room)
  }

  /** The command for these requests, with verdicts and possibly one more request. Call it only if `mustWait` is false. */
  command(requests: ReadonlyArray<CommittedRequest>): Command {
    const log = this.rooms.log()!.records!
    const node = this.group.self
    const verdicts: Array<RoomVerdict> = []
    const command = { format: verdictFormat, node, rules: this.rooms.rules, wishes: requests, verdicts }
    let bytes = 0
    this.unreported.clear()
    for (const room of this.roomsToJudge(log, requests).slice(0, verdictsMax)) {
      const decision = this.ordered(log, room) ?? this.decisionOn(log, room, requests)
      const { change, outcomes, state, trials } = decision
      const base = log.stored.get(room)?.bytes
      const halt = trials.length === 0 ? null : this.ifLooping(trials.at(-1)!)
      if (halt !== null) return { ...command, wishes: [...requests, halt] }
      const record = state !== null && state !== log.rooms.get(room) ? recordOf(base, state) : undefined
      const problem = change?._tag === "stranded" && { problem: change.problem }
      const end = state?.ended === true && { end: endOf(state) }
      verdicts.push({
        room,
        asOf: log.backlog.position,
        outcomes,
        ...(record && { record, ...eventsOf(decision, this.orders !== null) }),
        ...end,
        ...problem
      })
      this.unreported.set(room, decision)
      bytes += (base ?? record?.bytes)?.length ?? 0
      if (bytes > stateBytesMax) break
    }
    return command
  }

  /** Every node runs the rules, so each retries the rooms that were suspended before it started. */
  due(): ReadonlyArray<CommittedRequestOf<"fault">> {
    const { game, ruleRunner } = this
    const isLeader = this.group.isLeader()
    const states = [...this.rooms.present().values()]
    const revision = revisionOf(game)
    if (this.rooms.log()?.records == null) return []
    if (revision !== this.started.revision) this.started = { revision, atMs: ruleRunner.policy().atMs }
    ruleRunner.survey(() => states)
    return states.flatMap((state) => this.dueIn(state, isLeader))
  }

  private dueIn(state: RoomState, mayEnd: boolean): ReadonlyArray<CommittedRequestOf<"fault">> {
    if ((state.suspended?.atMs ?? 0) > this.started.atMs) this.ruleRunner.retries.record(state)
    if (!mayEnd && state.suspended === undefined) return []
    return faultsOf(state, this.ruleRunner.due(state).filter(({ _tag }) => mayEnd || _tag === "resumed"))
  }

  private isHost({ reign }: RecordedRooms): boolean {
    return this.group.isLeader() && reign?.host === this.group.self && this.rooms.log()!.hasRules
  }

  /** Followers leave a backlog to the leader, so that a loop in it stalls only one node. */
  private roomsToJudge(log: RecordedRooms, requests: ReadonlyArray<CommittedRequest>): ReadonlyArray<RoomId> {
    const { backlog, behind, reign } = log
    if (reign === null || requests.some(({ _tag }) => _tag === "reigns")) return []
    const own = requests.flatMap((request) => roomOf(request) ?? [])
    const halted = new Set(requests.filter(isSuspension).map(roomOf))
    const rooms = this.isHost(log)
      ? [...backlog.rooms, ...own, ...behind, ...this.orders?.keys() ?? []]
      : own.filter((room) => isSettled(log, room))
    return [...new Set(rooms)].filter((room) => !halted.has(room))
  }

  private ordered(log: RecordedRooms, room: RoomId): Decision | null {
    const order = this.orders?.get(room)
    if (order === undefined || log.behind.has(room)) return null
    this.orders!.delete(room)
    const slot = log.slotOf(room)
    if (slot.state?.seq !== order.seq) return null
    const trial = this.trial.decide({ ...slot, drafts: order.drafts, reign: log.reign! }, this.ruleRunner.policy())
    return { change: null, events: trial.events, order, outcomes: [], state: trial.state, trials: [trial] }
  }

  /** Any other node's request can void a verdict on new ones. A leader's duties must not depend on that. */
  private decisionOn(log: RecordedRooms, room: RoomId, requests: ReadonlyArray<CommittedRequest>): Decision {
    const { game, isInput } = this
    const slot = log.slotOf(room)
    const waiting = log.backlog.of(room)
    const renewal = log.behind.has(room)
      ? this.renewals.of(slot.state!, log.epoch!, this.ruleRunner.policy().atMs)
      : null
    const { change = null, state = slot.state } = renewal ?? {}
    if (change === null ? this.rooms.log()!.blocked.has(room) : change._tag === "stranded" || change._tag === "aside") {
      return { change, state, trials: [], events: [], outcomes: waiting.map(() => "nothing") }
    }
    const own = requests.filter((request) => roomOf(request) === room).map((request) => ({
      node: this.group.self,
      wish: request
    }))
    const toJudge = renewal !== null || waiting.length > 0 ? waiting : own
    if (state !== null) this.awayTimes.update(state, this.nowMs())
    const context: Context = {
      rules: game,
      isInput,
      seating: seatingBy(({ seat }) => this.awayTimes.awayMs(room, seat)),
      reign: log.reign!,
      moderator: log.moderator
    }
    // A suspended room would refuse the moves that have waited for this epoch, so its retry comes first.
    const retries = renewal === null
      ? []
      : this.dueIn(renewal.state, false).map((request) => ({ node: this.group.self, wish: request }))
    const first = renewal === null ? [] : [renewal.event]
    if (change === null) this.ruleRunner.recorder.tapes.branch(slot.state, first, state)
    const judgement = judge(context, { ...slot, state }, [...retries, ...toJudge], (one) => this.decide(one))
    const events = change === null ? [...first, ...judgement.trials.flatMap((trial) => trial.events)] : []
    return { change, events, ...judgement, outcomes: judgement.outcomes.slice(retries.length) }
  }

  private decide(proposal: Proposal): Verdict | null {
    const { game, ruleRunner } = this
    const { drafts, room, state } = proposal
    if (state === null && this.unopenable.get(room) === revisionOf(game)) {
      return Object.assign(new Verdict(proposal), { isSeatRefused: true })
    }
    if (drafts[0]!._tag === "resumed" && state?.suspended?.loopsIn === revisionOf(game)) return null
    const isHeld = state === null ? ruleRunner.awaitsPeer(room) : ruleRunner.isHeld(state)
    // A room that is held for another node's loop is waiting for that node's suspension, which runs no rule.
    if (isHeld && drafts[0]!._tag !== "suspended") return null
    const named = drafts.map((draft) => draft._tag === "opened" ? { ...draft, rules: this.rooms.rules } : draft)
    const verdict = ruleRunner.reporting((enter) => {
      enter(room)
      return this.trial.decide({ ...proposal, drafts: named }, ruleRunner.policy())
    })
    ruleRunner.recorder.tapes.branch(state, verdict.events, verdict.state)
    return verdict
  }

  /** The log has moved on during a loop, so a verdict would be void. A suspension replaces the waiting requests. */
  private ifLooping(trial: Verdict): CommittedRequestOf<"fault"> | null {
    const loop = loopIn(trial)
    const { room, state } = trial.proposal
    if (loop === undefined) return null
    const loopsIn = revisionOf(this.game)
    const { atMs } = this.ruleRunner.policy()
    this.ruleRunner.record(trial)
    if (state === null) setBounded(this.unopenable, room, loopsIn, roomsMax)
    const attempt = state === null ? { seed: -1, restarts: 0 } : attemptOf(state)
    const saved = storedWith(loop.recording, state, smallBytesMax)
    return { _tag: "fault", room, ...attempt, event: { _tag: "suspended", rule: loop.rule, loopsIn, atMs, ...saved } }
  }
}
