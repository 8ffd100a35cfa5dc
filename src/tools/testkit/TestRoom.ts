/** Calls a game's rules as a node would, and throws at the mistakes that would end a room. */
import * as Random from "../../core/data/Random.ts"
import * as SecretRandom from "../../core/data/SecretRandom.ts"
import { summaryOf } from "../../core/host/backend/Summaries.ts"
import { eventOf } from "../../core/room/Announcing.ts"
import type { Applying } from "../../core/room/Applying.ts"
import { type Command, commandsOf, normalised, stateOf } from "../../core/room/Commands.ts"
import * as Match from "../../core/room/Match.ts"
import { pendingIn } from "../../core/room/Outbox.ts"
import { phaseOf } from "../../core/room/Phase.ts"
import { playerColors } from "../../core/room/PlayerColors.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as RoomTime from "../../core/room/RoomTime.ts"
import { type Answer, reasonOf, type SeatInput } from "../../core/room/Rules.ts"
import { hasSecrets } from "../../core/room/Secrets.ts"
import type { ContextGame } from "../../games/form/Form.ts"
import type { AnyGame, Outcome } from "../../games/Game.ts"
import { misspellings } from "../../games/Misspellings.ts"
import * as RuleWarnings from "../../games/RuleWarnings.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import { checkSleep, matching, sleptMsMin, StateGuard, valid, warn } from "./Checks.ts"
import { ContextRoom } from "./ContextRoom.ts"
import { replayed } from "./Recorded.ts"
import { migrated, type SavedMatch } from "./Saved.ts"
import type { GameTestRoom, TestRoom, TestRoomOptions } from "./Types.ts"

const closed = "The room is closed."

class Room implements TestRoom<AnyGame> {
  readonly effects: Array<unknown> = []
  events: ReadonlyArray<unknown> = []
  isLocked = false
  isClosed = false
  private options: RoomOptions | undefined
  private now: unknown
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
  private readonly guard: StateGuard

  constructor(private readonly game: AnyGame, given: TestRoomOptions) {
    const { lobby = [], options, players = [], recording, saved, seed = 1 } = given
    this.random = Random.source(seed)
    this.guard = new StateGuard(game)
    if (recording !== undefined) {
      this.continueFrom(replayed(game, recording))
      return
    }
    if (saved !== undefined) {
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
    this.now = this.guard.checked("The state", matching("The state", normalised(state), this.game.State))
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

  erase(id: string): void {
    if (this.game.onErase === undefined) throw new TypeError("This game defines no onErase.")
    const seat = this.seats.find((one) => this.accountIds.get(one) === id) ?? null
    if (seat !== null) this.leave(seat)
    this.apply("onErase", { id, seat })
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
    checkSleep(ms)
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

  /** Returns the reason for a refusal, or null. */
  private apply(name: keyof AnyGame, ...rest: ReadonlyArray<unknown>): string | null {
    const rule = this.game[name] as ((...all: ReadonlyArray<unknown>) => unknown) | undefined
    if (rule === undefined) return null
    const isTimed = this.game.onDeadline !== undefined && !this.isOver
    const { guard, now } = this
    const next = guard.watching(name, now, () => normalised(rule.call(this.game, now, ...rest), guard.validated))
    const reason = reasonOf(next)
    if (reason === null) {
      guard.accept(name, now, stateOf(next))
      this.now = guard.validated
    }
    for (const command of commandsOf(next)) this.carryOut(name, command as Command)
    if (isTimed && this.isOver) this.time = { ...this.time, deadlineMs: null }
    return reason
  }
}

/** A suite makes many rooms of one game. */
const reported = new WeakSet<AnyGame>()

/**
 * Starts a room with these players. Inputs, moves, states and views are checked against the game's schemas. A rule that
 * reads a clock or `Math.random` logs a warning.
 * For a game with `prepare`, await `prepare(game)` first.
 */
export const testRoom: {
  <G extends ContextGame>(game: G, options?: TestRoomOptions): GameTestRoom<G>
  <G extends AnyGame>(game: G, options?: TestRoomOptions): TestRoom<G>
} = (game: AnyGame, options: TestRoomOptions = {}): never => {
  const { lobby = [], options: chosen, players = [], recording, saved } = options
  if (recording !== undefined && ((chosen ?? saved) !== undefined || lobby.length + players.length > 0)) {
    throw new TypeError("A recording has its own players, options and state.")
  }
  if (saved !== undefined && (chosen !== undefined || lobby.length > 0)) {
    throw new TypeError("A saved match has its own options, and no lobby.")
  }
  if (!reported.has(game)) misspellings(game).forEach(warn)
  reported.add(game)
  const watched = RuleWarnings.warning(game, warn)
  return (game.context === undefined ? new Room(watched, options) : new ContextRoom(watched, options)) as never
}
