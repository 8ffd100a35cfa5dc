/**
 * A node's policy for rules that fail, which all engines share. Synchronous.
 *
 * A loop silences its host for long enough to be replaced, and the player then repeats the move at the next host. So a node
 * whose trial is slow tells its peers, from within the rule, and they hold that room back. Either the rule returns and the
 * room is released, or the node interrupts it and asks its successor to suspend the room.
 */
import { currentEdition, roomsMax } from "../../../protocol/Event.ts"
import { mainRoom, type PeerId, type RoomId } from "../../../protocol/Ids.ts"
import type { PackedRecording } from "../../../protocol/Recording.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import type { Attempt, Cause } from "../../../protocol/Suspension.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import type { Draft, RoomState } from "../../room/Room.ts"
import { attemptOf, begun, isAttempt } from "../../room/Suspended.ts"
import { PlayStop } from "../backend/PlayStop.ts"
import { summariesOf } from "../backend/Summaries.ts"
import { type Named, Recorder, storedWith } from "../recording/Recorder.ts"
import { fromStore, smallBytesMax } from "../recording/Stored.ts"
import { EffectShares } from "../sequencer/EffectShares.ts"
import { Applier } from "./Applier.ts"
import { developmentOf } from "./Development.ts"
import { Retries } from "./Retries.ts"
import { revisionOf } from "./Revision.ts"
import { type CheckedRules, stateBytesMax } from "./StateCheck.ts"
import { attempt, attemptEach, Failed, limitMs, observed, RuleTimeout } from "./TimeLimit.ts"
import { callsRules, type Failure, haltOf, type Policy, type Proposal, Trial, Verdict } from "./Trial.ts"
import { ViewCache } from "./ViewCache.ts"

/** A node's reason to have a room suspended. */
export interface Halt extends Attempt, Cause {
  readonly room: RoomId
}

export interface Dependencies {
  readonly self: PeerId
  readonly rules: RulesId
  /** Whether somebody runs this node who can deploy a fix, and whether its rooms would survive that. */
  readonly hasOperator: boolean
  readonly isStored: boolean
  /** Monotonic milliseconds, and milliseconds since 1970. */
  readonly nowMs: () => number
  readonly wallMs: () => number
  readonly failed: (failure: Failure, state: RoomState | null) => void
  readonly failedAlone: (room: RoomId, thrown: unknown) => void
  readonly requestHalt: (loop: Halt) => void
  /** Tells the peers that a trial in this room is slow, or has now ended without a loop. It must not wait. */
  readonly reportSlow: (room: RoomId, isRunning: boolean) => void
  readonly held?: (room: RoomId) => void
  readonly resumed: (room: RoomId) => void
}

/** One bug can suspend all rooms in one tick, whose events share a message. Beyond this size, rooms wait for the next tick. */
const savedBytesMax = 256 * 1024
const surveyEveryMs = 1_000
/** A view that fails usually does so at every tick. */
const viewReportEveryMs = 60_000

const none: ReadonlyArray<Draft> = []

const savedBytesOf = ({ proposal, state }: Verdict): number => {
  const recording = state?.suspended?.recording
  return recording === undefined || recording === proposal.state?.suspended?.recording ? 0 : recording.length
}

export class RuleRunner {
  readonly retries: Retries
  readonly views: ViewCache
  readonly applier: Applier
  readonly recorder: Recorder
  readonly stop: PlayStop
  readonly effectShares = new EffectShares()
  private readonly trial: Trial
  private readonly loops = new Map<RoomId, Halt & { readonly isAtStart: boolean }>()
  private readonly holds = new Map<RoomId, { readonly by: PeerId; readonly untilMs: number; isLogged: boolean }>()
  private readonly viewReportedAtMs = new Map<RoomId, number>()
  private surveyedAtMs = -Infinity
  private viewsCheckedAtMs = -Infinity

  constructor(private readonly game: CheckedRules & Named, private readonly deps: Dependencies) {
    this.stop = new PlayStop(deps.nowMs)
    this.recorder = new Recorder(game, deps.wallMs)
    this.trial = new Trial(game, stateBytesMax, this.recorder)
    this.retries = new Retries(game, deps.wallMs, deps.nowMs)
    this.views = new ViewCache(game, deps.self, { failed: this.viewFailed, loops: this.isLooping })
    this.applier = new Applier(game, this.views, deps.failedAlone, this.recorder)
  }

  /** Whether players may give up a failed game for a new one. */
  get allowsRestart(): boolean {
    return !this.deps.hasOperator
  }

  policy(): Policy {
    const { hasOperator, isStored, wallMs } = this.deps
    return {
      atMs: Math.max(0, Math.round(wallMs())),
      disposable: hasOperator && !isStored ? mainRoom : null
    }
  }

  /** Takes a peer's `reportSlow`. If that peer is never heard again, the room gets its turn after all. */
  onSlow(by: PeerId, room: RoomId, isRunning: boolean): void {
    const known = this.holds.get(room)
    const nowMs = this.deps.nowMs()
    const isLogged = known !== undefined && known.isLogged && nowMs < known.untilMs
    if (isRunning) setBounded(this.holds, room, { by, untilMs: nowMs + 3 * limitMs(), isLogged }, roomsMax)
    else if (known?.by === by) this.holds.delete(room)
  }

  /** Whether a peer's rules may be looping in this room. */
  awaitsPeer(room: RoomId): boolean {
    const hold = this.holds.size === 0 ? undefined : this.holds.get(room)
    if (hold === undefined || this.deps.nowMs() >= hold.untilMs) return false
    if (!hold.isLogged) this.deps.held?.(room)
    hold.isLogged = true
    return true
  }

  /** Runs trials, and reports the slow ones to the peers. `run` calls `enter` before it turns to a room. */
  reporting<A>(run: (enter: (room: RoomId) => void) => A): A {
    const reported = new Set<RoomId>()
    let current: RoomId
    const result = observed({
      slow: () => {
        reported.add(current)
        this.deps.reportSlow(current, true)
      },
      interrupted: () => reported.delete(current)
    }, () => run((room) => void (current = room)))
    for (const room of reported) this.deps.reportSlow(room, false)
    return result
  }

  /** Whether the room must get no ticks or moves for now. */
  isHeld({ room, suspended }: RoomState): boolean {
    if (this.stop.isOn || developmentOf(this.game)?.status() === "switching") return true
    return suspended === undefined && this.awaitsPeer(room)
  }

  /** Tries the proposals, which must be for different rooms. */
  judge(proposals: ReadonlyArray<Proposal>): ReadonlyArray<Verdict> {
    const { trial } = this
    if (!proposals.some(({ drafts }) => callsRules(drafts))) {
      return proposals.map((proposal) => this.logged(trial.decide(this.marked(proposal), this.policy())))
    }
    const verdicts = proposals.map((proposal) => new Verdict(this.marked(proposal)))
    this.reporting((enter) => this.tryAll(verdicts, enter))
    for (const verdict of verdicts) this.record(this.logged(verdict))
    if (this.game.Summary !== undefined) this.checkSummaries(verdicts)
    return verdicts
  }

  /** Reports a verdict's failures, and remembers what must not be tried again. */
  record(verdict: Verdict): void {
    const { failures, proposal: { drafts, room }, state } = verdict
    if (drafts[0]?._tag === "resumed" && failures.length === 0) this.deps.resumed(room)
    for (const failure of failures) this.report(state, failure)
    if (failures.length > 0 && state !== null) this.retries.record(state)
  }

  /** The events that a failure outside the room's log leads to, such as that of a bot. */
  halt(state: RoomState, rule: string, thrown: unknown): ReadonlyArray<Draft> {
    const halt = haltOf(this.game, { room: state.room, rule, thrown }, this.policy())
    const recording = this.report(state, { room: state.room, rule, event: null, thrown, result: halt._tag })
    if (halt._tag === "ended") return [halt]
    this.retries.record(begun(state, { ...halt, seq: state.seq }))
    return [{ ...halt, ...storedWith(recording, state, smallBytesMax) }]
  }

  /** The events that take the place of the room's next tick, if any. */
  due(state: RoomState): ReadonlyArray<Draft> {
    if (state.suspended === undefined) {
      return this.retries.whileBroken(state) ?? (state.room === mainRoom ? this.ifUnviewable(state) : none)
    }
    const draft = this.retries.due(state)
    return draft === null || (draft._tag === "resumed" && this.awaitsPeer(state.room)) ? [] : [draft]
  }

  /** Decides on a node's request to suspend a room. That node may have other rules, whose failure says nothing about these. */
  onHalt(state: RoomState, { loopsIn, recording, rule, ...attempt }: Omit<Halt, "room">): ReadonlyArray<Draft> {
    if (loopsIn === undefined) {
      const view = state.suspended === undefined ? this.views.shared(state) : null
      return view instanceof Failed ? this.halt(state, "view", view.thrown) : []
    }
    const isNews = isAttempt(state, attempt) && loopsIn === revisionOf(this.game) &&
      state.suspended?.loopsIn !== loopsIn
    if (!isNews) return []
    const failure = { room: state.room, rule, event: null, thrown: new RuleTimeout(), result: "suspended" } as const
    const halt = haltOf(this.game, failure, this.policy())
    if (halt._tag === "ended") return [halt]
    // Only the sender knows the event at which the rule has looped.
    if (recording !== undefined && typeof fromStore(recording, state) !== "string") return [{ ...halt, recording }]
    return [{ ...halt, ...storedWith(this.recorder.ofFailure(failure, state), state, smallBytesMax) }]
  }

  /** Call while this node has no view of a room. Its players cannot stay, so only a suspension keeps their seats. */
  unviewable(state: RoomState): void {
    const hasPlayer = state.seats.some(({ awaySince, node }) => awaySince === null && node === this.deps.self)
    if (hasPlayer && state.suspended === undefined) {
      this.deps.requestHalt({ room: state.room, rule: "view", ...attemptOf(state) })
    }
  }

  /** Decides on a player's request to start again. */
  onRestart(state: RoomState, wanted: Attempt): ReadonlyArray<Draft> {
    if (!this.allowsRestart || !isAttempt(state, wanted) || this.loopsAtStart(state.room)) return []
    if (state.suspended === undefined && !(this.views.shared(state) instanceof Failed)) return []
    return [{ _tag: "restarted", atMs: this.policy().atMs }]
  }

  /** Call often, with the rooms that this node hosts. */
  survey(hosted: () => ReadonlyArray<RoomState>): void {
    const nowMs = this.deps.nowMs()
    if (nowMs - this.surveyedAtMs < surveyEveryMs) return
    this.surveyedAtMs = nowMs
    this.retries.limit(hosted().filter((state) => state.suspended !== undefined && !state.ended))
  }

  /** The result of the game's `outcome` for each room, or null where it fails. */
  outcomes(states: ReadonlyArray<RoomState>): ReadonlyArray<ReturnType<CheckedRules["outcome"]> | null> {
    const tasks = states.map((state) => () => this.isLooping(state, "scores") ? null : this.game.outcome(state.game))
    return attemptEach(tasks).map((result, at) => {
      if (!(result instanceof Failed)) return result
      this.viewFailed(states[at]!, "scores", result.thrown)
      return null
    })
  }

  private tryAll(verdicts: ReadonlyArray<Verdict>, enter: (room: RoomId) => void): void {
    const { trial, views } = this
    const policy = this.policy()
    const watched = verdicts.filter(({ proposal }) => views.isWanted(proposal.room))
    const results = attemptEach<void>([
      ...verdicts.map((verdict) => () => {
        enter(verdict.proposal.room)
        if (!this.isUnopenable(verdict)) trial.run(verdict)
      }),
      ...watched.map((verdict) => () => {
        enter(verdict.proposal.room)
        if (verdict.states.length > 0) views.prepare(verdict.state!)
      })
    ])
    let savedBytes = 0
    results.forEach((result, at) => {
      const verdict = verdicts[at] ?? watched[at - verdicts.length]!
      enter(verdict.proposal.room)
      if (at < verdicts.length) savedBytes += this.complete(verdict, result, policy, savedBytes < savedBytesMax)
      else if (result instanceof Failed) views.notPrepared(verdict.state!, result)
    })
  }

  /** Deals with the result of a verdict's first run, and returns the size of the recording that it adds to the log. */
  private complete(verdict: Verdict, result: unknown, policy: Policy, maySave: boolean): number {
    const isLoop = result instanceof Failed && result.thrown instanceof RuleTimeout
    if (!maySave && !isLoop && (result instanceof Failed || savedBytesOf(verdict) > 0)) verdict.clear()
    else if (result instanceof Failed) this.trial.salvage(verdict, result, policy)
    return savedBytesOf(verdict)
  }

  private logged(verdict: Verdict): Verdict {
    if (verdict.events.length === 0) return verdict
    this.recorder.logged(verdict.proposal.state, verdict.events, verdict.state!)
    this.effectShares.logged(verdict.events, verdict.state!)
    return verdict
  }

  /** From a reign's first event on, its log names these rules, the edition and the date, and says that every event has been tried. */
  private marked(proposal: Proposal): Proposal {
    const first = proposal.drafts[0]
    if (first?._tag !== "opened" && first?._tag !== "reigned") return proposal
    // The `timed` event that follows dates such a room, and must see that its timers were set to run at their dates.
    const keepsDates = proposal.state?.dated === undefined && proposal.state?.time?.deadlineMs != null
    const date = keepsDates && first._tag === "reigned" ? {} : { dateMs: this.policy().atMs }
    const named = { ...first, isTried: true, rules: this.deps.rules, edition: currentEdition, ...date } as const
    return { ...proposal, drafts: [named, ...proposal.drafts.slice(1)] }
  }

  /** A listing leaves out the summaries that fail, so this reports them. Ticks are too frequent to be checked. */
  private checkSummaries(verdicts: ReadonlyArray<Verdict>): void {
    for (const { events, state } of verdicts) {
      if (events.every(({ _tag }) => _tag === "tick") || this.isLooping(state!, "summary")) continue
      const result = attempt(() => summariesOf(this.game, state!))
      if (result instanceof Failed) this.viewFailed(state!, "summary", result.thrown)
    }
  }

  /** There is no room that could record a loop in `setup`, or be held back for it. */
  private isUnopenable(verdict: Verdict): boolean {
    const { room, state } = verdict.proposal
    if (state !== null) return false
    verdict.isSeatRefused = this.loopsAtStart(room)
    verdict.isUndecided = !verdict.isSeatRefused && this.awaitsPeer(room)
    return verdict.isSeatRefused || verdict.isUndecided
  }

  private loopsAtStart(room: RoomId): boolean {
    const loop = this.loops.get(room)
    return loop?.isAtStart === true && loop.loopsIn === revisionOf(this.game)
  }

  /** Nobody can repair or restart a disposable room, so it makes way for a new one if it cannot be shown. */
  private ifUnviewable(state: RoomState): ReadonlyArray<Draft> {
    const { hasOperator, isStored, nowMs } = this.deps
    if (!hasOperator || isStored || state.closing === true || nowMs() - this.viewsCheckedAtMs < surveyEveryMs) return []
    this.viewsCheckedAtMs = nowMs()
    const result = attempt(() => {
      this.views.verify(state)
      this.game.outcome(state.game)
    })
    return result instanceof Failed ? this.halt(state, "view", result.thrown) : []
  }

  private report(state: RoomState | null, failure: Failure): PackedRecording {
    const { recording = this.recorder.ofFailure(failure, state), room, rule, thrown } = failure
    this.recorder.save(recording, state)
    this.deps.failed({ ...failure, recording }, state)
    if (!(thrown instanceof RuleTimeout)) return recording
    const loop = {
      room,
      rule,
      loopsIn: revisionOf(this.game),
      ...(state ? attemptOf(state) : { seed: 0, restarts: 0 })
    }
    setBounded(
      this.loops,
      room,
      { ...loop, isAtStart: state === null || failure.event?._tag === "restarted" },
      roomsMax
    )
    if (state !== null) {
      this.deps.requestHalt({ ...loop, ...storedWith(recording, failure.before ?? state, smallBytesMax) })
    }
    return recording
  }

  private readonly isLooping = (state: RoomState, rule: string): boolean => {
    const own = this.loops.size === 0 ? undefined : this.loops.get(state.room)
    const cause = own?.rule === rule && isAttempt(state, own) ? own : state.suspended
    return cause?.loopsIn !== undefined && cause.rule === rule && cause.loopsIn === revisionOf(this.game)
  }

  readonly viewFailed = (state: RoomState, rule: string, thrown: unknown): void => {
    const { room } = state
    const nowMs = this.deps.nowMs()
    const isLoop = thrown instanceof RuleTimeout
    // A developer needs to hear of it again after each save.
    const everyMs = developmentOf(this.game) === undefined ? viewReportEveryMs : surveyEveryMs
    if (!isLoop && nowMs - (this.viewReportedAtMs.get(room) ?? -Infinity) < everyMs) return
    setBounded(this.viewReportedAtMs, room, nowMs, roomsMax)
    this.report(state, { room, rule, event: null, thrown, result: isLoop ? "suspended" : "ignored" })
  }
}
