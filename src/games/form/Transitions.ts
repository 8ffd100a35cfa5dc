/** Runs a definition's rules on an envelope. Each function here is a rule of the engine's contract. */
import { isContainer } from "../../core/data/StateHash.ts"
import { type ContextCommand, including } from "../../core/room/Commands.ts"
import { type FactRules, RoomFacts } from "../../core/room/context/RoomFacts.ts"
import { dueMarginMs } from "../../core/room/RoomTime.ts"
import { reasonOf, refuse, type SeatInput } from "../../core/room/Rules.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { Stage } from "../../protocol/Match.ts"
import type { Envelope, Facts } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import { adopted, changed, handOver, mutableCopy } from "../twin/Twin.ts"
import { Call, type Occasion, refused } from "./Call.ts"
import { type Marked, marksOf, type Run } from "./Marks.ts"
import type { Plan } from "./Plan.ts"

export interface Move {
  readonly move: string
  readonly arg?: unknown
}

/** Clients that predict call a rule without the room. */
type Room = RoomState | undefined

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
  if (returned !== "INVALID_MOVE" || !call.isDated) return
  throw new TypeError(`${rule} returned boardgame.io's INVALID_MOVE. Use ctx.refuse("the reason") instead.`)
}

/** Whether a rule has returned something like its state that is no part of it. An arrow function may return any part. */
const isAnotherState = (returned: unknown, state: object): boolean => {
  if (!isContainer(returned) || !Object.keys(state).every((key) => key in returned)) return false
  const parts = new Set<object>([state])
  for (const part of parts) {
    if (part === returned) return false
    for (const inner of Object.values(part)) if (isContainer(inner)) parts.add(inner)
  }
  return true
}

/** An envelope on its way through the rules of one event. */
class Transition {
  envelope: Envelope
  private commands: ReadonlyArray<ContextCommand> = []
  private refusal: string | null = null

  constructor(
    private readonly plan: Plan,
    private readonly first: Envelope,
    readonly facts: Facts,
    readonly room: Room
  ) {
    this.envelope = first
  }

  get isOver(): boolean {
    return this.envelope.result !== null
  }

  /** The engine's result. A deadline that has just fired, or is left from the last match, needs the alarm in any case. */
  result(setsAlarm = false): unknown {
    if (this.refusal !== null) return refuse(this.refusal)
    const { commands, envelope, first, plan } = this
    const atMs = envelope.timers[0]?.atMs ?? null
    const isMoved = plan.timers.size > 0 && (setsAlarm || atMs !== (first.timers[0]?.atMs ?? null))
    if (isMoved) return including(envelope, [{ _tag: "alarm", atMs }, ...commands])
    return commands.length === 0 ? envelope : including(envelope, commands)
  }

  /** `body` returns the next state. */
  call(occasion: Omit<Occasion, "facts" | "room">, body: (call: Call) => unknown): void {
    const call = new Call(this.plan, this.envelope, { ...occasion, facts: this.facts, room: this.room })
    try {
      const state = body(call)
      if (call.refusal === null) this.envelope = call.envelopeWith(state)
    } catch (thrown) {
      if (thrown !== refused) throw thrown
    }
    this.refusal = call.refusal
    if (call.commands !== null) this.commands = [...this.commands, ...call.commands]
  }

  /** Runs a rule on the game's state. `given` comes from the log, which a rule that works in place could change by mistake. */
  run(
    { isWithoutDraft, run }: Marked,
    given: ReadonlyArray<unknown>,
    occasion: Omit<Occasion, "facts" | "room">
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
        handOver(before, next)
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
  runTimers(untilMs: number, ticksAhead: number): void {
    for (const timer of this.envelope.timers) {
      if (timer.atMs > untilMs + dueMarginMs) return
      if (!this.envelope.timers.includes(timer)) continue
      const rule = this.plan.timers.get(timer.name)
      if (rule === undefined) throw new TypeError(`The timer "${timer.name}" is due, but the game no longer has it.`)
      this.envelope = { ...this.envelope, timers: this.envelope.timers.filter((other) => other !== timer) }
      this.run(rule, rule.Arg ? [timer.arg] : [], { rule: rule.path, key: timer.key, isRepeatable: true, ticksAhead })
    }
  }
}

export class Transitions {
  private readonly stepRule: Marked | undefined

  constructor(private readonly plan: Plan, private readonly factRules: FactRules) {
    this.stepRule = plan.form.step && marksOf(plan.form.step)
  }

  setup(before: Envelope, room: RoomState): unknown {
    const seats = room.match?.players ?? []
    const transition = this.begin({ ...before, seats }, room)
    transition.call({ rule: "setup" }, (call) => {
      const state: unknown = call.within(() => this.plan.form.setup(call.context))
      checkSynchronous("setup", state)
      if (!isContainer(state)) throw new TypeError("setup must return the first state, which is an object or an array.")
      call.settleLobby()
      return adopted("state", state)
    })
    for (const seat of seats) this.runFor(transition, "join", seat)
    return transition.result(true)
  }

  join(before: Envelope, seat: SeatId, room: RoomState): unknown {
    const seats = [...before.seats.filter((other) => other !== seat), seat].sort((a, b) => a - b)
    const transition = this.begin({ ...before, seats }, room)
    this.runFor(transition, "join", seat)
    return transition.result()
  }

  leave(before: Envelope, seat: SeatId, room: RoomState): unknown {
    if (!before.seats.includes(seat)) return before
    const seats = before.seats.filter((other) => other !== seat)
    const transition = this.begin({ ...before, seats }, room)
    this.runFor(transition, "leave", seat)
    if (seats.length === 1 && this.plan.hasLobby && this.plan.playersFor(transition.facts.options).min > 1) {
      transition.call({ rule: "leave" }, (call) => {
        call.end({ winner: seats[0]! })
        return transition.envelope[stateKey]
      })
    }
    return transition.result()
  }

  /** The rules do not hear of players who wait in the lobby. */
  presence(name: "away" | "back" | "onSignIn", before: Envelope, seat: SeatId, room: RoomState): unknown {
    const transition = this.begin(before, room)
    const { stage } = transition.facts
    const isOn = !this.plan.hasLobby || (stage !== "lobby" && stage !== "starting" && stage !== "over")
    if (isOn && before.seats.includes(seat)) this.runFor(transition, name, seat)
    return transition.result()
  }

  /** It runs the timers too, so that clients predict them. */
  step(before: Envelope, inputs: ReadonlyArray<SeatInput<unknown>>, room: Room): unknown {
    const transition = this.begin(before, room)
    const { facts } = transition
    if (this.stepRule !== undefined && !transition.isOver) {
      transition.run(this.stepRule, [inputs], { rule: "step", isRepeatable: true, ticksAhead: 1 })
    }
    if (transition.envelope.timers.length > 0) transition.runTimers(this.timeOf(facts, 1), 1)
    if (this.plan.predicts && before.facts !== undefined) {
      transition.envelope = { ...transition.envelope, facts: { ...before.facts, tick: facts.tick + 1 } }
    }
    return transition.result()
  }

  onDeadline(before: Envelope, room: Room): unknown {
    const transition = this.begin(before, room)
    transition.runTimers(Math.max(before.timers[0]?.atMs ?? 0, this.timeOf(transition.facts, 0)), 0)
    return transition.result(true)
  }

  /** A spectator has a name and no seat. */
  move(before: Envelope, { arg, move }: Move, by: SeatId | string, room: Room): unknown {
    const transition = this.begin(before, room)
    const inLobby = this.plan.lobbyMoves.get(move)
    const rule = inLobby ?? this.plan.moves.get(move)!
    const sender = typeof by === "string" ? { seat: null, name: by } : { seat: by }
    if (sender.seat === null && rule.isForEveryone !== true) return refuse("Spectators cannot make this move.")
    const given = rule.Arg ? [arg] : []
    const occasion = { ...sender, rule: rule.path, isRepeatable: true }
    if (inLobby !== undefined) {
      transition.call({ ...occasion, kind: "lobby move" }, (call) => {
        checkReturned(call, rule.path, call.within(() => rule.run(call.lobby, ...given.map(mutableCopy), call.context)))
        call.settleLobby()
        return before[stateKey]
      })
      return transition.result()
    }
    const stage = transition.isOver && transition.facts.stage === "playing" ? "over" : transition.facts.stage
    const mayMove = rule.isForEveryone === true || before.seats.includes(by as SeatId)
    if (stage !== "playing" || !mayMove) return refuse(notPlaying[stage])
    const isOutside = typeof by === "number" && !before.seats.includes(by)
    const outsider = isOutside && { seat: null, name: transition.facts.players.find(({ seat }) => seat === by)?.name }
    transition.run(rule, given, { ...occasion, ...outsider, kind: "move" })
    return transition.result()
  }

  /** Runs a rule that the backend or the passage of time has caused. */
  outside(
    name: "onAnswer" | "onCommand" | "onErase" | "onWake",
    before: Envelope,
    given: ReadonlyArray<unknown>,
    room: Room
  ): unknown {
    if (before[stateKey] === null) {
      // The rule has no state to run on yet, but the lobby's data may name the account.
      if (name === "onErase") return { ...before, lobby: this.plan.form.lobby?.setup?.() ?? null }
      return name === "onCommand" ? refuse(notPlaying.lobby) : before
    }
    const transition = this.begin(before, room)
    if (name === "onWake" && transition.isOver) return before
    transition.run(marksOf(this.plan.form[name] as Run), given, {
      rule: name,
      ...name === "onCommand" && { kind: "command" }
    })
    return transition.result()
  }

  /** With prediction, the engine has brought the envelope's facts up to date, and clients have only those. */
  private begin(envelope: Envelope, room: Room): Transition {
    const facts = envelope.facts ?? (room && new RoomFacts(this.factRules, room))
    if (facts === undefined) throw new TypeError("The rules of game() need a room. Test them with testRoom.")
    return new Transition(this.plan, envelope, facts, room)
  }

  private timeOf({ offsetMs, tick }: Facts, ticksAhead: number): number {
    return (tick + ticksAhead) * 1_000 / this.plan.tickRate + offsetMs
  }

  private runFor(transition: Transition, rule: "away" | "back" | "join" | "leave" | "onSignIn", seat: SeatId): void {
    const written = this.plan.form[rule]
    if (written !== undefined) transition.run(marksOf(written), [], { rule, seat })
  }
}
