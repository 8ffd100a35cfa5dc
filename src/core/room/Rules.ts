/** The part of a game that is needed to apply a room's events. */
import type { Schema } from "effect"
import type { Account } from "../../protocol/Account.ts"
import type { Profile, SeatId } from "../../protocol/Ids.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import type { SecretRandom } from "../data/SecretRandom.ts"
import type { MoveParsing } from "./context/MoveParsing.ts"

/** One input from one seat. A tick may contain several from the same seat, in order. */
export interface SeatInput<Input> {
  readonly seat: SeatId
  readonly input: Input
}

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const refusalKey: unique symbol = Symbol.for("hostless/Refusal")

/** The result of `refuse`. */
export interface Refusal {
  readonly [refusalKey]: string
}

/**
 * Refuses an action and leaves the state unchanged. Only the action's sender receives the reason.
 * @example
 * ```ts
 * onAction: (state, action, seat) => state.turn === seat ? play(state, action) : refuse("It is not your turn.")
 * ```
 */
export const refuse = (reason: string): Refusal => ({ [refusalKey]: String(reason) })

/** The reason if a rule's result is a `Refusal`, otherwise null. */
export const reasonOf = (result: unknown): string | null => (result as Partial<Refusal> | null)?.[refusalKey] ?? null

/** How an effect ended: with the value that its handler returned, or with the reason for which it failed for good. */
export type Answer<Value> = { readonly ok: true; readonly value: Value } | {
  readonly ok: false
  readonly reason: string
}

/** A room between matches. `seats` are ascending, so the first player has been there longest. */
export interface Lobby<Options = RoomOptions> {
  readonly seats: ReadonlyArray<SeatId>
  readonly options: Options
}

/** What `onCommand` knows about its room. */
export interface CommandContext {
  /** The seats that are taken, each with the id of its account. */
  readonly players: ReadonlyArray<{ readonly seat: SeatId; readonly id: string | null }>
  /** A game without matches is `playing` until the backend ends it. */
  readonly stage: Stage
}

/** The account that `onErase` removes. */
export interface ErasedAccount {
  readonly id: string
  /** The seat that it has just lost. Null if it had left the room before. */
  readonly seat: number | null
}

/** How long rooms and seats last in real time, up to a year. */
export interface Lifetime {
  /** A room ends when no player has been in it for this long. */
  readonly roomMs: number
  /** An absent player keeps the seat for this long. @default roomMs */
  readonly seatMs?: number
}

/** The options that a room or a player may choose. */
export interface OptionRules {
  readonly Options?: Schema.Schema.AnyNoContext
  readonly defaults?: RoomOptions
}

/**
 * Marks the rules that `game` has compiled. Their state is an envelope (`protocol/RuleEnvelope.ts`), and the room itself is the last
 * argument of each rule that returns a state.
 */
export interface ContextRules {
  /** Whether each move takes an argument. */
  readonly moves: Readonly<Record<string, boolean>>
  /** Set if the schema of a move may transform its argument. */
  readonly parsing?: MoveParsing
  readonly shownTimers: ReadonlyArray<string>
  /** Those of a game without `match`. */
  readonly options?: Required<OptionRules>
  readonly playerOptions?: Required<OptionRules>
}

// oxlint-disable-next-line typescript/no-explicit-any -- most games have no actions
export interface Rules<State, Input, Action = any> {
  /** Ticks per second, 1 to 240. */
  readonly tickRate: number
  readonly match?: {
    // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own options type
    readonly players: (options: any) => { readonly min: number; readonly max: number }
    readonly pauseWhenAway?: boolean
    readonly pauseAllowanceMs?: number
    readonly lateJoin?: boolean
    readonly Options?: Schema.Schema.AnyNoContext
  }
  /**
   * The state at clock 0. `seed` is a 32-bit unsigned integer, which is not secret. A game with secrets also receives a
   * `secret` generator, and a fresh one for each match. If the game has `onLobbyAction`, each match also receives the
   * state that the `lobby` has left.
   */
  readonly initial: (seed: number, options?: unknown, secret?: SecretRandom, lobby?: State) => State
  readonly context?: ContextRules
  /** With `context`: begins a game or a match, and runs `join` for its first players. */
  readonly setup?: (state: State) => State
  /** Adds a player. `account` is set if the server file's `onAuth` has admitted the player. */
  readonly join: (state: State, seat: SeatId, profile: Profile, account?: Account) => State
  /** Removes a player permanently. */
  readonly leave: (state: State, seat: SeatId) => State
  /**
   * Called when a player disconnects. It is followed by `back` if the player returns in time, and otherwise by `leave`.
   * By default the state is unchanged.
   */
  readonly away?: (state: State, seat: SeatId) => State
  readonly back?: (state: State, seat: SeatId) => State
  /** Called when a guest who has joined the game signs in and keeps the seat. */
  readonly onSignIn?: (state: State, seat: SeatId, profile: Profile, account: Account) => NoInfer<State>
  /** Advances the game by one tick. `inputs` are sorted by seat, and each seat's are in the order sent. */
  readonly step: (state: State, inputs: ReadonlyArray<SeatInput<Input>>) => State
  /** The schema of the game's actions: discrete moves, applied exactly once and in order. Requires `onAction`. */
  readonly Action?: Schema.Schema<Action>
  /** Applies a player's action between two ticks. Returns the next state or `refuse(reason)`. */
  readonly onAction?: (state: State, action: Action, seat: SeatId) => NoInfer<State> | Refusal
  /**
   * Like `onAction`, for spectators and for seated players who are not in a running match. Without it, their actions
   * are refused. Spectators choose their own `name`, so it does not identify them.
   */
  readonly onSpectatorAction?: (state: State, action: Action, name: string) => NoInfer<State> | Refusal
  /** Like `onAction`, for seated players between matches. Without it, they count as spectators then. */
  readonly onLobbyAction?: (state: State, action: Action, seat: SeatId, lobby: Lobby) => NoInfer<State> | Refusal
  /** The schema of the commands that the backend sends. Players cannot send them. Requires `onCommand`. */
  readonly Command?: Schema.Schema.AnyNoContext
  /** Applies a command, once for each key. Returns the next state or `refuse(reason)`. */
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own commands
  readonly onCommand?: (state: State, command: any, room: CommandContext) => NoInfer<State> | Refusal
  /** Removes an erased account's data, after `leave`. With this rule, `erase` keeps the rooms that others have used. */
  readonly onErase?: (state: State, account: ErasedAccount) => NoInfer<State>
  /** The schema of what `summary` returns. */
  readonly Summary?: Schema.Schema.AnyNoContext
  /** What `listOwnRooms` tells this seat's player, such as whose turn it is. At most 256 bytes. Requires `Summary`. */
  readonly summary?: (state: State, seat: SeatId) => unknown
  /** The maximum size of one action as MessagePack, up to 15,360. @default 1024 */
  readonly actionBytesMax?: number
  /** The schema of the effects that the rules `emit`. Such a game needs a server file with `onEffect`. */
  readonly Effect?: Schema.Schema.AnyNoContext
  /** The schema of the events that the rules `announce` to clients. */
  readonly Event?: Schema.Schema.AnyNoContext
  /** The schema of what `onEffect` returns. Without it, `onAnswer` gets null. */
  readonly Answer?: Schema.Schema.AnyNoContext
  /** Applies the end of an effect, unless another match has begun since it was emitted. */
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own effects and answers
  readonly onAnswer?: (state: State, effect: any, answer: Answer<any>) => NoInfer<State>
  /** The schema of the `data` that `onAuth` returns. */
  readonly AccountData?: Schema.Schema.AnyNoContext
  /** Keeps rooms and seats for days or months. On servers with storage, a room without clients sleeps meanwhile. */
  readonly lifetime?: Lifetime
  /** Called once when the time given to `setDeadline` has passed. */
  readonly onDeadline?: (state: State) => NoInfer<State>
  /** Called when a second or more has passed without `step`: the room slept, or no host ran it. */
  readonly onWake?: (state: State, sleptMs: number) => NoInfer<State>
  /** If set, clients receive the state too. */
  readonly prediction?: boolean | { readonly inputDelayTicks?: number; readonly publicActions?: boolean }
  readonly seats?: { readonly max: number }
  /** What must hold after every event. Only `simulate` checks it. Return false or a sentence if it does not hold. */
  readonly invariant?: (state: NoInfer<State>, seats: ReadonlyArray<number>) => boolean | string | void
  readonly view: (state: State) => unknown
  readonly View?: Schema.Schema.AnyNoContext
  /** Set it if the game hides something from all players, such as a deck. `privateView` implies it. */
  readonly hasSecrets?: true
  readonly privateView?: (state: State, seat: SeatId) => unknown
  readonly PrivateView?: Schema.Schema.AnyNoContext
  readonly outcome: (state: State) => {
    readonly over: boolean
    readonly winner?: SeatId | null
    readonly standings?: ReadonlyArray<{ readonly seat: SeatId; readonly score: number }>
  }
}

/** The rules of a game whose state and input types do not matter. */
// oxlint-disable-next-line typescript/no-explicit-any -- each game has its own state and input types
export type AnyRules = Rules<any, any>

/** The options of the game's rooms, or undefined if they have none. */
export const optionRulesOf = <Match extends OptionRules>(
  game: { readonly match?: Match | undefined; readonly context?: ContextRules | undefined } | undefined
): Match & OptionRules | Required<OptionRules> | undefined => game?.match ?? game?.context?.options
