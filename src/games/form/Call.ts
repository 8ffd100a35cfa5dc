/** One call of a rule: its context, and the changes that it has made to the envelope. */
import { check } from "../../core/data/ClientValues.ts"
import { isSame, isSameInOrder } from "../../core/data/Same.ts"
import { Draws, type SecretRandom } from "../../core/data/SecretRandom.ts"
import { hashOfAccount } from "../../core/room/Bans.ts"
import type { Command } from "../../core/room/Commands.ts"
import { isTimer } from "../../core/room/context/TimerKeys.ts"
import { isOpen } from "../../core/room/Match.ts"
import { isWaitingRoom } from "../../core/room/queue/Lineups.ts"
import { freePlaces } from "../../core/room/results/Ranking.ts"
import { endOf } from "../../core/room/results/Winners.ts"
import { spanMaxMs } from "../../core/room/RoomTime.ts"
import type { Spectator } from "../../core/room/Rules.ts"
import { savedOf } from "../../core/room/SavedData.ts"
import { roundOf, seedOf } from "../../core/room/Seeds.ts"
import { withoutMover } from "../../core/room/Turns.ts"
import type { Account } from "../../protocol/Account.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import { isRecord } from "../../protocol/Records.ts"
import { type Envelope, type Facts, type Timer, type Turn, turnTimer } from "../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../protocol/StateKey.ts"
import { copyOf } from "../Mutations.ts"
import { withGlobals } from "../RuleGlobals.ts"
import { ruleWatch } from "../twin/RuleWatch.ts"
import { adopted, mutableCopy } from "../twin/Twin.ts"
import type {
  CurrentTurn,
  Dice,
  Ending,
  LobbyContext,
  Player,
  SetupContext,
  TimerContext,
  TimerKey,
  TurnSettings
} from "./Context.ts"
import type { Plan } from "./Plan.ts"
import { playerRulesOf } from "./PlayerRules.ts"
import { nextOf } from "./PlayOrder.ts"
import { likely } from "./Spelling.ts"
import { timersMax, TimerTable } from "./TimerTable.ts"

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
  readonly kind?: "move" | "lobby move" | "lobby timer" | "command" | "migration"
  readonly seat?: number | null
  readonly name?: string | undefined
  /** Who has made the move. A player who only watches this match has a seat, although the rule's `seat` is null. */
  readonly sender?: SeatId | Spectator | undefined
  /** The timer that is due. */
  readonly timer?: Timer | undefined
  /** Set in `step`, whose tick is one ahead of the facts. */
  readonly ticksAhead?: number
}

/** Unwinds a rule that has refused. It is no `Error`, because collecting a stack is slow. */
export const refused: object = { message: "ctx.refuse has ended the rule. Do not catch this." }

const isKey = (key: unknown): key is TimerKey => key === null || typeof key === "string" || Number.isFinite(key)

const shown = (value: unknown): string =>
  typeof value === "string" || isRecord(value) ? JSON.stringify(value) : String(value)

const isSeat = (seat: unknown): seat is SeatId => Number.isInteger(seat) && seat as number >= 1

/** Distinct seats, in ascending order. `what` begins the message for anything else. */
const seatsOf = (what: string, given: unknown): ReadonlyArray<SeatId> => {
  const seats: ReadonlyArray<unknown> = Array.isArray(given) ? given : [given]
  const wrong = seats.findIndex((seat) => !isSeat(seat))
  if (wrong >= 0) throw new RangeError(`${what} must be the number of a seat, but is ${shown(seats[wrong])}.`)
  return [...new Set(seats as ReadonlyArray<SeatId>)].sort((a, b) => a - b)
}

const checkSpan = (call: string, ms: unknown): void => {
  if (typeof ms === "number" && ms >= 0 && ms <= spanMaxMs) return
  throw new RangeError(`ctx.${call} takes from 0 ms up to a year, but got ${shown(ms)}.`)
}

const optionsOf = (call: string, given: unknown, names: ReadonlyArray<string>): Readonly<Record<string, unknown>> => {
  if (typeof given === "object" && given !== null && Object.keys(given).every((name) => names.includes(name))) {
    return given as Readonly<Record<string, unknown>>
  }
  throw new TypeError(
    `The last argument of ctx.${call} must be an object with only ${names.join(", ").replace(/, (?=\w+$)/, " and ")}.`
  )
}

/** The turn that a break follows. Several breaks in a row follow the same one. */
const lastPlayed = (turn: Turn | undefined): Turn["previous"] => {
  if (turn === undefined || turn.seats.length === 0) return turn?.previous
  const { isOver: _isOver, waiting: _waiting, ...given } = turn
  return given
}

const accountOf = (account: Account | null | undefined): unknown =>
  account == null ? null : mutableCopy({ id: account.id, data: account.data })

/** Most rules use little of their context, so its parts are made on demand. */
export class Call {
  refusal: string | null = null
  commands: Array<Command> | null = null
  hasReadClock = false
  hasBegunTurn = false
  hasKnockedOut = false
  forgotten: Array<string> | null = null
  private seats: Envelope["seats"]
  private finished: Envelope["finished"]
  private ownTimers: TimerTable | null = null
  private result: Envelope["result"]
  private ownTurn: Turn | undefined
  private generator: ReturnType<typeof diceOf> | null = null
  private seated: ReadonlyArray<Player> | null = null
  private playing: ReadonlyArray<Player> | null = null
  private ownLobby: { value: unknown } | null = null

  /** A predicting client has no `room`. `sharedTimers` takes the place of the envelope's, and its owner lists it. */
  constructor(
    private readonly plan: Plan,
    private readonly before: Envelope,
    private readonly occasion: Occasion,
    private readonly facts: Facts,
    private readonly room: RoomState | undefined,
    private readonly sharedTimers: TimerTable | null = null
  ) {
    this.seats = before.seats
    this.finished = before.finished
    this.result = before.result
    this.ownTurn = before.turn
  }

  /** Call it when the rule has returned. The lobby may refer to constants, or to parts of the twin. */
  settleLobby(): void {
    if (this.ownLobby !== null) this.ownLobby = { value: adopted("lobby", this.ownLobby.value) }
  }

  /** The envelope after the call. It keeps its identity if nothing has changed. */
  envelopeWith(state: unknown): Envelope {
    const { before, finished, generator, ownLobby, ownTimers, ownTurn, result, sharedTimers } = this
    sharedTimers?.commit()
    ownTimers?.commit()
    const timers = ownTimers?.list() ?? before.timers
    const isKept = this.facts.edition === undefined ? isSame : isSameInOrder
    const lobby = ownLobby === null || isKept(ownLobby.value, before.lobby) ? before.lobby : ownLobby.value
    const isUnchanged = state === before[stateKey] && generator === null && lobby === before.lobby
      && timers === before.timers && result === before.result && ownTurn === before.turn && finished === before.finished
    if (isUnchanged) return before
    // V8 gives the result of each spread a hidden class of its own, which would slow down every reader of an envelope.
    const next: { -readonly [Field in keyof Envelope]: Envelope[Field] } = Object.assign({}, before)
    next[stateKey] = state
    next.lobby = lobby
    next.random = generator?.drawn() ?? before.random
    next.timers = timers
    next.result = result
    next.seats = this.seats
    if (finished !== undefined) next.finished = finished
    if (ownTurn !== undefined) next.turn = ownTurn
    else if (before.turn !== undefined) delete next.turn
    return next
  }

  /** `earlier` in the part of a log that 0.6.0 or earlier wrote, whose rules must give the results that they gave then. */
  get logFormat(): "earlier" | "current" {
    return this.facts.originMs === undefined ? "earlier" : "current"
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
    return this.occasion.timer?.key
  }

  get players(): ReadonlyArray<Player> {
    if (this.isOfLobby) return this.everybody
    this.playing ??= this.everybody.filter(({ seat }) => this.seats.includes(seat as SeatId))
    return this.playing
  }

  player(seat: number): Player {
    const found = this.everybody.find((one) => one.seat === seat)
    if (found !== undefined) return found
    throw new RangeError(`ctx.player: nobody has the seat ${shown(seat)}.`)
  }

  next(seat: number): number {
    const { players } = this
    if (players.length > 0) {
      return nextOf(players.map((one) => one.seat), this.isOfLobby ? undefined : this.before.order, seat)
    }
    // The last player has just finished, which ends the match.
    if (this.finished !== undefined) return seat
    throw new RangeError("ctx.next: the game has no players.")
  }

  account(given: number | null): unknown {
    const room = this.roomFor("an account")
    const seat = given === null && this.logFormat === "current" ? this.senderFor("account") : given as number
    if (typeof seat === "object" && seat !== null) {
      if (seat.account !== null) this.ask("account", { _tag: "mention", account: seat.account.id })
      return accountOf(seat.account)
    }
    const wasTaken = Number.isInteger(seat) && seat >= 1 && seat < room.nextSeat
    if (!wasTaken || this.logFormat === "earlier") this.player(seat)
    return accountOf(room.seats.find((record) => record.seat === seat)?.account)
  }

  saved(seat: number): unknown {
    const { remembers } = playerRulesOf(this.plan.form)
    if (remembers === undefined) throw new TypeError("ctx.saved requires the game to define Saved.")
    const { seats } = this.roomFor("saved data")
    this.player(seat)
    return savedOf(remembers, seats.find((record) => record.seat === seat)?.account?.record?.saved)
  }

  /** The room, for a rule that no client runs. */
  private roomFor(secret: string): RoomState {
    const { occasion: { isRepeatable, rule }, room } = this
    if (room === undefined || (isRepeatable === true && this.plan.predicts)) {
      throw new TypeError(`With prediction, clients run ${rule}, so it cannot read ${secret}. Do that in join.`)
    }
    return room
  }

  get options(): RoomOptions {
    return mutableCopy(this.facts.options)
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

  seen(seat: number): Record<string, Array<number>> {
    const { before, occasion: { kind, rule }, plan: { rewinder } } = this
    if (rewinder === null) throw new TypeError("ctx.seen requires the game to set rewind.")
    if (before[stateKey] === null || kind === "migration") throw new TypeError(`${rule} cannot use ctx.seen.`)
    seatsOf("ctx.seen: its argument", [seat])
    this.hasReadClock = true
    const points = rewinder.seen(before, seat, this.facts)
    for (const name of this.forgotten ?? []) delete points[name]
    return points
  }

  forget(name: string | number): void {
    if (this.plan.rewinder === null) throw new TypeError("ctx.forget requires the game to set rewind.")
    if (name === null || !isKey(name)) {
      throw new TypeError(`ctx.forget takes the name of a point, but got ${shown(name)}.`)
    }
    this.forgotten ??= []
    this.forgotten.push(String(name))
  }

  after(ms: number, name: string, options: unknown = {}): void {
    const given = optionsOf("after", options, ["seat", "key", "arg", "keepsDate"])
    const [seat] = "seat" in given ? seatsOf("ctx.after: seat", [given["seat"]]) : []
    if (seat !== undefined && "key" in given) {
      throw new TypeError("ctx.after: a seat is its timer's key, so give only one.")
    }
    const { arg, keepsDate, key = seat ?? null } = given
    this.checkTimer("after", name, key)
    checkSpan("after", ms)
    const mayRun = this.plan.lobbyTimers.has(name)
      ? isOpen(this) || this.result !== null
      : this.isInMatch("after") && this.result === null
    if (!mayRun) return
    const marks = { ...seat && { seat }, ...keepsDate === true && { keepsDate: true as const } }
    this.checkRoomFor(name, key)
    this.schedule(ms, { name, key: key as TimerKey, ...this.argOf(name, arg), ...marks })
  }

  cancel(name: string, key: TimerKey = null): void {
    this.checkTimer("cancel", name, key)
    this.timers.delete(name, key)
  }

  timeLeft(name: string, key: TimerKey = null): number | null {
    this.checkTimer("timeLeft", name, key)
    const timer = this.timers.get(name, key)
    return timer === undefined ? null : this.leftMsOf(timer)
  }

  timeGranted(name: string, key: TimerKey = null): number {
    this.checkTimer("timeGranted", name, key)
    return this.runningOrDue(name, key)?.grantedMs ?? 0
  }

  get currentTurn(): CurrentTurn | null {
    if (this.plan.turns === null || this.ownTurn === undefined) return null
    const { seats, waiting } = this.ownTurn
    const timer = this.runningOrDue(turnTimer, null)
    const leftMs = timer === undefined ? null : this.leftMsOf(timer)
    return { seats: [...seats], waiting: [...waiting], leftMs, grantedMs: timer?.grantedMs ?? 0 }
  }

  /** A seat that has left may still be named, because a game's own lists often keep it. */
  turn(given: number | ReadonlyArray<number>, options: unknown = {}): void {
    const { form, turns } = this.plan
    if (turns === null) throw new TypeError("ctx.turn requires the game to set turns: true.")
    const seats = seatsOf("ctx.turn: each player", given)
    const isShared = Array.isArray(given)
    const hasSecrets = form.privateView !== undefined
    const settings = optionsOf("turn", options, ["ms", "shown"]) as TurnSettings
    const { ms = turns.ms ?? null, shown: isShown = !(isShared && hasSecrets) } = settings
    if (!isShown && !hasSecrets) throw new TypeError("ctx.turn: shown: false requires privateView.")
    if (ms !== null) {
      this.needClock("turn with ms")
      checkSpan("turn", ms)
    }
    if (!this.isInMatch("turn") || this.result !== null) return
    const waiting = seats.filter((seat) => this.seats.includes(seat))
    // Skipping a hidden turn would tell everybody that its players have left.
    const isOver = seats.length > 0 && waiting.length === 0 && (isShown || ms === null)
    const previous = seats.length === 0 && this.facts.edition !== undefined && lastPlayed(this.ownTurn)
    this.ownTurn = {
      ...previous && { previous },
      seats,
      waiting,
      ms,
      ...isShared && { isShared },
      ...!isShown && { isHidden: true },
      ...isOver && { isOver }
    }
    this.hasBegunTurn = true
    if (ms === null) this.timers.delete(turnTimer, null)
    else this.schedule(ms, { name: turnTimer, key: null })
  }

  endTurn(seat: number | null | undefined = this.seat): void {
    if (this.plan.turns === null) throw new TypeError("ctx.endTurn requires the game to set turns: true.")
    if (seat != null) seatsOf("ctx.endTurn: its argument", [seat])
    const turn = this.ownTurn
    // The match may be from before the game had turns.
    if (turn === undefined) {
      return typeof seat === "number" && this.result === null
        ? this.turn(this.next(seat))
        : undefined
    }
    this.ownTurn = seat === undefined ? { ...turn, isOver: true } : withoutMover(turn, seat)
  }

  announce(event: unknown, options?: unknown): void {
    // A mistaken `options` must not turn an event for one seat into an event for everyone.
    const to = options === undefined ? undefined : optionsOf("announce", options, ["to"]).to ?? NaN
    // A log of 0.6.0 may have such events, and must still apply.
    if (to !== undefined && this.plan.predicts && this.logFormat === "current") {
      throw new TypeError(
        "With prediction, every client computes every event, so ctx.announce cannot keep one for a seat. "
          + "Remove prediction, or put the seat into a public event."
      )
    }
    for (const seat of Array.isArray(to) ? seatsOf("ctx.announce: each recipient", to) : [to]) {
      this.ask("announce", { _tag: "announce", event: copyOf(event), to: seat as SeatId | undefined })
    }
  }

  emit(effect: unknown): void {
    this.ask("emit", { _tag: "emit", effect: copyOf(effect) })
  }

  end(ending: Ending = {}): void {
    const names = ["winner", "winners", "scores", "data", "voided"]
    const { data, scores = null, voided = false, winner, winners } = optionsOf("end", ending, names) as Ending
    if (typeof voided !== "boolean" || (voided && (winner ?? winners) !== undefined)) {
      throw new TypeError("ctx.end: voided is true or false, and a void match has no winners.")
    }
    if (winner !== undefined && winners !== undefined) {
      throw new TypeError("ctx.end takes winner or winners, but not both.")
    }
    const named = winners !== undefined
      ? this.playersOf("ctx.end: each winner", winners)
      : winner === undefined && !voided
      ? null
      : this.playersOf("ctx.end: the winner", winner == null ? [] : [winner])
    if (scores !== null && this.facts.edition !== undefined) this.checkScores(scores)
    const checked = data === undefined ? null : check("result's data", data, undefined)
    if (typeof checked === "string") throw new TypeError(`ctx.end: ${checked}`)
    if ((!this.isInMatch("end") && this.occasion.kind !== "migration") || this.result !== null) return
    if (this.occasion.kind !== "migration") this.ask("end", { _tag: "end" })
    this.timers.clear()
    this.ownTurn = undefined
    this.result = {
      ...named && endOf(named, undefined),
      ...checked && { data: checked.value },
      ...voided && { isVoid: true },
      scores: scores && { ...scores }
    }
  }

  private checkScores(scores: unknown): void {
    if (!isRecord(scores)) {
      throw new TypeError(
        "ctx.end: scores must be an object by seat, such as { 1: 5, 2: 3 }. Only the rule scores can return a list."
      )
    }
    this.playersOf(
      "ctx.end: each key of scores",
      Object.keys(scores).map((key) => /^\d+$/.test(key) ? Number(key) : key)
    )
    const wrong = Object.entries(scores).find(([, score]) => score !== undefined && !Number.isFinite(score))
    if (wrong) {
      throw new TypeError(`ctx.end: the score of seat ${wrong[0]} must be a number, but is ${shown(wrong[1])}.`)
    }
  }

  finish(given: number | ReadonlyArray<number> | null | undefined = this.seat, place?: number | "last"): void {
    const seats = this.exiting("finish", given)
    if (place !== undefined && place !== "last" && !(isSeat(place) && Number.isSafeInteger(place))) {
      throw new RangeError(`ctx.finish: a place counts from 1, or is "last", but is ${shown(place)}.`)
    }
    if (seats.length === 0) return
    const { finished = [] } = this
    const free = freePlaces(finished, this.seats.length)
    const taken = place === "last" ? free.at(-seats.length)! : place ?? free[0]!
    this.hasKnockedOut ||= place === "last"
    this.finished = [...finished, ...seats.map((seat) => [seat, taken] as const)]
    this.seats = this.seats.filter((seat) => !seats.includes(seat))
    this.playing = null
    for (const seat of seats) {
      for (const name of this.plan.timers.keys()) {
        if (this.timers.get(name, seat)?.seat === seat) this.timers.delete(name, seat)
      }
      this.ownTurn &&= withoutMover(this.ownTurn, seat)
      this.ask("finish", { _tag: "finish", seat })
    }
  }

  resign(given: number | ReadonlyArray<number> | null | undefined = this.seat): void {
    for (const seat of this.exiting("resign", given)) this.ask("resign", { _tag: "resign", seat })
  }

  /** Those of these seats that are still playing. */
  private exiting(call: string, given: unknown): ReadonlyArray<SeatId> {
    if (!this.plan.hasLobby) throw new TypeError(`ctx.${call} requires matches, so the game must set players.min.`)
    if (given === null && this.seat === null) this.refuse("You are not playing in this match.")
    const seats = this.playersOf(`ctx.${call}: its argument`, given)
    return this.isInMatch(call) && this.result === null ? seats.filter((seat) => this.seats.includes(seat)) : []
  }

  /** A player who has left may still be named. A predicting client does not know who has left, and leaves the check to the host. */
  private playersOf(what: string, given: unknown): ReadonlyArray<SeatId> {
    const seats = seatsOf(what, given)
    const { room } = this
    // A log of 0.6.0 may name any seat, and must still apply.
    if (room === undefined || this.logFormat === "earlier") return seats
    const stranger = seats.find((seat) => seat >= room.nextSeat && !room.seats.some((one) => one.seat === seat))
    if (stranger === undefined) return seats
    throw new RangeError(`${what} must be a player, but nobody has ever had the seat ${stranger}.`)
  }

  /** In a log without a date, anything but a seat's number fails. */
  remove(given: number | string | null): void {
    const whom = given === null && this.logFormat === "current" ? this.senderFor("remove") : given
    const hash = typeof whom === "string" && this.logFormat === "current"
      ? hashOfAccount(whom)
      : (whom as Spectator | null)?.hash
    this.ask("remove", hash === undefined ? { _tag: "remove", seat: whom as SeatId } : { _tag: "ban", hash })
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
    this.ask("setOptions", { _tag: "options", options: copyOf({ ...options }) as RoomOptions })
  }

  start(seats?: ReadonlyArray<number>): void {
    this.needLobby("start")
    if (this.room !== undefined && (this.room.lineup ?? isWaitingRoom(playerRulesOf(this.plan.form), this.room))) {
      this.refuse("The queue starts this match once everybody is ready.")
    }
    const isChosen = ({ ready, seat }: Player): boolean => seats?.includes(seat) ?? (ready || seat === this.seat)
    const chosen = this.everybody.filter((player) => !player.away && isChosen(player))
    const { min } = this.plan.playersFor(this.facts.options)
    if (chosen.length < min) {
      this.refuse(`At least ${min} players must be ${seats === undefined ? "ready" : "present"}.`)
    }
    const all = chosen.map(({ seat }) => seat as SeatId)
    const ifReady = seats === undefined && this.logFormat === "current" ? all.filter((seat) => seat !== this.seat) : []
    this.ask("start", { _tag: "start", seats: all.filter((seat) => !ifReady.includes(seat)), ifReady })
  }

  /** Copies, because a rule may put them into its state and change them there. */
  private get everybody(): ReadonlyArray<Player> {
    this.seated ??= this.facts.players.map((player) => ({ ...player, options: mutableCopy(player.options) }))
    return this.seated
  }

  private get isOfLobby(): boolean {
    return this.occasion.kind === "lobby move" || this.occasion.kind === "lobby timer"
  }

  /** Whom a `ctx.seat` of null stands for. */
  private senderFor(call: string): SeatId | Spectator {
    const { seat, sender } = this.occasion
    if (seat === null && sender !== undefined) return sender
    throw new RangeError(`ctx.${call}: null stands for a spectator, and only in that spectator's move.`)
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
    if (!this.isOfLobby) throw new TypeError(`Only the lobby's moves and timers can use ctx.${call}.`)
    if (this.seat === null) this.refuse("Spectators cannot do that.")
    if (!isOpen(this)) this.refuse("The match has already started.")
  }

  /** A rule may still run after the end of its match, and what it asks for then has no effect. */
  private isInMatch(call: string): boolean {
    const isOn = this.stage !== "lobby" && this.stage !== "starting" && this.stage !== "over"
    if (!isOn && this.isOfLobby) this.refuse(`ctx.${call} needs a match that is under way.`)
    return isOn
  }

  /** A migration also meets the timers of earlier versions. */
  private checkTimer(call: string, name: string, key: unknown): void {
    this.needClock(call)
    const { lobbyTimers, timers } = this.plan
    if (!timers.has(name) && !lobbyTimers.has(name) && this.occasion.kind !== "migration") {
      const names = [...timers.keys(), ...lobbyTimers.keys()]
      throw new TypeError(`ctx.${call}: the game has no timer ${shown(name)}.${likely(name, names)}`)
    }
    if (!isKey(key)) throw new TypeError(`ctx.${call}: the key of a timer is a string or a number.`)
  }

  private schedule(ms: number, given: Omit<Timer, "atMs">): void {
    this.timers.set({ ...given, atMs: this.timersNowMs + ms })
  }

  /** A log without a date may have more timers, and must still apply. */
  private checkRoomFor(name: string, key: unknown): void {
    const { occasion: { kind }, timers } = this
    if (timers.size < timersMax || this.logFormat === "earlier" || timers.get(name, key) !== undefined) return
    const problem = `A room may have at most ${timersMax} timers running.`
    if (kind === undefined || kind === "migration") throw new RangeError(`ctx.after("${name}"): ${problem}`)
    this.refuse(problem)
  }

  private get timers(): TimerTable {
    if (this.sharedTimers !== null) return this.sharedTimers
    this.ownTimers ??= new TimerTable(this.before.timers)
    return this.ownTimers
  }

  private runningOrDue(name: string, key: TimerKey): Timer | undefined {
    const due = this.occasion.timer
    return this.timers.get(name, key) ?? (due !== undefined && isTimer(due, name, key) ? due : undefined)
  }

  private leftMsOf({ atMs }: Timer): number {
    return Math.max(0, Math.round(atMs - this.timersNowMs))
  }

  private argOf(name: string, arg: unknown): Pick<Timer, "arg"> {
    const Arg = (this.plan.timers.get(name) ?? this.plan.lobbyTimers.get(name))?.Arg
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
  "logFormat",
  "seed",
  "random",
  "currentTurn"
] as const
const methods = [
  "player",
  "next",
  "account",
  "seen",
  "forget",
  "saved",
  "after",
  "cancel",
  "timeLeft",
  "timeGranted",
  "turn",
  "endTurn",
  "announce",
  "emit",
  "end",
  "finish",
  "resign",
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
