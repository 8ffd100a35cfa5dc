/** Calls a game's rules as a node would, and throws at the mistakes that would end a room. */
import type { Schema } from "effect"
import { check } from "../core/ClientValues.ts"
import { playerColors } from "../core/PlayerColors.ts"
import * as Random from "../core/Random.ts"
import { reasonOf, type SeatInput } from "../core/Rules.ts"
import * as SecretRandom from "../core/SecretRandom.ts"
import { hasSecrets } from "../core/Secrets.ts"
import type { AnyGame, Outcome } from "../games/Game.ts"
import { copyOf, differenceOf } from "../games/Mutations.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import { schemaProblem } from "../protocol/SchemaProblem.ts"

type StateOf<G extends AnyGame> = G["State"]["Type"]
type ActionOf<G extends AnyGame> = NonNullable<G["Action"]>["Type"]

export interface TestRoomOptions {
  /** The names of the players, who get the seats 1, 2 and so on. */
  readonly players?: ReadonlyArray<string>
  /** For the state, the secret generator and the bots. @default 1 */
  readonly seed?: number
  /** Laid over the match's default options. */
  readonly options?: RoomOptions
}

/** A match that is under way. It has no lobby, and time passes only in `tick`. */
export interface TestRoom<G extends AnyGame> {
  /** Assign to it to set up a position. */
  state: StateOf<G>
  /** What every client sees. */
  readonly view: ReturnType<G["view"]>
  readonly outcome: Outcome
  /** What only this seat sees. */
  privateView(seat: number): NonNullable<G["PrivateView"]>["Type"]
  /** Returns the player's seat. */
  join(name: string): number
  leave(seat: number): void
  away(seat: number): void
  back(seat: number): void
  /** Sends an input for the next tick. A committed game applies it at once. */
  input(seat: number, input: G["Input"]["Type"]): void
  /** Applies an action of a seat, or of a spectator with this name. Returns the reason for a refusal, or null. */
  send(from: number | string, action: ActionOf<G>): string | null
  /** Lets the game's bot play this seat during `tick`. */
  addBot(seat: number): void
  /** Advances by this many ticks, or until the match is over. */
  tick(count?: number): void
}

const valid = (what: "input" | "action", value: unknown, schema: Schema.Schema.AnyNoContext | undefined): unknown => {
  const checked = schema === undefined ? "This game defines no Action." : check(what, value, schema)
  if (typeof checked === "string") throw new TypeError(checked)
  return checked.value
}

const matching = <A>(what: string, value: A, schema: Schema.Schema.AnyNoContext | undefined): A => {
  const problem = schema && schemaProblem(schema, value, true)
  if (problem) throw new TypeError(`${what} does not match its schema: ${problem}`)
  return value
}

class Room implements TestRoom<AnyGame> {
  private now: unknown
  private lastSeat = 0
  private readonly names = new Map<number, string>()
  private readonly memories = new Map<number, unknown>()
  private readonly inputs: Array<SeatInput<unknown>> = []
  private readonly random: () => number

  constructor(private readonly game: AnyGame, { options, players = [], seed = 1 }: TestRoomOptions) {
    const chosen = game.match &&
      matching("The choice of options", { ...game.match.defaults, ...options }, game.match.Options)
    this.random = Random.source(seed)
    this.state = game.initial(seed, chosen, hasSecrets(game) ? SecretRandom.forTest(seed) : undefined)
    for (const name of players) this.join(name)
  }

  get state(): unknown {
    return this.now
  }

  set state(state: unknown) {
    this.now = matching("The state", state, this.game.State)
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

  join(name: string): number {
    if (this.names.size >= this.game.seats.max) throw new RangeError(`All ${this.names.size} seats are taken.`)
    const seat = ++this.lastSeat
    this.names.set(seat, name)
    this.apply("join", seat, { name, color: playerColors[(seat - 1) % playerColors.length] })
    return seat
  }

  leave(seat: number): void {
    this.apply("leave", this.taken(seat))
    this.names.delete(seat)
    this.memories.delete(seat)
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
    const action = valid("action", given, this.game.Action)
    if (typeof from === "number") {
      const seat = this.taken(from)
      // After a match, a node treats its players as spectators.
      const isPlaying = this.game.match === undefined || !this.outcome.over
      return isPlaying ? this.apply("onAction", action, seat) : this.send(this.names.get(seat)!, action)
    }
    return this.game.onSpectatorAction
      ? this.apply("onSpectatorAction", action, from)
      : "Spectators cannot act in this game."
  }

  addBot(seat: number): void {
    if (this.game.bot === undefined) throw new TypeError("This game defines no bot.")
    this.memories.set(this.taken(seat), this.game.bot.start)
  }

  tick(count = 1): void {
    const { bot, match, ordering, privateView } = this.game
    for (let tick = 0; tick < count; tick++) {
      if (match !== undefined && this.outcome.over) return
      for (const [seat, before] of this.memories) {
        const own = privateView && this.privateView(seat)
        const { action, input, memory } = bot!.think(this.view, seat, before, this.random, own)
        this.memories.set(seat, memory)
        if (input !== null) this.input(seat, input)
        if (action !== undefined) this.send(seat, action)
      }
      if (ordering === "tick") this.step()
    }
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
    const copy = copyOf(this.now)
    const next = rule.call(this.game, this.now, ...rest)
    const changed = differenceOf(copy, this.now)
    if (changed !== null) throw new TypeError(`${name} has changed ${changed} in place. Return a new state instead.`)
    const reason = reasonOf(next)
    if (reason === null) this.now = matching(`The state after ${name}`, next, this.game.State)
    return reason
  }
}

/**
 * Starts a room with these players. Inputs, actions, states and views are checked against the game's schemas, and a rule
 * that changes its state in place throws. For a game with `prepare`, await `prepare(game)` first.
 */
export const testRoom = <G extends AnyGame>(game: G, options: TestRoomOptions = {}): TestRoom<G> =>
  new Room(game, options) as TestRoom<AnyGame> as TestRoom<G>
