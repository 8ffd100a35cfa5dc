/**
 * Tries a room's next events before they enter its log. States are immutable, so a failure leaves nothing to undo: an
 * action, a join or a backend's change is refused, and anything else suspends the room. The log gets only events that have
 * succeeded.
 */
import type { Event, EventOf } from "../../../protocol/Event.ts"
import type { RoomId, Seq } from "../../../protocol/Ids.ts"
import type { PackedRecording } from "../../../protocol/Recording.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import { ruleLengthMax } from "../../../protocol/Suspension.ts"
import { asStored } from "../../data/StoredForm.ts"
import { withFailed } from "../../room/Actions.ts"
import type { Tried } from "../../room/Applying.ts"
import { ruleOf } from "../../room/context/RuleNames.ts"
import * as Room from "../../room/Room.ts"
import { sharedView } from "../../room/Secrets.ts"
import { recordedFailure } from "../recording/Failures.ts"
import { type Recorder, storedWith } from "../recording/Recorder.ts"
import { developmentOf } from "./Development.ts"
import { isFatal, revisionOf } from "./Revision.ts"
import { type CheckedRules, StateCheck } from "./StateCheck.ts"
import { attempt, Failed, RuleTimeout } from "./TimeLimit.ts"

/** Events that a room should get. */
export interface Proposal {
  readonly room: RoomId
  /** Null if the first event opens the room. `end` is then the last event of the previous room of its name, if any. */
  readonly state: Room.RoomState | null
  readonly end?: { readonly seq: Seq } | null
  readonly drafts: ReadonlyArray<Room.Draft>
  readonly reign: ReignRef
}

export interface Policy {
  /** Milliseconds since 1970. */
  readonly atMs: number
  /** A room that ends instead of being suspended, because it reopens and no fix could find it. */
  readonly disposable: RoomId | null
}

export interface Failure {
  readonly room: RoomId
  readonly rule: string
  readonly event: Event | null
  readonly thrown: unknown
  readonly result: "refused" | "suspended" | "ended" | "ignored"
  /** A trial adds the room's last good state, and the recording if it has a recorder. */
  readonly before?: Room.RoomState | null
  readonly recording?: PackedRecording | undefined
}

/** The events for the log, each with the state after it. */
export class Verdict {
  events: Array<Event> = []
  states: Array<Room.RoomState> = []
  readonly failures: Array<Failure> = []
  /** The rules have failed to open the room or to seat a player. */
  isSeatRefused = false
  /** The room is held back, so nothing has been tried. */
  isUndecided = false
  /** The rule that is running, or that has returned the latest state. */
  rule = "step"

  constructor(readonly proposal: Proposal) {}

  get state(): Room.RoomState | null {
    return this.states.at(-1) ?? this.proposal.state
  }

  numbered(draft: Room.Draft): Event {
    return Room.numbered(draft, this.state ?? this.proposal.end ?? null)
  }

  clear(): void {
    this.events = []
    this.states = []
  }
}

/** A change of host gives every room such an event, and must not wait for as many time limits. */
export const callsRules = (events: ReadonlyArray<Pick<Event, "_tag">>): boolean =>
  events.some(({ _tag }) => _tag !== "reigned")

/** The events that are left out if the rules fail at them. The request is refused. */
const refusable: ReadonlySet<Event["_tag"]> = new Set([
  "seated",
  "adopted",
  "resumed",
  "restarted",
  "commanded",
  "removed",
  "finished",
  "placed",
  "continued"
])

/** How many errors of one batch enter the log. */
const errorsMax = 2

/** The event that follows a failure which cannot be refused. */
export const haltOf = (
  rules: Room.AnyRules,
  { room, rule, thrown }: Pick<Failure, "room" | "rule" | "thrown">,
  { atMs, disposable }: Policy
): Extract<Room.Draft, { readonly _tag: "ended" | "suspended" }> => {
  const isLoop = thrown instanceof RuleTimeout
  // A room that reopened would loop again.
  return isFatal(thrown) || (room === disposable && !isLoop)
    ? { _tag: "ended", why: "rules" }
    : { _tag: "suspended", atMs, rule, ...(isLoop && { loopsIn: revisionOf(rules) }) }
}

export class Trial {
  readonly states: StateCheck
  /** The game's rules, which record their names in the current verdict. */
  private readonly rules: Room.AnyRules
  private current: Verdict | null = null
  /** The states that the rules have returned during the current event. */
  private results: Array<readonly [rule: string, state: unknown]> = []

  constructor(
    private readonly game: CheckedRules,
    bytesMax: number,
    private readonly recorder: Recorder | null = null
  ) {
    this.states = new StateCheck(game, bytesMax)
    const enter = (rule: string): void => void (this.current!.rule = rule.slice(0, ruleLengthMax))
    const returned = <State>(state: State): State => {
      this.results.push([this.current!.rule, state])
      return state
    }
    const named: Partial<Room.AnyRules> & Tried = {
      confirmsStep: this.states.confirms,
      initial: (...given) => {
        enter("lobby.setup")
        return returned(game.initial(...given))
      },
      run: (state, call, room) => {
        enter(ruleOf(game, state, call))
        const result = game.run(state, call, room, enter)
        returned(result.state)
        return result
      },
      view: (state) => {
        enter("view")
        return game.view(state)
      },
      outcome: (state) => {
        const { rule } = this.current!
        enter("scores")
        const outcome = game.outcome(state)
        enter(rule)
        return outcome
      }
    }
    this.rules = Object.create(game, Object.getOwnPropertyDescriptors(named))
  }

  /** Applies all proposed events. Run it within a time limit, and pass a failure to `salvage`. */
  run(verdict: Verdict): void {
    verdict.clear()
    for (const draft of verdict.proposal.drafts) {
      const event = verdict.numbered(draft)
      const next = this.applied(verdict, event)
      if (typeof next === "string") return
      verdict.states.push(next)
      verdict.events.push(event)
    }
  }

  /** Completes a verdict whose `run` has failed. */
  salvage(verdict: Verdict, first: Failed, policy: Policy): void {
    const { drafts } = verdict.proposal
    const from = verdict.states.length = verdict.events.length
    for (const [at, draft] of drafts.slice(from).entries()) {
      const failed = at === 0 ? first : this.add(verdict, draft)
      if (failed !== null && !this.contain(verdict, draft, failed, policy)) return
    }
  }

  /** Both steps, for one proposal. */
  decide(proposal: Proposal, policy: Policy): Verdict {
    const verdict = new Verdict(proposal)
    const run = (): void => this.run(verdict)
    const result = callsRules(proposal.drafts) ? attempt(run) : run()
    if (result instanceof Failed) this.salvage(verdict, result, policy)
    return verdict
  }

  private applied(verdict: Verdict, event: Event): Room.RoomState | Room.Refusal {
    const { proposal, state } = this.current = verdict
    this.results = []
    // Only the trials for a log have a recorder. Others must not repeat what the rules have logged.
    const next = (this.recorder && developmentOf(this.game))
      ?.trying(proposal, state, event, Room.apply.bind(null, this.rules, state, event, proposal.reign))
      ?? Room.apply(this.rules, state, event, proposal.reign)
    if (typeof next !== "string" && next.suspended === undefined) {
      this.check(verdict, next)
      if (event._tag === "resumed" && state?.suspended?.rule === "view") sharedView(this.rules, next.game)
    }
    return next
  }

  /** An event may call several rules, and the first invalid result is to blame. */
  private check(verdict: Verdict, next: Room.RoomState): void {
    try {
      this.states.check(next, verdict.state)
    } catch (problem) {
      for (const [rule, state] of this.results) {
        verdict.rule = rule
        this.states.check({ ...next, game: asStored(state) }, verdict.state)
      }
      throw problem
    }
  }

  private add(verdict: Verdict, draft: Room.Draft): Failed | null {
    if (draft._tag === "seated" && verdict.state?.suspended !== undefined) return null
    const event = verdict.numbered(draft)
    const next = attempt(() => this.applied(verdict, event))
    if (next instanceof Failed) return next
    if (typeof next === "string") return null
    verdict.states.push(next)
    verdict.events.push(event)
    return null
  }

  /** Deals with an event that has failed. Returns whether the later ones are still wanted. */
  private contain(verdict: Verdict, draft: Room.Draft, { thrown }: Failed, policy: Policy): boolean {
    const { proposal: { room }, rule, state } = verdict
    const isLoop = thrown instanceof RuleTimeout
    const failure = { room, rule, thrown, event: verdict.numbered(draft) }
    // A loop stalls every room, so a player must not be able to repeat it.
    const isRefusable = !isLoop && !isFatal(thrown)
    if (state === null || (isRefusable && refusable.has(draft._tag))) {
      this.fail(verdict, { ...failure, result: draft._tag === "resumed" ? "suspended" : "refused" })
      verdict.clear()
      verdict.isSeatRefused = state === null || draft._tag === "seated" || draft._tag === "adopted"
      return false
    }
    if (isRefusable && draft._tag === "actions") return this.sift(verdict, draft, policy)
    const halt = haltOf(this.game, failure, policy)
    const recording = this.fail(verdict, { ...failure, result: halt._tag })
    this.add(verdict, halt._tag === "ended" ? halt : { ...halt, ...storedWith(recording, state) })
    // The event no longer reaches the rules, but its inputs, actions and answers still have to be acknowledged.
    if (state.suspended === undefined && !refusable.has(draft._tag)) this.add(verdict, draft)
    return true
  }

  /** Refuses the actions of a batch that fail, and applies the others. */
  private sift(verdict: Verdict, draft: Omit<EventOf<"actions">, "seq">, policy: Policy): boolean {
    let sifted = draft
    const errors: Array<NonNullable<typeof draft.errors>[number]> = []
    for (const [index, action] of draft.actions.entries()) {
      const event = verdict.numbered({ ...sifted, actions: sifted.actions.slice(0, index + 1) })
      const result = attempt(() => this.applied(verdict, event))
      if (!(result instanceof Failed)) continue
      if (result.thrown instanceof RuleTimeout) return this.contain(verdict, draft, result, policy)
      const { proposal: { room }, rule } = verdict
      const alone = verdict.numbered({ _tag: "actions", by: draft.by, actions: [action] })
      const failure = { room, rule, event: alone, thrown: result.thrown, result: "refused" } as const
      const { message, stack } = recordedFailure(failure)
      this.fail(verdict, failure, event)
      if (errors.length < errorsMax && !errors.some((one) => one.message === message)) {
        errors.push({ index, rule, message, stack })
      }
      sifted = withFailed(sifted, index)
    }
    // Only rules that are not pure can fail now. The sender then repeats the batch.
    return this.add(verdict, { ...sifted, errors }) === null
  }

  /** `tried` is the whole event, of which the report may quote only a part. */
  private fail(verdict: Verdict, failure: Failure, tried: Event | null = failure.event): PackedRecording | undefined {
    const recording = this.recorder?.ofFailure({ ...failure, event: tried }, verdict.proposal.state, verdict.events)
    verdict.failures.push({ ...failure, before: verdict.state, recording })
    return recording
  }
}
