/** Runs a definition's rules on an envelope, for each call that a room makes. */
import { isAnotherState } from "../../core/data/AnotherState.ts"
import { reasonOf } from "../../core/data/Refusal.ts"
import { isContainer } from "../../core/data/StateHash.ts"
import { type Command, noCommands } from "../../core/room/Commands.ts"
import { type FactRules, RoomFacts } from "../../core/room/context/RoomFacts.ts"
import { hasFinished } from "../../core/room/results/Finishers.ts"
import { sidesOf } from "../../core/room/results/Ranking.ts"
import { dueMarginMs } from "../../core/room/RoomTime.ts"
import type { RuleCall, SeatInput, Spectator, Transition } from "../../core/room/Rules.ts"
import { waitsFor, withoutMover } from "../../core/room/Turns.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import { playersMax, type Stage } from "../../protocol/Match.ts"
import { type Envelope, type Facts, type Timer, turnTimer } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import { adopted, changed, forget, mutableCopy } from "../twin/Twin.ts"
import { Call, type Occasion, refused } from "./Call.ts"
import { type Marked, marksOf, type Run } from "./Marks.ts"
import { hasTimers, type Named, type Plan } from "./Plan.ts"
import { withOrder } from "./PlayOrder.ts"
import { withFinalResult } from "./Results.ts"
import { TimerTable } from "./TimerTable.ts"

export interface Move {
  readonly move: string
  readonly arg?: unknown
  /** Its stamp, in a game with `rewind`. */
  readonly at?: number
}

/** Clients that predict call a rule without the room. */
type Room = RoomState | undefined

type Enter = ((rule: string) => void) | undefined

/** They become part of the room's state, so their text must not change. */
const notPlaying: Readonly<Record<Stage, string>> = {
  lobby: "The match has not started yet.",
  starting: "The match has not started yet.",
  countdown: "The match has not started yet.",
  playing: "You are not playing in this match.",
  frozen: "The match is paused.",
  resuming: "The match is paused.",
  over: "The match is over."
}

export const checkSynchronous = (rule: string, returned: unknown): void => {
  if (!(returned instanceof Promise)) return
  returned.catch(() => {})
  throw new TypeError(`${rule} returned a Promise, but a rule cannot wait. Use a timer, or an effect with onAnswer.`)
}

const checkReturned = (call: Call, rule: string, returned: unknown): void => {
  checkSynchronous(rule, returned)
  if (returned !== "INVALID_MOVE" || call.logFormat === "earlier") return
  throw new TypeError(`${rule} returned boardgame.io's INVALID_MOVE. Use ctx.refuse("the reason") instead.`)
}

const unchanged = (state: Envelope, refusal: string | null = null): Transition => (
  { state, commands: noCommands, refusal, hasReadClock: false }
)

/** An envelope on its way through the rules of one event. */
class Progress {
  envelope: Envelope
  private commands: ReadonlyArray<Command> = noCommands
  private refusal: string | null = null
  private hasReadClock = false
  private hasBegunTurn = false
  private hasKnockedOut = false
  /** The points whose past the rules have given up. */
  private forgotten: ReadonlyArray<string> | null = null
  /** While timers fire, it takes the place of the envelope's list. */
  private timers: TimerTable | null = null
  /** See `Occasion`. */
  ticksAhead = 0

  constructor(
    private readonly plan: Plan,
    private readonly first: Envelope,
    readonly facts: Facts,
    readonly room: Room,
    private readonly enter: Enter
  ) {
    this.envelope = first
  }

  get isOver(): boolean {
    return this.envelope.result !== null
  }

  /** A deadline that has just fired, or is left from the last match, needs the alarm in any case. */
  result(setsAlarm = false): Transition {
    if (this.refusal !== null) return unchanged(this.first, this.refusal)
    this.endIfDecided()
    this.passTurns()
    this.endIfDecided()
    if (this.isOver && this.facts.originMs !== undefined && this.facts.edition === undefined) this.decide()
    this.keepPoints()
    if (this.forgotten !== null) this.envelope = this.plan.rewinder!.forgotten(this.envelope, this.forgotten)
    const { envelope, first, hasReadClock, plan } = this
    const atMs = envelope.timers[0]?.atMs ?? null
    const isMoved = (setsAlarm || atMs !== (first.timers[0]?.atMs ?? null)) && hasTimers(plan)
    const commands: ReadonlyArray<Command> = this.hasBegunTurn ? [{ _tag: "turn" }, ...this.commands] : this.commands
    return {
      state: envelope,
      commands: isMoved ? [{ _tag: "alarm", atMs }, ...commands] : commands,
      refusal: null,
      hasReadClock
    }
  }

  /** Notes which moment this seat's player was looking at. */
  stamp(seat: SeatId, stamp: number | undefined): void {
    this.envelope = this.plan.rewinder?.stamped(this.envelope, seat, stamp, this.facts.tick) ?? this.envelope
  }

  /** Uses the context of a rule that the game has not written. */
  use(rule: string, body: (call: Call) => void): void {
    this.call({ rule, ticksAhead: this.ticksAhead }, (call) => {
      body(call)
      return this.envelope[stateKey]
    })
  }

  /** `body` returns the next state. */
  call(occasion: Occasion, body: (call: Call) => unknown): void {
    const call = new Call(this.plan, this.envelope, occasion, this.facts, this.room, this.timers)
    this.enter?.(occasion.rule)
    try {
      const state = body(call)
      if (call.refusal === null) this.envelope = call.envelopeWith(state)
    } catch (thrown) {
      if (thrown !== refused) throw thrown
    }
    this.timers?.rollBack()
    this.refusal = call.refusal
    this.hasReadClock ||= call.hasReadClock
    if (call.refusal !== null) return
    this.hasBegunTurn ||= call.hasBegunTurn
    this.hasKnockedOut ||= call.hasKnockedOut
    if (call.forgotten !== null) this.forgotten = [...this.forgotten ?? [], ...call.forgotten]
    if (call.commands !== null) this.commands = [...this.commands, ...call.commands]
  }

  /** Runs a rule on the lobby's state. */
  runInLobby({ path, run }: Named, given: ReadonlyArray<unknown>, occasion: Occasion): void {
    this.call(occasion, (call) => {
      checkReturned(call, path, call.within(() => run(call.lobby, ...given.map(mutableCopy), call.context)))
      call.settleLobby()
      return this.envelope[stateKey]
    })
  }

  /** Runs a rule on the game's state. `given` comes from the log, which a rule that works in place could change by mistake. */
  run(
    { isWithoutDraft, run }: Marked,
    given: ReadonlyArray<unknown>,
    occasion: Occasion
  ): void {
    const { rule } = occasion
    const before = this.envelope[stateKey] as object
    this.call(occasion, (call) => {
      const invoke = (state: unknown, all: ReadonlyArray<unknown>): unknown => {
        const returned = call.within(() => run(state, ...all, call.context))
        checkReturned(call, rule, returned)
        const reason = reasonOf(returned)
        if (reason !== null) call.refuse(reason)
        call.settleLobby()
        return returned
      }
      if (isWithoutDraft) {
        const next = invoke(before, given)
        if (!isContainer(next)) throw new TypeError(`${rule} uses withoutDraft, so it must return the next state.`)
        // The rule may have changed the state in place by mistake, which the twin would not notice and later undo.
        forget(before)
        return next
      }
      let hasReturnedState = false
      const next = changed(before, (twin) => {
        try {
          hasReturnedState = isAnotherState(invoke(twin, given.map(mutableCopy)), twin)
        } catch (thrown) {
          // Refusals are common, and an exception would cost the twin. `call` ignores the next state.
          if (thrown !== refused) throw thrown
        }
      })
      if (hasReturnedState && next === before) {
        throw new TypeError(
          `${rule} returned a new state, which is ignored. Change the state in place, or use withoutDraft.`
        )
      }
      return next
    })
  }

  /** Runs the timers that are due at this time. One that they set runs in a later tick at the earliest. */
  runTimers(untilMs: number): void {
    const listed = this.envelope.timers
    const isDue = (timer: Timer | undefined): boolean => timer !== undefined && timer.atMs <= untilMs + dueMarginMs
    if (!isDue(listed[0])) return
    const timers = new TimerTable(listed)
    this.timers = timers
    for (const timer of listed) {
      if (!isDue(timer)) break
      if (timers.get(timer.name, timer.key) !== timer) continue
      timers.delete(timer.name, timer.key)
      timers.commit()
      const isTurn = timer.name === turnTimer
      if (!isTurn) this.runTimer(timer)
      else if (this.envelope.turn) this.envelope = { ...this.envelope, turn: { ...this.envelope.turn, isOver: true } }
      this.passTurns(isTurn ? timer : undefined)
    }
    this.timers = null
    this.envelope = { ...this.envelope, timers: timers.list() }
  }

  private runTimer(timer: Timer): void {
    const { arg, name, seat } = timer
    const inLobby = this.plan.lobbyTimers.get(name)
    const rule = inLobby ?? this.plan.timers.get(name)
    if (rule === undefined) throw new TypeError(`The timer "${name}" is due, but the game no longer has it.`)
    const seats = inLobby === undefined ? this.envelope.seats : this.facts.players.map((one) => one.seat)
    if (seat !== undefined && !seats.includes(seat)) return
    const given = rule.Arg ? [arg] : []
    const occasion = { rule: rule.path, timer, isRepeatable: true, ticksAhead: this.ticksAhead, ...seat && { seat } }
    if (inLobby === undefined) return this.run(rule, given, occasion)
    this.runInLobby(rule, given, { ...occasion, kind: "lobby timer" })
    this.refusal = null
  }

  /** Ends a match in which everybody has finished, or all but one player or team have been knocked out. */
  private endIfDecided(): void {
    const { finished, seats } = this.envelope
    if (finished === undefined || this.isOver || (seats.length > 0 && !this.hasKnockedOut)) return
    const playing = this.facts.players.filter(({ seat }) => seats.includes(seat))
    if (sidesOf(playing).length <= 1) this.use("finish", (call) => call.end())
  }

  /** Ends a turn that is over, and begins the next. Without players, that waits for the next one who joins. */
  private passTurns(timer?: Timer): void {
    const { form: { onTurnEnd }, turns } = this.plan
    if (turns === null) return
    for (let count = 0; this.envelope.turn?.isOver && this.envelope.seats.length > 0; count++) {
      if (count > playersMax) throw new RangeError("onTurnEnd keeps beginning turns in which nobody can move.")
      const occasion = { rule: "onTurnEnd", timer, isRepeatable: true, ticksAhead: this.ticksAhead }
      const { turn } = this.envelope
      if (onTurnEnd !== undefined) this.run(marksOf(onTurnEnd), [], occasion)
      if (this.envelope.turn?.seats !== turn.seats || this.envelope.seats.length === 0) continue
      const ended = turn.previous ?? turn
      const staying = ended.isShared ? ended.seats.filter((seat) => this.envelope.seats.includes(seat)) : []
      this.use("onTurnEnd", (call) => {
        const seats = staying.length > 0 ? staying : call.next(ended.seats.at(-1) ?? 0)
        const isHidden = ended.isHidden && ended.seats.length > 0
        call.turn(seats, { ms: turns.ms ?? (ended.seats.length > 0 ? ended.ms : null), shown: !isHidden })
      })
    }
  }

  /** A change between two ticks replaces the view of the earlier one, so the old state lasted until the tick before that. */
  private keepPoints(): void {
    const { rewinder } = this.plan
    const state = this.first[stateKey]
    if (rewinder === null || state === null || state === this.envelope[stateKey]) return
    this.enter?.("rewind.of")
    this.envelope = rewinder.replaced(this.envelope, state, this.facts.tick + this.ticksAhead - 1)
  }

  private decide(): void {
    if (this.envelope.result!.winner === undefined) this.enter?.("scores")
    this.envelope = withFinalResult(this.plan.form, this.envelope)
  }
}

type Presence = "away" | "back" | "onSignIn"
type Outside = "onAnswer" | "onCommand" | "onErase" | "onWake"

export class Transitions {
  private readonly stepRule: Marked | undefined

  constructor(private readonly plan: Plan, private readonly factRules: FactRules) {
    this.stepRule = plan.form.step && marksOf(plan.form.step)
  }

  readonly run = (before: Envelope, call: RuleCall, room?: RoomState, enter?: Enter): Transition => {
    if (call[0] === "step" && this.stepRule === undefined && !this.plan.predicts) return unchanged(before)
    // With prediction, the envelope's facts are up to date, and clients have only those.
    const facts = before.facts ?? (room && new RoomFacts(this.factRules, room))
    if (facts === undefined) throw new TypeError("Rules need a room. Test them with testRoom.")
    const progress = new Progress(this.plan, before, facts, room, enter)
    switch (call[0]) {
      case "step":
        return this.step(progress, call[1])
      case "move":
        return this.move(progress, call[1] as Move, call[2], call[3])
      case "timers":
        progress.runTimers(Math.max(before.timers[0]?.atMs ?? 0, this.timeOf(facts, 0)))
        return progress.result(true)
      case "setup":
        return this.setup(progress)
      case "join":
        return this.join(progress, call[1])
      case "leave":
        return this.leave(progress, call[1])
      case "away":
      case "back":
      case "onSignIn":
        return this.presence(progress, call[0], call[1])
      default:
        return this.outside(progress, call[0], call.slice(1))
    }
  }

  private setup(progress: Progress): Transition {
    const seats = progress.room!.match?.players ?? []
    progress.envelope = withOrder({ ...progress.envelope, seats }, progress.facts)
    progress.call({ rule: "setup" }, (call) => {
      const state: unknown = call.within(() => this.plan.form.setup(call.context))
      checkSynchronous("setup", state)
      if (!isContainer(state)) throw new TypeError("setup must return the first state, which is an object or an array.")
      call.settleLobby()
      return adopted("state", state)
    })
    for (const seat of seats) this.runFor(progress, "join", seat)
    if (progress.envelope.seats.length > 0) this.beginFirstTurn(progress)
    return progress.result(true)
  }

  private join(progress: Progress, seat: SeatId): Transition {
    const before = progress.envelope
    const seats = [...before.seats.filter((other) => other !== seat), seat].sort((a, b) => a - b)
    progress.envelope = withOrder({ ...before, seats }, progress.facts)
    this.runFor(progress, "join", seat)
    this.beginFirstTurn(progress)
    return progress.result()
  }

  private beginFirstTurn(progress: Progress): void {
    if (this.plan.turns === null || progress.envelope.turn !== undefined) return
    progress.use("turns", (call) => call.turn(call.next(0)))
  }

  private leave(progress: Progress, seat: SeatId): Transition {
    const before = progress.envelope
    if (!before.seats.includes(seat)) return unchanged(before)
    const seats = before.seats.filter((other) => other !== seat)
    const timers = before.timers.filter((timer) => timer.seat !== seat)
    progress.envelope = { ...before, seats, timers, ...before.turn && { turn: withoutMover(before.turn, seat) } }
    this.runFor(progress, "leave", seat)
    progress.stamp(seat, undefined)
    const teamOf = (one: SeatId): number | undefined => progress.room?.seats.find((record) => record.seat === one)?.team
    const teams = new Set(seats.map(teamOf))
    const isLastTeam = seats.length > 1 && teams.size === 1 && !teams.has(undefined) && !teams.has(teamOf(seat))
    const isLastPlayer = seats.length === 1 && this.plan.hasLobby &&
      this.plan.playersFor(progress.facts.options).min > 1
    // Players who have finished may be ahead of those who remain.
    const ending = progress.envelope.finished === undefined ? { winners: seats } : {}
    if (isLastTeam || isLastPlayer) progress.use("leave", (call) => call.end(ending))
    return progress.result()
  }

  /** The rules do not hear of players who wait in the lobby. */
  private presence(progress: Progress, name: Presence, seat: SeatId): Transition {
    const { stage } = progress.facts
    const isOn = !this.plan.hasLobby || (stage !== "lobby" && stage !== "starting" && stage !== "over")
    if (isOn && progress.envelope.seats.includes(seat)) this.runFor(progress, name, seat)
    return progress.result()
  }

  /** It runs the timers too, so that clients predict them. */
  private step(progress: Progress, all: ReadonlyArray<SeatInput<unknown>>): Transition {
    const { envelope: before, facts } = progress
    const given = before.finished === undefined ? all : all.filter(({ seat }) => before.seats.includes(seat))
    const received = this.plan.rewinder?.received(before, given, facts.tick)
    const inputs = received?.inputs ?? given
    progress.envelope = received?.envelope ?? before
    progress.ticksAhead = 1
    if (this.stepRule !== undefined && !progress.isOver) {
      progress.run(this.stepRule, [inputs], { rule: "step", isRepeatable: true, ticksAhead: 1 })
    }
    if (progress.envelope.timers.length > 0) progress.runTimers(this.timeOf(facts, 1))
    if (this.plan.predicts && before.facts !== undefined) {
      progress.envelope = { ...progress.envelope, facts: { ...before.facts, tick: facts.tick + 1 } }
    }
    return progress.result()
  }

  /** A spectator has a name and no seat. */
  private move(progress: Progress, { arg, at, move }: Move, by: SeatId | string, spectator?: Spectator): Transition {
    const { envelope: before, facts } = progress
    const inLobby = this.plan.lobbyMoves.get(move)
    const rule = inLobby ?? this.plan.moves.get(move)!
    const sender = typeof by === "string" ? { seat: null, name: by } : { seat: by }
    if (sender.seat === null && rule.isForEveryone !== true) {
      return unchanged(before, "Spectators cannot make this move.")
    }
    const given = rule.Arg ? [arg] : []
    const occasion = { ...sender, sender: typeof by === "number" ? by : spectator, rule: rule.path, isRepeatable: true }
    if (inLobby !== undefined) {
      progress.runInLobby(rule, given, { ...occasion, kind: "lobby move" })
      return progress.result()
    }
    const stage = progress.isOver && facts.stage === "playing" ? "over" : facts.stage
    const mayMove = rule.isForEveryone === true || before.seats.includes(by as SeatId)
    const isDone = !mayMove && stage === "playing" && hasFinished({ game: before }, by as SeatId)
    if (isDone) return unchanged(before, "You have finished this match.")
    if (stage !== "playing" || !mayMove) return unchanged(before, notPlaying[stage])
    const needsTurn = this.plan.turns !== null && before.turn !== undefined && !rule.isForEveryone && !rule.isOutOfTurn
    if (needsTurn && !waitsFor(before.turn, by as SeatId)) return unchanged(before, "It is not your turn.")
    if (before.seats.includes(by as SeatId)) progress.stamp(by as SeatId, at)
    const isOutside = typeof by === "number" && !before.seats.includes(by)
    const outsider = isOutside && { seat: null, name: facts.players.find(({ seat }) => seat === by)?.name }
    progress.run(rule, given, { ...occasion, ...outsider, kind: "move" })
    return progress.result()
  }

  /** Runs a rule that the backend or the passage of time has caused. */
  private outside(progress: Progress, name: Outside, given: ReadonlyArray<unknown>): Transition {
    const before = progress.envelope
    if (before[stateKey] === null) {
      // The rule has no state to run on yet, but the lobby's data may name the account.
      if (name === "onErase") return unchanged({ ...before, lobby: this.plan.form.lobby?.setup?.() ?? null })
      return unchanged(before, name === "onCommand" ? notPlaying.lobby : null)
    }
    if (name === "onWake" && progress.isOver) return unchanged(before)
    progress.run(marksOf(this.plan.form[name] as Run), given, {
      rule: name,
      ...name === "onCommand" && { kind: "command" }
    })
    return progress.result()
  }

  private timeOf({ offsetMs, tick }: Facts, ticksAhead: number): number {
    return (tick + ticksAhead) * 1_000 / this.plan.tickRate + offsetMs
  }

  private runFor(progress: Progress, rule: Presence | "join" | "leave", seat: SeatId): void {
    const written = this.plan.form[rule]
    if (written !== undefined) progress.run(marksOf(written), [], { rule, seat })
  }
}
