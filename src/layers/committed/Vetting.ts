/**
 * Supplies the verdicts that the requests in a committed log wait for. A node tries its own requests, and proposes them
 * together with the verdict. If another request for the room comes in between, that verdict is void, and the leader
 * tries them again in the log's order.
 */
import { setBounded } from "../../core/BoundedMap.ts"
import { judge, type Judgement, loopIn } from "../../core/committed/Judging.ts"
import { type CommittedRooms, isSuspension, roomOf } from "../../core/CommittedRooms.ts"
import { revisionOf } from "../../core/faults/Revision.ts"
import type { Supervisor } from "../../core/faults/Supervisor.ts"
import { attemptOf } from "../../core/faults/Suspended.ts"
import { type Proposal, Verdict } from "../../core/faults/Trial.ts"
import type { AnyRules, Draft, RoomState } from "../../core/Room.ts"
import { type Command, type RoomVerdict, verdictFormat, type Wish, type WishOf } from "../../protocol/Committed.ts"
import { roomsMax } from "../../protocol/Event.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { RoomsService } from "./Rooms.ts"

export interface Membership {
  readonly self: PeerId
  readonly isLeader: () => boolean
  /** Whether every member of the group is known to read verdicts. */
  readonly isSupported: () => boolean
}

const isFaultEvent = (draft: Draft): draft is WishOf<"fault">["event"] =>
  draft._tag === "suspended" || draft._tag === "resumed" || draft._tag === "restarted" || draft._tag === "ended"

/** The requests that log the supervisor's events. */
export const faultsOf = (state: RoomState, drafts: ReadonlyArray<Draft>): ReadonlyArray<WishOf<"fault">> =>
  drafts.filter(isFaultEvent).map((event) => ({ _tag: "fault", room: state.room, ...attemptOf(state), event }))

export class Vetting {
  /** When this process began to run its present rules, in milliseconds since 1970. */
  private started: { readonly revision: string; readonly atMs: number }
  /** The trials behind the command in flight. Their failures are reported only if their verdict counts. */
  private readonly unreported = new Map<RoomId, Judgement["trials"]>()
  /** The revision under which `initial` has looped for a room. */
  private readonly unopenable = new Map<RoomId, string>()

  constructor(
    private readonly group: Membership,
    private readonly game: AnyRules,
    private readonly rooms: RoomsService,
    readonly supervisor: Supervisor
  ) {
    this.started = { revision: revisionOf(game), atMs: supervisor.policy().atMs }
    rooms.watch({
      judged: (room, node, count) => {
        if (node !== group.self) return
        for (const [at, trial] of this.unreported.get(room) ?? []) if (at < count) supervisor.record(trial)
        this.unreported.delete(room)
      }
    })
  }

  /** Whether the log needs a command from this node, even one without requests. Only a leader knows all members. */
  get isNeeded(): boolean {
    const log = this.rooms.log()
    if (log === null || !this.group.isLeader()) return false
    return log.hasVerdicts ? log.backlog.rooms.some((room) => !log.blocked.has(room)) : this.group.isSupported()
  }

  /** A node must not draw conclusions from the outdated state of a blocked room, but its clients may play on. */
  allows(wish: Wish): boolean {
    const [log, room] = [this.rooms.log(), roomOf(wish)]
    const isNew = ["fault", "lacks", "part"].includes(wish._tag) || (wish._tag === "absent" && room !== undefined)
    if (isNew && log?.hasVerdicts !== true) return false
    if (room === undefined || log?.blocked.has(room) !== true) return true
    return log.rooms.has(room) && wish._tag !== "fault" && !("reign" in wish)
  }

  /** The command for these requests, with up to `bytesMax` bytes of verdicts or with one more request. */
  command(wishes: ReadonlyArray<Wish>, bytesMax: number): Command {
    const [log, node] = [this.rooms.log(), this.group.self]
    if (log?.hasVerdicts !== true) return { ...(this.isNeeded && { format: verdictFormat }), node, wishes }
    const verdicts: Array<RoomVerdict> = []
    let bytes = 0
    this.unreported.clear()
    for (const room of this.roomsToJudge(log, wishes)) {
      const own = wishes.filter((wish) => roomOf(wish) === room).map((wish) => ({ node, wish }))
      const steps = [...log.backlog.of(room), ...own].map((request) => log.stepOf(request.node, request.wish))
      const { trials, ...result } = judge(log.context, log.slotOf(room), steps, (one) => this.decide(log, one))
      const halt = trials.length === 0 ? null : this.ifLooping(trials.at(-1)![1])
      if (halt !== null) return { format: verdictFormat, node, wishes: [...wishes, halt], verdicts }
      const verdict = { room, asOf: log.backlog.position, ...result }
      if ((bytes += encodeBody(verdict, "msgpack").length) > bytesMax) break
      verdicts.push(verdict)
      this.unreported.set(room, trials)
    }
    return { format: verdictFormat, node, wishes, verdicts }
  }

  /** Every node runs the rules, so each retries the rooms that were suspended before it started. */
  due(): ReadonlyArray<WishOf<"fault">> {
    const [{ game, supervisor }, isLeader] = [this, this.group.isLeader()]
    const [states, revision] = [[...this.rooms.present().values()], revisionOf(game)]
    if (this.rooms.log()?.hasVerdicts !== true) return []
    if (revision !== this.started.revision) this.started = { revision, atMs: supervisor.policy().atMs }
    supervisor.survey(() => states)
    return states.flatMap((state) => {
      if ((state.suspended?.atMs ?? 0) > this.started.atMs) supervisor.retries.record(state)
      if (!isLeader && state.suspended === undefined) return []
      return faultsOf(state, supervisor.due(state).filter(({ _tag }) => isLeader || _tag === "resumed"))
    })
  }

  /** Followers leave a backlog to the leader, so that a loop in it stalls only one node. */
  private roomsToJudge({ backlog, blocked, reign }: CommittedRooms, wishes: ReadonlyArray<Wish>): Array<RoomId> {
    if (reign === null || wishes.some(({ _tag }) => _tag === "reigns")) return []
    const own = wishes.flatMap((wish) => roomOf(wish) ?? []).filter((room) => backlog.of(room).length === 0)
    const halted = new Set(wishes.filter(isSuspension).map(roomOf))
    return [...new Set([...this.group.isLeader() ? backlog.rooms : [], ...own])]
      .filter((room) => !blocked.has(room) && !halted.has(room))
  }

  private decide({ trial }: CommittedRooms, proposal: Proposal): Verdict | null {
    const [{ game, supervisor }, { drafts, room, state }] = [this, proposal]
    if (state === null && this.unopenable.get(room) === revisionOf(game)) {
      return Object.assign(new Verdict(proposal), { isSeatRefused: true })
    }
    if (drafts[0]!._tag === "resumed" && state?.suspended?.loopsIn === revisionOf(game)) return null
    if (state !== null && supervisor.isHeld(state)) return null
    const verdict = trial.decide(proposal, { ...supervisor.policy(), hasVerdicts: true })
    if (verdict.isUndecided) supervisor.record(verdict)
    return verdict
  }

  /** The log has moved on during a loop, so a verdict would be void. A suspension needs none. */
  private ifLooping(trial: Verdict): WishOf<"fault"> | null {
    const [loop, { room, state }] = [loopIn(trial), trial.proposal]
    if (loop === undefined) return null
    const [loopsIn, { atMs }] = [revisionOf(this.game), this.supervisor.policy()]
    this.supervisor.record(trial)
    if (state === null) setBounded(this.unopenable, room, loopsIn, roomsMax)
    const attempt = state === null ? { seed: -1, restarts: 0 } : attemptOf(state)
    return { _tag: "fault", room, ...attempt, event: { _tag: "suspended", rule: loop.rule, loopsIn, atMs } }
  }
}
