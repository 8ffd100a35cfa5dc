/** The part of a game that is needed to apply a room's events. */
import type { Profile, SeatId } from "../protocol/Ids.ts"

/** One input from one seat. A tick may contain several from the same seat, in order. */
export interface SeatInput<Input> {
  readonly seat: SeatId
  readonly input: Input
}

export interface Rules<State, Input> {
  /** Ticks per second, 1 to 240. */
  readonly tickRate: number
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own options type
  readonly match?: { readonly players: (options: any) => { readonly min: number; readonly max: number } }
  /** The state at clock 0. `seed` is a 32-bit unsigned integer. */
  readonly initial: (seed: number, options?: unknown) => State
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
  readonly view: (state: State) => unknown
  readonly outcome: (state: State) => { readonly over: boolean }
}

/** The rules of a game whose state and input types do not matter. */
// oxlint-disable-next-line typescript/no-explicit-any -- each game has its own state and input types
export type AnyRules = Rules<any, any>
