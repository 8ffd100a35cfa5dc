/**
 * A committed log has no host that could try each event, so every node tries its own requests before it proposes them.
 * The log then holds the verdict, which stays the same when corrected rules replay it, and never holds a loop.
 */
import type { CommittedRooms } from "../../core/CommittedRooms.ts"
import { revisionOf } from "../../core/faults/Revision.ts"
import type { Supervisor } from "../../core/faults/Supervisor.ts"
import { attemptOf } from "../../core/faults/Suspended.ts"
import type { Verdict } from "../../core/faults/Trial.ts"
import type { AnyRules, Draft, RoomState } from "../../core/Room.ts"
import { type Command, verdictFormat, type Wish, type WishOf } from "../../protocol/Committed.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { RoomsService } from "./Rooms.ts"

/** What becomes of a request: it is proposed in this form, refused, or dropped until its client repeats it. */
export interface Vetted {
  readonly wish: Wish | "refused" | null
  /** Proposed before it. */
  readonly halt?: WishOf<"fault">
}

const isFaultEvent = (draft: Draft): draft is WishOf<"fault">["event"] =>
  draft._tag === "suspended" || draft._tag === "resumed" || draft._tag === "restarted" || draft._tag === "ended"

/** The requests that log the supervisor's events. */
export const faultsOf = (state: RoomState, drafts: ReadonlyArray<Draft>): ReadonlyArray<WishOf<"fault">> =>
  drafts.filter(isFaultEvent).map((event) => ({ _tag: "fault", room: state.room, ...attemptOf(state), event }))

const vetted = (wish: Wish, { events, failures, isSeatRefused, isUndecided, proposal }: Verdict): Vetted => {
  if (isUndecided || isSeatRefused) return { wish: isUndecided ? null : "refused" }
  if (failures.length === 0) return { wish }
  const [halt] = faultsOf(proposal.state!, events.map(({ seq: _, ...draft }) => draft))
  // This node is behind its client, and has judged the move by an outdated state.
  if (wish._tag === "actions" && wish.since > proposal.state!.seq && halt === undefined) return { wish: null }
  if (wish._tag === "fault") return { wish: halt ?? null }
  if (halt !== undefined) return { halt, wish }
  const failed = events.find((event) => event._tag === "actions")?.failed?.map(([index]) => index)
  return { wish: wish._tag === "actions" && failed !== undefined ? { ...wish, failed } : null }
}

export class Vetting {
  /** When this process began to run its present rules, in milliseconds since 1970. */
  private started: { readonly revision: string; readonly atMs: number }

  /** `isSupported`: whether every member of the group is known to read verdicts. */
  constructor(
    private readonly self: PeerId,
    private readonly game: AnyRules,
    private readonly rooms: RoomsService,
    readonly supervisor: Supervisor,
    private readonly isSupported: () => boolean
  ) {
    this.started = { revision: revisionOf(game), atMs: supervisor.policy().atMs }
  }

  /** The first command with these fields switches the log to verdicts. */
  header(): Pick<Command, "atMs" | "format"> {
    const isOn = this.rooms.log()?.hasVerdicts === true || this.isSupported()
    return isOn ? { format: verdictFormat, atMs: this.supervisor.policy().atMs } : {}
  }

  /** Returns a function that tries the requests of one command, in order. */
  begin(): (wish: Wish) => ReadonlyArray<Vetted> {
    const [{ self, supervisor }, header, log] = [this, this.header(), this.rooms.log()]
    if (log === null || header.format === undefined) return (wish) => [{ wish: wish._tag === "fault" ? null : wish }]
    const verdicts: Array<Verdict> = []
    const scratch = log.fork({ ...supervisor.policy(), hasVerdicts: true }, (verdict) => verdicts.push(verdict))
    return (wish) => {
      if (this.mustWait(scratch, wish)) return [{ wish: null }]
      scratch.apply({ ...header, node: self, wishes: [wish] })
      for (const verdict of verdicts) supervisor.record(verdict)
      const all = verdicts.splice(0).map((verdict) => vetted(wish, verdict))
      if (all.length <= 1) return [all[0] ?? { wish }]
      // The request concerns several rooms.
      const halts = all.flatMap(({ halt }): Array<Vetted> => halt === undefined ? [] : [{ halt, wish: null }])
      return [...halts, { wish: all.every((one) => one.wish === wish) ? wish : null }]
    }
  }

  /** Every node runs the rules, so each retries the rooms that were suspended before it started. */
  due(isLeader: boolean): ReadonlyArray<WishOf<"fault">> {
    const { game, supervisor } = this
    const [states, revision] = [[...this.rooms.present().values()], revisionOf(game)]
    if (revision !== this.started.revision) this.started = { revision, atMs: supervisor.policy().atMs }
    supervisor.survey(() => states)
    return states.flatMap((state) => {
      if ((state.suspended?.atMs ?? 0) > this.started.atMs) supervisor.retries.record(state)
      if (!isLeader && state.suspended === undefined) return []
      return faultsOf(state, supervisor.due(state).filter(({ _tag }) => isLeader || _tag === "resumed"))
    })
  }

  private mustWait({ rooms }: CommittedRooms, wish: Wish): boolean {
    const state = "room" in wish ? rooms.get(wish.room) : undefined
    if (state === undefined || wish._tag === "fault" || wish._tag === "quit") return false
    return this.supervisor.isHeld(state)
  }
}
