/** The types of a game's optional parts and results. See `Game`. */
import type { Schema } from "effect"
import type { SeatId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"

/**
 * The scores and result of a game. `winner` is set while a win is being shown, and `over` once the game has finished.
 */
export interface Outcome {
  readonly standings: ReadonlyArray<{ readonly seat: SeatId; readonly score: number; readonly gamesWon: number }>
  readonly winner: SeatId | null
  readonly over: boolean
}

/**
 * A computer player. `think` is called once per tick with the latest view and returns the next input, or `null` to keep
 * the previous one. `start` is its initial `memory`. Bots run on the client side and need not be deterministic across
 * machines, but should take random numbers from `random` (0 ≤ r < 1). If `think` returns an `action`, it is not called
 * again until that action has been applied or refused. If the game has private views, `think` also receives its own
 * seat's.
 */
export interface Bot<Input, View, Memory = any, Action = any, PrivateView = any> {
  readonly start: Memory
  readonly think: (
    view: View,
    seat: SeatId,
    memory: Memory,
    random: () => number,
    ...own: unknown extends PrivateView ? [privateView?: PrivateView] : [privateView: PrivateView]
  ) => { readonly input: Input | null; readonly memory: Memory; readonly action?: Action | undefined }
}

/** How a game's matches begin, and what happens to absent players. */
export interface MatchRules<Options = any> {
  /**
   * The schema of the options that a room's creator can choose. They must be plain data and are passed to `initial`.
   */
  readonly Options: Schema.Schema<Options>
  readonly defaults: RoomOptions
  /** Options that rooms played over WebRTC get unless their creator sets them, such as lag compensation. */
  readonly internetDefaults?: RoomOptions
  /** The number of players in a match. `max` is also the room's number of seats. */
  readonly players: (options: NoInfer<Options>) => { readonly min: number; readonly max: number }
  /** What happens when a player stays away: a bot takes over (`bot`), or the player loses the seat (`forfeit`). */
  readonly absence: (options: NoInfer<Options>) => "bot" | "forfeit"
  /**
   * Whether the match pauses for everyone while a player is away. Turn-based games usually turn it off. `absence`
   * applies either way.
   * @default true
   */
  readonly pauseWhenAway?: boolean
  /**
   * Whether players can join a match that is under way, while it has a free seat. `join` is then called at once.
   * @default false
   */
  readonly lateJoin?: boolean
}

/**
 * Converts a room from one version of a game to the next. It must be as deterministic as the rules. The plain function
 * converts the state. The object can also convert a room's `options`, each `effect` that is still waiting, and each seat's
 * `accountData`.
 */
export type Migration = ((state: any) => unknown) | {
  readonly state: (state: any) => unknown
  readonly options?: (options: any) => RoomOptions
  readonly effect?: (effect: any) => unknown
  readonly accountData?: (data: any) => unknown
}
