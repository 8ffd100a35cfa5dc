/** One call of a rule: its context, and the changes that it has made to the envelope. */
import { check } from "../../core/data/ClientValues.ts"
import { isSame } from "../../core/data/Same.ts"
import { Draws, type SecretRandom } from "../../core/data/SecretRandom.ts"
import type { Command } from "../../core/room/Commands.ts"
import { isTimer } from "../../core/room/context/TimerKeys.ts"
import { spanMaxMs } from "../../core/room/RoomTime.ts"
import { roundOf, seedOf } from "../../core/room/Seeds.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import type { Envelope, Facts, Timer } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import { copyOf } from "../Mutations.ts"
import { withGlobals } from "../RuleGlobals.ts"
import { ruleWatch } from "../twin/RuleWatch.ts"
import { adopted, mutableCopy } from "../twin/Twin.ts"
import type { Dice, Ending, LobbyContext, Player, SetupContext, TimerContext, TimerKey } from "./Context.ts"
import type { Plan } from "./Plan.ts"
import { likely } from "./Spelling.ts"

const wordValues = 0x1_0000_0000

/**
 * The generator of a rule's context. `drawn` returns its state after the draws so far. The functions need no `this`, so
 * they can be passed on.
 */
const diceOf = (random: SecretRandom): { readonly dice: Dice; readonly drawn: () => SecretRandom } => {
  const draws = new Draws(random)
  const below = (limit: number): number => {
    ruleWatch.watcher?.drew()
    return draws.below(limit)
  }
  const int = (min: number, max: number): number => {
    if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || min > max || max - min >= wordValues) {
      throw new RangeError(
        `ctx.random needs integers with min <= max, less than 2^32 apart, but got ${min} and ${max}.`
      )
    }
    return min + below(max - min + 1)
  }
  const dice: Dice = {
    int,
    die: (sides = 6) => int(1, sides),
    float: () => below(wordValues) / wordValues,
    pick: (items) => {
      if (items.length === 0) throw new RangeError("ctx.random.pick needs at least one item.")
      return items[below(items.length)]!
    },
    shuffle: (items) => draws.shuffled(items)
  }
  return { dice, drawn: () => draws.next }
}

/** The circumstances of a call. */
export interface Occasion {
  /** The rule's name for messages, such as `moves.bid`. */
  readonly rule: string
  /** Predicting clients repeat such a rule, so it must not learn what they do not know. */
  readonly isRepeatable?: boolean
  readonly kind?: "move" | "lobby move" | "command" | "migration"
  readonly seat?: number | null
  readonly name?: string | undefined
  readonly key?: TimerKey
  /** Set in `step`, whose tick is one ahead of the facts. */
  readonly ticksAhead?: number
}

/** Unwinds a rule that has refused. It is no `Error`, because collecting a stack is slow. */
export const refused: object = { message: "ctx.refuse has ended the rule. Do not catch this." }

const isKey = (key: unknown): key is TimerKey => key === null || typeof key === "string" || Number.isFinite(key)

const shown = (value: unknown): string => typeof value === "string" ? JSON.stringify(value) : String(value)

const optionsOf = (call: string, given: unknown, names: ReadonlyArray<string>): Readonly<Record<string, unknown>> => {
  if (typeof given === "object" && given !== null && Object.keys(given).every((name) => names.includes(name))) {
    return given as Readonly<Record<string, unknown>>
  }
  throw new TypeError(`The last argument of ctx.${call} must be an object with only ${names.join(" and ")}.`)
}

/** Most rules use little of their context, so its parts are made on demand. */
export class Call {
  refusal: string | null = null
  commands: Array<Command> | null = null
  hasReadClock = false
  private timers: ReadonlyArray<Timer>
  private result: Envelope["result"]
  private generator: ReturnType<typeof diceOf> | null = null
  private seated: ReadonlyArray<Player> | null = null
  private playing: ReadonlyArray<Player> | null = null
  private ownLobby: { value: unknown } | null = null

  /** A predicting client has no `room`. */
  constructor(
    private readonly plan: Plan,
    private readonly before: Envelope,
    private readonly occasion: Occasion,
    private readonly facts: Facts,
    private readonly room: RoomState | undefined
  ) {
    this.timers = before.timers
    this.result = before.result
  }

  /** Call it when the rule has returned. The lobby may refer to constants, or to parts of the twin. */
  settleLobby(): void {
    if (this.ownLobby !== null) this.ownLobby = { value: adopted("lobby", this.ownLobby.value) }
  }

  /** The envelope after the call. It keeps its identity if nothing has changed. */
  envelopeWith(state: unknown): Envelope {
    const { before, generator, ownLobby, result, timers } = this
    const lobby = ownLobby === null || isSame(ownLobby.value, before.lobby) ? before.lobby : ownLobby.value
    const isUnchanged = state === before[stateKey] && generator === null && lobby === before.lobby
      && timers === before.timers && result === before.result
    if (isUnchanged) return before
    // V8 gives the result of each spread a hidden class of its own, which would slow down every reader of an envelope.
    const next: { -readonly [Field in keyof Envelope]: Envelope[Field] } = Object.assign({}, before)
    next[stateKey] = state
    next.lobby = lobby
    next.random = generator?.drawn() ?? before.random
    next.timers = timers
    next.result = result
    return next
  }

  /** False in the part of a log that 0.6.0 or earlier wrote, whose rules must give the results that they gave then. */
  get isDated(): boolean {
    return this.facts.originMs !== undefined
  }

  /** Runs the game's own code, with the room's date and generator as `Date` and `Math.random`. */
  within<A>(run: () => A): A {
    const { originMs } = this.facts
    if (originMs === undefined) return run()
    const dateMs = this.plan.isCommitted ? null : () => originMs + this.now
    return withGlobals({ dateMs, random: () => this.random.float() }, run)
  }

  get context(): LobbyContext & SetupContext & TimerContext {
    return new RuleContext(this) as unknown as LobbyContext & SetupContext & TimerContext
  }

  get seat(): number | null | undefined {
    return this.occasion.seat
  }

  get name(): string | undefined {
    const { name, seat } = this.occasion
    return name ?? (typeof seat === "number" ? this.player(seat).name : undefined)
  }

  get key(): TimerKey | undefined {
    return this.occasion.key
  }

  get players(): ReadonlyArray<Player> {
    if (this.occasion.kind === "lobby move") return this.everybody
    this.playing ??= this.everybody.filter(({ seat }) => this.before.seats.includes(seat as SeatId))
    return this.playing
  }

  player(seat: number): Player {
    const found = this.everybody.find((one) => one.seat === seat)
    if (found !== undefined) return found
    throw new RangeError(`ctx.player: nobody has the seat ${shown(seat)}.`)
  }

  next(seat: number): number {
    const { players } = this
    if (players.length === 0) throw new RangeError("ctx.next: the game has no players.")
    return (players.find((one) => one.seat > seat) ?? players[0]!).seat
  }

  account(seat: number): unknown {
    const { occasion: { isRepeatable, rule }, room } = this
    if (room === undefined || (isRepeatable === true && this.plan.predicts)) {
      throw new TypeError(`With prediction, clients run ${rule}, so it cannot read an account. Do that in join.`)
    }
    this.player(seat)
    return mutableCopy(room.seats.find((record) => record.seat === seat)?.account ?? null)
  }

  get options(): RoomOptions {
    return { ...this.facts.options }
  }

  get lobby(): unknown {
    this.ownLobby ??= { value: mutableCopy(this.before.lobby) }
    return this.ownLobby.value
  }

  get stage(): Stage {
    return this.plan.hasLobby || this.before.result === null ? this.facts.stage : "over"
  }

  get tick(): number {
    this.needClock("tick")
    this.hasReadClock = true
    return this.facts.tick + (this.occasion.ticksAhead ?? 0)
  }

  get now(): number {
    this.needClock("now")
    return Math.round(this.timeAt(this.tick))
  }

  get dateMs(): number {
    const time = this.room?.time
    this.hasReadClock = true
    return Math.round((time?.originMs ?? 0) + (time?.elapsedMs ?? 0))
  }

  get seed(): number {
    const { occasion: { rule }, room } = this
    if (room === undefined || rule !== "setup") throw new TypeError(`Only setup can read ctx.seed, not ${rule}.`)
    return seedOf(room, roundOf(room))
  }

  get random(): Dice {
    this.generator ??= diceOf(this.before.random)
    return this.generator.dice
  }

  after(ms: number, name: string, options: unknown = {}): void {
    const { arg, key = null } = optionsOf("after", options, ["key", "arg"])
    const others = this.without("after", name, key)
    if (!(typeof ms === "number" && ms >= 0 && ms <= spanMaxMs)) {
      throw new RangeError(`ctx.after takes up to a year in milliseconds, but got ${shown(ms)}.`)
    }
    if (!this.isInMatch("after") || this.result !== null) return
    const timer = { name, key: key as TimerKey, ...this.argOf(name, arg), atMs: this.timersNowMs + ms }
    const at = others.findLastIndex(({ atMs }) => atMs <= timer.atMs) + 1
    this.timers = [...others.slice(0, at), timer, ...others.slice(at)]
  }

  cancel(name: string, key: TimerKey = null): void {
    const others = this.without("cancel", name, key)
    if (others.length < this.timers.length) this.timers = others
  }

  timeLeft(name: string, key: TimerKey = null): number | null {
    this.checkTimer("timeLeft", name, key)
    const timer = this.timers.find((one) => isTimer(one, name, key))
    return timer === undefined ? null : Math.max(0, Math.round(timer.atMs - this.timersNowMs))
  }

  announce(event: unknown, options?: unknown): void {
    // A mistaken `options` must not turn an event for one seat into an event for everyone.
    const to = options === undefined ? undefined : optionsOf("announce", options, ["to"]).to ?? NaN
    // A log of 0.6.0 may have such events, and must still apply.
    if (to !== undefined && this.plan.predicts && this.isDated) {
      throw new TypeError(
        "With prediction, every client computes every event, so ctx.announce cannot keep one for a seat. "
          + "Remove prediction, or put the seat into a public event."
      )
    }
    this.ask("announce", { _tag: "announce", event: copyOf(event), to: to as SeatId | undefined })
  }

  emit(effect: unknown): void {
    this.ask("emit", { _tag: "emit", effect: copyOf(effect) })
  }

  end(ending: Ending = {}): void {
    const { scores = null, winner } = optionsOf("end", ending, ["winner", "scores"]) as Ending
    // A winner who has left still counts.
    if (winner != null && !(Number.isInteger(winner) && winner >= 1)) {
      throw new RangeError(`ctx.end: the winner must be the number of a seat, but is ${shown(winner)}.`)
    }
    if ((!this.isInMatch("end") && this.occasion.kind !== "migration") || this.result !== null) return
    this.timers = []
    this.result = { ...winner !== undefined && { winner: winner as SeatId | null }, scores: scores && { ...scores } }
  }

  remove(seat: number): void {
    this.ask("remove", { _tag: "remove", seat: seat as SeatId })
  }

  lock(isLocked = true): void {
    this.ask("lock", { _tag: "lock", on: isLocked })
  }

  close(): void {
    this.ask("close", { _tag: "close" })
  }

  refuse(reason: string): never {
    const { kind, rule } = this.occasion
    if (kind === undefined || kind === "migration") {
      throw new TypeError(`Only a move or a command can refuse, not ${rule}.`)
    }
    this.refusal ??= String(reason)
    throw refused
  }

  setOptions(options: RoomOptions): void {
    this.needLobby("setOptions")
    this.ask("setOptions", { _tag: "options", options: { ...options } })
  }

  start(seats?: ReadonlyArray<number>): void {
    this.needLobby("start")
    const isChosen = ({ ready, seat }: Player): boolean => seats?.includes(seat) ?? (ready || seat === this.seat)
    const chosen = this.everybody.filter((player) => !player.away && isChosen(player))
    const { min } = this.plan.playersFor(this.facts.options)
    if (chosen.length < min) {
      this.refuse(`At least ${min} players must be ${seats === undefined ? "ready" : "present"}.`)
    }
    this.ask("start", { _tag: "start", seats: chosen.map(({ seat }) => seat as SeatId) })
  }

  /** Copies, because a rule may put them into its state and change them there. */
  private get everybody(): ReadonlyArray<Player> {
    this.seated ??= this.facts.players.map((player) => ({ ...player, options: { ...player.options } }))
    return this.seated
  }

  private timeAt(tick: number): number {
    return tick * 1_000 / this.plan.tickRate + this.facts.offsetMs
  }

  /** A countdown takes no time from a timer. */
  private get timersNowMs(): number {
    return this.timeAt(Math.max(this.tick, this.facts.startTick ?? 0))
  }

  private ask(call: string, command: Command): void {
    if (this.occasion.kind === "migration") throw new TypeError(`A migration cannot use ctx.${call}.`)
    this.commands ??= []
    this.commands.push(command)
  }

  private needClock(call: string): void {
    if (this.plan.isCommitted) throw new TypeError(`A committed game has no clock, so it cannot use ctx.${call}.`)
  }

  private needLobby(call: string): void {
    if (this.occasion.kind !== "lobby move") throw new TypeError(`Only one of the lobby's moves can use ctx.${call}.`)
    if (this.seat === null) this.refuse("Spectators cannot do that.")
    if (this.stage !== "lobby" && this.stage !== "over") this.refuse("The match has already started.")
  }

  /** A rule may still run after the end of its match, and what it asks for then has no effect. */
  private isInMatch(call: string): boolean {
    const isOn = this.stage !== "lobby" && this.stage !== "starting" && this.stage !== "over"
    if (!isOn && this.occasion.kind === "lobby move") this.refuse(`ctx.${call} needs a match that is under way.`)
    return isOn
  }

  /** A migration also meets the timers of earlier versions. */
  private checkTimer(call: string, name: string, key: unknown): void {
    this.needClock(call)
    if (!this.plan.timers.has(name) && this.occasion.kind !== "migration") {
      throw new TypeError(`ctx.${call}: the game has no timer ${shown(name)}.${likely(name, this.plan.timers.keys())}`)
    }
    if (!isKey(key)) throw new TypeError(`ctx.${call}: the key of a timer is a string or a number.`)
  }

  private without(call: string, name: string, key: unknown): ReadonlyArray<Timer> {
    this.checkTimer(call, name, key)
    return this.timers.filter((one) => !isTimer(one, name, key))
  }

  private argOf(name: string, arg: unknown): Pick<Timer, "arg"> {
    const Arg = this.plan.timers.get(name)?.Arg
    if (Arg === undefined && arg === undefined) return {}
    if (Arg === undefined && this.occasion.kind !== "migration") {
      throw new TypeError(`The timer "${name}" takes no argument. Define it with timer(schema, rule).`)
    }
    const checked = check("timer's argument", arg, this.occasion.kind === "migration" ? undefined : Arg)
    if (typeof checked === "string") throw new TypeError(`ctx.after("${name}"): ${checked}`)
    return { arg: checked.value }
  }
}

const values = [
  "seat",
  "name",
  "key",
  "players",
  "options",
  "lobby",
  "stage",
  "tick",
  "now",
  "dateMs",
  "seed",
  "random"
] as const
const methods = [
  "player",
  "next",
  "account",
  "after",
  "cancel",
  "timeLeft",
  "announce",
  "emit",
  "end",
  "remove",
  "lock",
  "close",
  "refuse",
  "setOptions",
  "start"
] as const

/** The part of a call that its rule may touch. Its methods are bound, so that a rule can destructure it. */
class RuleContext {
  readonly #call: Call

  constructor(call: Call) {
    this.#call = call
  }

  static {
    for (const name of [...values, ...methods]) {
      const isMethod = methods.some((one) => one === name)
      Object.defineProperty(this.prototype, name, {
        get(this: RuleContext): unknown {
          return isMethod ? (this.#call[name] as () => unknown).bind(this.#call) : this.#call[name]
        }
      })
    }
  }
}
