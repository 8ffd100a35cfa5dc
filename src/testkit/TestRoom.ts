/** Calls a game's rules as a node would, and throws at the mistakes that would end a room. */
import type { Schema } from "effect"
import { eventOf } from "../core/Announcing.ts"
import type { Applying } from "../core/Applying.ts"
import { summaryOf } from "../core/backend/Summaries.ts"
import { exactChangeGuard } from "../core/checks/ChangeValidation.ts"
import { check } from "../core/ClientValues.ts"
import { type Command, commandsOf, normalised, stateOf } from "../core/Commands.ts"
import { stateBytesMax, StateCheck } from "../core/faults/StateCheck.ts"
import * as Match from "../core/Match.ts"
import { pendingIn } from "../core/Outbox.ts"
import { phaseOf } from "../core/Phase.ts"
import { playerColors } from "../core/PlayerColors.ts"
import * as Random from "../core/Random.ts"
import type { RoomState } from "../core/Room.ts"
import * as RoomTime from "../core/RoomTime.ts"
import { type Answer, reasonOf, type SeatInput } from "../core/Rules.ts"
import * as SecretRandom from "../core/SecretRandom.ts"
import { hasSecrets } from "../core/Secrets.ts"
import { isEqual } from "../core/StateHash.ts"
import { FrozenCopies } from "../games/FrozenCopies.ts"
import type { AnyGame, Outcome } from "../games/Game.ts"
import { differenceOf } from "../games/Mutations.ts"
import * as RuleWarnings from "../games/RuleWarnings.ts"
import { mainRoom } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import { schemaProblem } from "../protocol/SchemaProblem.ts"
import { replayed } from "./Recorded.ts"
import { migrated, type SavedMatch } from "./Saved.ts"

type StateOf<G extends AnyGame> = G["State"]["Type"]
type ActionOf<G extends AnyGame> = NonNullable<G["Action"]>["Type"]
type EventOf<G extends AnyGame> = NonNullable<G["Event"]>["Type"]

export interface TestRoomOptions {
  /** The names of the players, who get the seats 1, 2 and so on. */
  readonly players?: ReadonlyArray<string>
  /** For the state, the secret generator and the bots. @default 1 */
  readonly seed?: number
  /** Laid over the match's default options. */
  readonly options?: RoomOptions
  /** The actions that seats send in the lobby, before the match begins. One that is refused throws. */
  readonly lobby?: ReadonlyArray<readonly [seat: number, action: unknown]>
  /** Continues a match of an older version through `migrations`. The `players` are in it already, so they do not join. */
  readonly saved?: SavedMatch
  /**
   * The contents of a recording's file. Its events run again, and then the one that has failed, so `testRoom` throws the
   * rule's error until the bug is fixed. The room continues from there, with the recording's players.
   */
  readonly recording?: string | Uint8Array
}

/** A match that is under way. Time passes only in `tick` and `sleep`. */
export interface TestRoom<G extends AnyGame> {
  /** Assign to it to set up a position. */
  state: StateOf<G>
  /** What every client sees. */
  readonly view: ReturnType<G["view"]>
  readonly outcome: Outcome
  /** The effects that the rules have emitted and that have no answer yet, oldest first. */
  readonly effects: ReadonlyArray<NonNullable<G["Effect"]>["Type"]>
  /** The events that the rules have announced to everyone, oldest first. */
  readonly events: ReadonlyArray<EventOf<G>>
  /** The events that this seat's client has received: those for everyone and its own, in order. */
  eventsFor(seat: number): ReadonlyArray<EventOf<G>>
  /** The seats that are taken. */
  readonly seats: ReadonlyArray<number>
  readonly isLocked: boolean
  /** Whether a rule has returned `closeRoom`. */
  readonly isClosed: boolean
  /** The time until `onDeadline` is called, or null. */
  readonly deadlineInMs: number | null
  /** Ends the oldest effect, as the server file would. */
  answer(answer: Answer<NonNullable<G["Answer"]>["Type"]>): void
  /** What only this seat sees. */
  privateView(seat: number): NonNullable<G["PrivateView"]>["Type"]
  /** Returns the player's seat. */
  join(name: string, account?: { readonly id: string; readonly data?: unknown }): number
  leave(seat: number): void
  away(seat: number): void
  back(seat: number): void
  /** Sends an input for the next tick. A committed game applies it at once. */
  input(seat: number, input: G["Input"]["Type"]): void
  /** Applies an action of a seat, or of a spectator with this name. Returns the reason for a refusal, or null. */
  send(from: number | string, action: ActionOf<G>): string | null
  /** Applies a command, as the backend would send it. Returns the reason for a refusal, or null. */
  command(command: NonNullable<G["Command"]>["Type"]): string | null
  /** What `listOwnRooms` would tell this seat's player. */
  summary(seat: number): NonNullable<G["Summary"]>["Type"]
  /** Lets the game's bot play this seat during `tick`. */
  addBot(seat: number): void
  /** Advances by this many ticks, or until the match is over. */
  tick(count?: number): void
  /**
   * Lets real time pass while the room is asleep. It wakes at each deadline and at the end, and calls `onWake` before
   * `onDeadline`. Less than a second passes in ticks instead. Seats and the room do not expire.
   */
  sleep(ms: number): void
}

// oxlint-disable-next-line no-console -- A test has no Effect runtime, and its runner shows the console.
const warn = (message: string): void => console.warn(`hostless: ${message}`)

/** A room does not skip a shorter time. */
const sleptMsMin = 1_000

const closed = "The room is closed."

const valid = (...given: Parameters<typeof check>): unknown => {
  const [what, , schema] = given
  const checked = schema === undefined && (what === "action" || what === "effect")
    ? `This game defines no ${what === "action" ? "Action" : "Effect"}.`
    : check(...given)
  if (typeof checked === "string") throw new TypeError(checked)
  return checked.value
}

/** `before` is a valid value, and the parts that `value` shares with it are skipped. */
const matching = <A>(what: string, value: A, schema: Schema.Schema.AnyNoContext | undefined, before?: A): A => {
  const problem = schema && !exactChangeGuard(schema)(value, before) && schemaProblem(schema, value, true)
  if (problem) throw new TypeError(`${what} does not match its schema: ${problem}`)
  return value
}

class Room implements TestRoom<AnyGame> {
  readonly effects: Array<unknown> = []
  events: ReadonlyArray<unknown> = []
  isLocked = false
  isClosed = false
  private options: RoomOptions | undefined
  private now: unknown
  /** The last state that a rule has returned, unless it has been changed since. */
  private validated: unknown
  private copies = new FrozenCopies()
  /** A recording may end outside a match. */
  private isInLobby = false
  private lastSeat = 0
  private time = RoomTime.begun
  private readonly announced: Array<{ readonly event: unknown; readonly seats: ReadonlyArray<number> }> = []
  private readonly names = new Map<number, string>()
  private readonly accountIds = new Map<number, string>()
  private readonly memories = new Map<number, unknown>()
  private readonly inputs: Array<SeatInput<unknown>> = []
  private readonly random: () => number
  private readonly states: StateCheck
  private hasWarnedOfField = false

  constructor(private readonly game: AnyGame, given: TestRoomOptions) {
    const { lobby = [], options, players = [], recording, saved, seed = 1 } = given
    this.random = Random.source(seed)
    this.states = new StateCheck(game, game.ordering === "committed" ? Infinity : stateBytesMax, this.warnOfField)
    if (recording !== undefined) {
      if ((options ?? saved) !== undefined || lobby.length + players.length > 0) {
        throw new TypeError("A recording has its own players, options and state.")
      }
      this.continueFrom(replayed(game, recording))
      return
    }
    if (saved !== undefined) {
      if (options !== undefined || lobby.length > 0) {
        throw new TypeError("A saved match has its own options, and no lobby.")
      }
      this.resume(saved, players)
      return
    }
    this.choose({ ...game.match?.defaults, ...options })
    const secret = hasSecrets(game) ? SecretRandom.forTest(seed) : undefined
    this.state = game.initial(seed, this.options, secret)
    if (game.onLobbyAction === undefined && lobby.length > 0) throw new TypeError("This game defines no onLobbyAction.")
    for (const [seat, action] of lobby) {
      const reason = this.inLobby(this.action(action), seat, players.map((_, at) => at + 1))
      if (reason !== null) throw new Error(`The lobby has refused an action of seat ${seat}: ${reason}`)
    }
    if (game.onLobbyAction !== undefined) this.state = game.initial(seed, this.options, secret, this.now)
    this.time = RoomTime.begun
    for (const name of players) this.join(name)
  }

  get deadlineInMs(): number | null {
    const { deadlineMs, elapsedMs } = this.time
    return deadlineMs === null ? null : Math.max(0, Math.round(deadlineMs - elapsedMs))
  }

  get seats(): ReadonlyArray<number> {
    return [...this.names.keys()]
  }

  eventsFor(seat: number): ReadonlyArray<unknown> {
    return this.announced.filter(({ seats }) => seats.includes(seat)).map(({ event }) => event)
  }

  answer(answer: Answer<unknown>): void {
    if (this.effects.length === 0) throw new RangeError("No effect is waiting for an answer.")
    const { Answer } = this.game
    const checked = answer.ok
      ? { ok: true, value: Answer === undefined ? null : valid("answer", answer.value, Answer) }
      : answer
    this.apply("onAnswer", this.effects.shift(), checked)
  }

  get state(): unknown {
    return this.now
  }

  set state(state: unknown) {
    this.now = this.checked("The state", matching("The state", normalised(state), this.game.State))
  }

  get view(): unknown {
    return matching("The view", this.game.view(this.now), this.game.View)
  }

  get outcome(): Outcome {
    return this.game.outcome(this.now)
  }

  privateView(seat: number): unknown {
    const { PrivateView, privateView } = this.game
    if (privateView === undefined) throw new TypeError("This game defines no privateView.")
    return matching("The private view", privateView(this.now, this.taken(seat)), PrivateView)
  }

  join(name: string, account?: Parameters<TestRoom<AnyGame>["join"]>[1]): number {
    if (this.isClosed) throw new RangeError(closed)
    if (this.isLocked) throw new RangeError("The room is locked.")
    if (this.names.size >= this.game.seats.max) throw new RangeError(`All ${this.names.size} seats are taken.`)
    const seat = ++this.lastSeat
    this.names.set(seat, name)
    if (account !== undefined) this.accountIds.set(seat, account.id)
    const signedIn = account &&
      { id: account.id, data: valid("account's data", account.data ?? null, this.game.AccountData) }
    this.apply(
      "join",
      seat,
      { name, color: playerColors[(seat - 1) % playerColors.length] },
      ...signedIn ? [signedIn] : []
    )
    return seat
  }

  leave(seat: number): void {
    this.names.delete(this.taken(seat))
    this.memories.delete(seat)
    this.apply("leave", seat)
  }

  away(seat: number): void {
    this.apply("away", this.taken(seat))
  }

  back(seat: number): void {
    this.apply("back", this.taken(seat))
  }

  input(seat: number, input: unknown): void {
    this.inputs.push({ seat: this.taken(seat), input: valid("input", input, this.game.Input) })
    if (this.game.ordering === "committed") this.step()
  }

  send(from: number | string, given: unknown): string | null {
    const action = this.action(given)
    if (this.isClosed) return closed
    if (typeof from === "number") {
      const seat = this.taken(from)
      // After a match, its players are in the lobby, or else count as spectators.
      const isPlaying = !this.isOver
      if (!isPlaying && this.game.onLobbyAction !== undefined) return this.inLobby(action, seat, this.seats)
      return isPlaying ? this.apply("onAction", action, seat) : this.send(this.names.get(seat)!, action)
    }
    return this.game.onSpectatorAction
      ? this.apply("onSpectatorAction", action, from)
      : "Spectators cannot act in this game."
  }

  command(given: unknown): string | null {
    if (this.game.Command === undefined) throw new TypeError("This game defines no Command.")
    if (this.isClosed) return closed
    return this.apply("onCommand", valid("command", given, this.game.Command), {
      players: this.seats.map((seat) => ({ seat, id: this.accountIds.get(seat) ?? null })),
      stage: this.isOver ? "over" : "playing"
    })
  }

  summary(seat: number): unknown {
    if (this.game.Summary === undefined) throw new TypeError("This game defines no Summary.")
    return summaryOf(this.game, this.now, this.taken(seat))
  }

  addBot(seat: number): void {
    if (this.game.bot === undefined) throw new TypeError("This game defines no bot.")
    this.memories.set(this.taken(seat), this.game.bot.start)
  }

  tick(count = 1): void {
    const { bot, ordering, privateView } = this.game
    for (let tick = 0; tick < count; tick++) {
      if (this.isOver) return
      for (const [seat, before] of this.memories) {
        const own = privateView && this.privateView(seat)
        const { action, input, memory } = bot!.think(this.view, seat, before, this.random, own)
        this.memories.set(seat, memory)
        if (input !== null) this.input(seat, input)
        if (action !== undefined) this.send(seat, action)
      }
      if (ordering === "tick") this.pass(null)
    }
  }

  sleep(ms: number): void {
    if (!(typeof ms === "number" && ms >= 0 && ms <= RoomTime.spanMaxMs)) {
      throw new RangeError(`sleep takes up to a year in milliseconds, but got ${ms}.`)
    }
    if (!RoomTime.keepsTime(this.game)) throw new TypeError("This game defines no lifetime, onDeadline or onWake.")
    for (const endMs = this.time.elapsedMs + ms; endMs - this.time.elapsedMs >= 0.5;) {
      const sleptMs = Math.ceil(Math.min(endMs, this.time.deadlineMs ?? Infinity) - this.time.elapsedMs - 0.01)
      this.pass(sleptMs < sleptMsMin ? null : sleptMs)
    }
  }

  /** Lets this time pass, or with null one tick. The rule's own `setDeadline` replaces a deadline that has come. */
  private pass(sleptMs: number | null): void {
    this.time = { ...this.time, elapsedMs: this.time.elapsedMs + (sleptMs ?? 1_000 / this.game.tickRate) }
    if (!this.isOver) void (sleptMs === null ? this.step() : this.apply("onWake", sleptMs))
    if (!RoomTime.isDue(this.time)) return
    this.time = { ...this.time, deadlineMs: null }
    this.apply("onDeadline")
  }

  private get isOver(): boolean {
    return this.isClosed || this.isInLobby || (this.game.match !== undefined && this.outcome.over)
  }

  private resume(saved: SavedMatch, players: ReadonlyArray<string>): void {
    const { effects, options, state } = migrated(this.game, saved, players)
    this.options = options ?? undefined
    this.now = state
    this.effects.push(...effects)
    for (const name of players) this.names.set(++this.lastSeat, name)
  }

  private continueFrom(room: RoomState): void {
    this.now = room.game
    this.options = room.options ?? undefined
    this.time = room.time ?? RoomTime.begun
    this.lastSeat = room.nextSeat - 1
    this.isLocked = room.moderation?.isLocked === true
    this.isClosed = !phaseOf(room).isOpen
    this.isInLobby = room.match !== null && !Match.isOn(room.match)
    for (const one of pendingIn(room)) if (one._tag === "effect") this.effects.push(one.effect)
    for (const { account, profile, seat } of room.seats) {
      this.names.set(seat, profile.name)
      if (account !== undefined) this.accountIds.set(seat, account.id)
    }
  }

  private action(given: unknown): unknown {
    return valid("action", given, this.game.Action, this.game.actionBytesMax)
  }

  private choose(options: RoomOptions): void {
    this.options = this.game.match && matching("The choice of options", options, this.game.match.Options)
  }

  private inLobby(action: unknown, seat: number, seats: ReadonlyArray<number>): string | null {
    return this.apply("onLobbyAction", action, seat, { seats, options: this.options })
  }

  private carryOut(rule: string, command: Command): void {
    if (command._tag === "emit") this.effects.push(valid("effect", command.effect, this.game.Effect))
    else if (command._tag === "announce") this.announce(eventOf(this.game, command), command.to)
    else if (command._tag === "close") this.isClosed = true
    else if (command._tag === "lock") this.isLocked = command.on
    else if (command._tag === "remove") void (this.names.has(command.seat) && this.leave(command.seat))
    else if (command._tag === "deadline") {
      this.time = RoomTime.withDeadline(this.game, { time: this.time } as Applying, command.afterMs).time!
    } else if (rule === "onLobbyAction") this.choose({ ...this.options, ...command.options })
    else throw new TypeError("Only onLobbyAction can return setOptions.")
  }

  private announce(event: unknown, to: number | undefined): void {
    if (to === undefined) this.events = [...this.events, event]
    this.announced.push({ event, seats: this.seats.filter((seat) => seat === (to ?? seat)) })
  }

  private step(): void {
    this.apply("step", this.inputs.splice(0).filter(({ seat }) => this.names.has(seat)).sort((a, b) => a.seat - b.seat))
  }

  private taken(seat: number): number {
    if (!this.names.has(seat)) {
      throw new RangeError(`Seat ${seat} is empty. The players have ${[...this.names.keys()].join(", ") || "none"}.`)
    }
    return seat
  }

  /** Applies a node's check to a state. `before` is a valid one. */
  private checked(what: string, state: unknown, before?: unknown): unknown {
    const { State } = this.game
    const roomWith = (game: unknown): RoomState => ({ room: mainRoom, game }) as RoomState
    try {
      this.states.check(roomWith(state), before === undefined ? null : roomWith(before))
    } catch (cause) {
      // A node's message would hide the value of a secret.
      const problem = schemaProblem(State, state)
      const reason = problem === null
        ? `is not valid. ${(cause as Error).message}`
        : `does not match its schema: ${problem}`
      throw new TypeError(`${what} ${reason}`, { cause })
    }
    return state
  }

  private readonly warnOfField = (state: unknown): void => {
    const problem = this.hasWarnedOfField ? null : schemaProblem(this.game.State, state, true)
    if (problem === null) return
    this.hasWarnedOfField = true
    warn(`The state has a field that State does not name, which breaks prediction and migrations: ${problem}`)
  }

  /** Returns the reason for a refusal, or null. */
  private apply(name: keyof AnyGame, ...rest: ReadonlyArray<unknown>): string | null {
    const rule = this.game[name] as ((...all: ReadonlyArray<unknown>) => unknown) | undefined
    if (rule === undefined) return null
    // A test may arrange the state in place.
    if (this.now !== this.validated || !isEqual(this.copies.of(this.now), this.now)) {
      this.copies = new FrozenCopies()
      this.validated = undefined
    }
    const copy = this.copies.of(this.now)
    const isTimed = this.game.onDeadline !== undefined && !this.isOver
    const next = normalised(rule.call(this.game, this.now, ...rest), this.validated)
    const changed = differenceOf(copy, this.now)
    if (changed !== null) throw new TypeError(`${name} has changed ${changed} in place. Return a new state instead.`)
    const reason = reasonOf(next)
    if (reason === null) {
      this.validated = this.checked(`The state after ${name}`, stateOf(next), this.validated)
      this.copies.of(this.validated, this.now)
      this.now = this.validated
    }
    for (const command of commandsOf(next)) this.carryOut(name, command)
    if (isTimed && this.isOver) this.time = { ...this.time, deadlineMs: null }
    return reason
  }
}

/**
 * Starts a room with these players. Inputs, actions, states and views are checked against the game's schemas, and a rule
 * that changes its state in place throws. One that reads a clock or `Math.random` logs a warning.
 * For a game with `prepare`, await `prepare(game)` first.
 */
export const testRoom = <G extends AnyGame>(game: G, options: TestRoomOptions = {}): TestRoom<G> =>
  new Room(RuleWarnings.warning(game, warn), options) as TestRoom<
    AnyGame
  > as TestRoom<G>
