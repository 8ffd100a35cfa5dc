/** The part of a game that is needed to apply a room's events. */
import type { Schema } from "effect"
import type { Profile, SeatId } from "../protocol/Ids.ts"
import type { SecretRandom } from "./SecretRandom.ts"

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

// oxlint-disable-next-line typescript/no-explicit-any -- most games have no actions
export interface Rules<State, Input, Action = any> {
  /** Ticks per second, 1 to 240. */
  readonly tickRate: number
  readonly match?: {
    // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own options type
    readonly players: (options: any) => { readonly min: number; readonly max: number }
    readonly pauseWhenAway?: boolean
  }
  /**
   * The state at clock 0. `seed` is a 32-bit unsigned integer, which is not secret. A game with secrets also receives a
   * `secret` generator, and a fresh one for each match.
   */
  readonly initial: (seed: number, options?: unknown, secret?: SecretRandom) => State
  /** Adds a player. */
  readonly join: (state: State, seat: SeatId, profile: Profile) => State
  /** Removes a player permanently. */
  readonly leave: (state: State, seat: SeatId) => State
  /**
   * Called when a player disconnects. It is followed by `back` if the player returns in time, and otherwise by `leave`.
   * By default the state is unchanged.
   */
  readonly away?: (state: State, seat: SeatId) => State
  readonly back?: (state: State, seat: SeatId) => State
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
  readonly view: (state: State) => unknown
  readonly View?: Schema.Schema.AnyNoContext
  /** Set it if the game hides something from all players, such as a deck. `privateView` implies it. */
  readonly hasSecrets?: true
  readonly privateView?: (state: State, seat: SeatId) => unknown
  readonly PrivateView?: Schema.Schema.AnyNoContext
  readonly outcome: (state: State) => { readonly over: boolean }
}

/** The rules of a game whose state and input types do not matter. */
// oxlint-disable-next-line typescript/no-explicit-any -- each game has its own state and input types
export type AnyRules = Rules<any, any>
