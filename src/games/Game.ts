/**
 * The contract between a game and the rest of the library.
 *
 * A game is a single value: pure rules over plain data, with no knowledge of networks, hosts or clients. The same seed
 * and inputs must produce the same states on every machine, so:
 * - Take random numbers from a generator stored in the state (`Random`), never from `Math.random`.
 * - Use only + − × ÷ and `Math.sqrt`, `floor`, `abs`, `min` and `max`. The last bits of `Math.sin`, `pow` and `hypot`
 *   differ between JavaScript engines, so use `Maths` instead.
 * - Visit seats in ascending order.
 * - Keep states, inputs and views immutable and plain: null, booleans, finite numbers, strings, `Uint8Array`s, arrays
 *   and records, but no classes, Maps, Dates or `undefined`.
 */
import type { Schema } from "effect"
import type { WithCommands } from "../core/Commands.ts"
import type { Answer, Lobby, Refusal, Rules, SeatInput } from "../core/Rules.ts"
import * as Seats from "../core/Seats.ts"
import type { SecretRandom } from "../core/SecretRandom.ts"
import type { Profile, SeatId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import { problemOf } from "./GameChecks.ts"

export { type Refusal, refuse, type SeatInput } from "../core/Rules.ts"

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
 * converts the state. The object can also convert a room's `options`, each `effect` that is still waiting, and each seat's `accountData`.
 */
export type Migration = ((state: any) => unknown) | {
  readonly state: (state: any) => unknown
  readonly options?: (options: any) => RoomOptions
  readonly effect?: (effect: any) => unknown
  readonly accountData?: (data: any) => unknown
}

/** A complete game: its `Rules`, plus its identity, schemas and client-side features. Create one with `define`. */
export interface Game<
  State = any,
  Input = any,
  View = any,
  Action = any,
  PrivateView = any,
  Types extends Backend = Backend
> extends Rules<State, Input, Action> {
  readonly Effect?: NonNullable<Types["Effect"]>
  readonly Answer?: NonNullable<Types["Answer"]>
  readonly AccountData?: NonNullable<Types["AccountData"]>
  /** 1 to 48 lower-case letters, digits and `-`. Nodes that run a different game are refused. */
  readonly name: string
  /** Increase it whenever the rules change. Nodes with a different version are refused. */
  readonly version: number
  /**
   * Lets matches continue in this version. `migrations[n]` converts a state of version `n` to version `n + 1`. A match of
   * a version without a migration is set aside.
   * @example
   * ```ts
   * version: 2,
   * migrations: { 1: (old) => ({ ...old, jokers: 0 }) }
   * ```
   */
  readonly migrations?: { readonly [from: number]: Migration }
  /**
   * With `tick`, the host advances the game at `tickRate`. With `committed`, inputs go through a Raft log and there is
   * no clock.
   */
  readonly ordering: "tick" | "committed"
  readonly seats: { readonly min: number; readonly max: number }
  /**
   * Set it for a game of matches, which start for all players at once and end with a winner. Without it, players can
   * join and leave at any time.
   */
  readonly match?: MatchRules
  /**
   * `State` and `Input` must describe plain data, with the same encoded and decoded form. Values that do not match are
   * refused.
   */
  readonly State: Schema.Schema<State>
  readonly Input: Schema.Schema<Input>
  /** Returns what clients are sent, as plain data. Key per-seat entries by seat, because deltas are computed by key. */
  readonly view: (state: State) => View
  /**
   * The schema of the views. Providing it cuts client traffic to about a tenth, and `Wire` annotations cut it further.
   */
  readonly View?: Schema.Schema<View>
  /**
   * Returns what only this seat's clients and bot receive, such as a hand of cards. It is called for seats that have
   * joined the game. It requires `PrivateView` and `View`, and both views must then match their schemas exactly.
   */
  readonly privateView?: (state: State, seat: SeatId) => PrivateView
  readonly PrivateView?: Schema.Schema<PrivateView>
  /**
   * Extrapolates a view by one tick, assuming no new inputs. Clients are sent only the differences from this, so a
   * wrong guess costs bandwidth but not correctness. Both ends compute it, so it must be deterministic like the rules.
   * @default `predict`, applied to each seat
   */
  readonly ahead?: (view: View) => View
  readonly outcome: (state: State) => Outcome
  /** Loads what the rules need, such as WebAssembly. Nodes wait for it once, before they call any rule. */
  readonly prepare?: () => Promise<unknown>
  /**
   * Client-side prediction: advances a view by one tick for this seat, after applying `inputs` (usually none or one).
   * It must agree with `step` as long as no other player interferes.
   */
  readonly predict?: (view: View, seat: SeatId, inputs: ReadonlyArray<Input>) => View
  readonly bot?: Bot<Input, View, any, NoInfer<Action>, NoInfer<PrivateView>>
}

/** A value with literals of every kind. As a contextual type, it keeps a rule's literals from being widened. */
type Literals = "" | 0 | true | readonly [] | ReadonlyArray<Literals> | { readonly [key: string]: Literals }

/** What a rule returns. Only the schema decides `A`. `Hint` is always `never`, and matters only through its constraint. */
type Result<A, Hint> = NoInfer<A> | NoInfer<Hint>

/** What a rule returns if it may add commands to its state. */
type Next<State, Hint, Commanded> = Result<State, Hint> | NoInfer<Commanded>

/**
 * The argument of `define`: a `Game` whose types follow from its schemas, so that a mistake is reported where it is.
 * `Commanded` is what its rules may return besides a state. `define` sets it to the results of `emit` and the like.
 */
export interface Definition<
  State,
  Input,
  View,
  Action,
  PrivateView,
  Options = any,
  Hint = never,
  Effect = never,
  Value = null,
  Data = unknown,
  Commanded = never
> extends
  Omit<
    Game<State, Input, View, Action, PrivateView>,
    "initial" | "join" | "leave" | "step" | Exclude<Optional, "privateView" | "predict" | "ahead"> | keyof Backend
  >,
  Backend<Effect, Value, Data>
{
  /**
   * The state at clock 0. `seed` is not secret. Only a game with secrets may rely on `secret`. If the game has
   * `onLobbyAction`, each match also receives the state that the `lobby` has left.
   */
  readonly initial: (
    seed: number,
    options: NoInfer<Options>,
    secret: SecretRandom,
    lobby?: NoInfer<State>
  ) => Result<State, Hint>
  /** Adds a player. `account` is set if the server file's `onAuth` has admitted the player. */
  readonly join: (
    state: NoInfer<State>,
    seat: SeatId,
    profile: Profile,
    account?: { readonly id: string; readonly data: NoInfer<Data> }
  ) => Next<State, Hint, Commanded>
  /** Removes a player permanently. */
  readonly leave: (state: NoInfer<State>, seat: SeatId) => Next<State, Hint, Commanded>
  /** Called when a player disconnects. It is followed by `back` or `leave`. */
  readonly away?: (state: NoInfer<State>, seat: SeatId) => Next<State, Hint, Commanded>
  readonly back?: (state: NoInfer<State>, seat: SeatId) => Next<State, Hint, Commanded>
  /** Advances the game by one tick. `inputs` are sorted by seat, and each seat's are in the order sent. */
  readonly step: (
    state: NoInfer<State>,
    inputs: ReadonlyArray<SeatInput<NoInfer<Input>>>
  ) => Next<State, Hint, Commanded>
  /** Applies a player's action between two ticks. Returns the next state or `refuse(reason)`. */
  readonly onAction?: (
    state: NoInfer<State>,
    action: NoInfer<Action>,
    seat: SeatId
  ) => Next<State, Hint, Commanded> | Refusal
  /** Like `onAction`, for spectators. They choose their own `name`, so it does not identify them. */
  readonly onSpectatorAction?: (
    state: NoInfer<State>,
    action: NoInfer<Action>,
    name: string
  ) => Next<State, Hint, Commanded> | Refusal
  /** Like `onAction`, for seated players between matches. It may return `setOptions`. */
  readonly onLobbyAction?: (
    state: NoInfer<State>,
    action: NoInfer<Action>,
    seat: SeatId,
    lobby: Lobby<NoInfer<Options>>
  ) => Next<State, Hint, Commanded> | Refusal
  /** Applies the end of an effect, unless another match has begun since it was emitted. */
  readonly onAnswer?: (
    state: NoInfer<State>,
    effect: NoInfer<Effect>,
    answer: Answer<NoInfer<Value>>
  ) => Next<State, Hint, Commanded>
  /** Called once when the time given to `setDeadline` has passed. */
  readonly onDeadline?: (state: NoInfer<State>) => Next<State, Hint, Commanded>
  /** Called when a second or more has passed without `step`: the room slept, or no host ran it. */
  readonly onWake?: (state: NoInfer<State>, sleptMs: number) => Next<State, Hint, Commanded>
  /** Set it for a game of matches, which start for all players at once and end with a winner. */
  readonly match?: MatchRules<Options>
  readonly bot?: Bot<Result<Input, Hint>, NoInfer<View>, any, Result<Action, Hint>, NoInfer<PrivateView>>
}

/** The schemas of the values that pass between a game and its server file. */
export interface Backend<Effect = any, Value = any, Data = any> {
  /** The effects that the rules `emit`. Such a game needs a server file with `onEffect`. */
  readonly Effect?: Schema.Schema<Effect>
  /** What `onEffect` returns. Without it, `onAnswer` gets null. */
  readonly Answer?: Schema.Schema<Value>
  /** The `data` that `onAuth` returns. */
  readonly AccountData?: Schema.Schema<Data>
}

/** The members of a game that it may lack. */
type Optional =
  | "away"
  | "back"
  | "onAction"
  | "onSpectatorAction"
  | "onLobbyAction"
  | "onAnswer"
  | "onDeadline"
  | "onWake"
  | "privateView"
  | "predict"
  | "ahead"
  | "bot"
  | "match"

/** The result of `define`: a `Game` that is known to have the members that were `Given`. */
export type Defined<G extends AnyGame, Given> = G & { readonly [Name in Given & Optional]: NonNullable<G[Name]> }

/** The backend of a game that was `Given` these members. The schemas that it lacks stay `any`, as in `AnyGame`. */
type BackendOf<Given, Effect, Value, Data> = [Given & keyof Backend] extends [never] ? Backend : Backend<
  "Effect" extends Given ? Effect : any,
  "Answer" extends Given ? Value : any,
  "AccountData" extends Given ? Data : any
>

/** A game whose state, input and view types do not matter. */
export type AnyGame = Game<any, any, any>

/** The number of seats in a room with these options. Falls back to `seats.max` if the game's `players` throws. */
export const seatsMax = (game: AnyGame, options: RoomOptions | null): number => Seats.limit(game, options)

/**
 * Defines a game, inferring its types and validating it.
 * @example
 * ```ts
 * import { Schema } from "effect"
 * import { define } from "hostless/games"
 *
 * const Clicks = define({
 *   name: "clicks",
 *   version: 1,
 *   tickRate: 20,
 *   ordering: "tick",
 *   seats: { min: 1, max: 8 },
 *   State: Schema.Int,
 *   Input: Schema.Literal("click"),
 *   initial: () => 0,
 *   join: (total) => total,
 *   leave: (total) => total,
 *   step: (total, inputs) => total + inputs.length,
 *   view: (total) => total,
 *   outcome: () => ({ standings: [], winner: null, over: false })
 * })
 * ```
 * @throws TypeError if the name, version, tick rate or seats are out of range, the initial state throws or does not
 * match `State`, `State` requires a value that is not plain data, `match` is combined with `ordering: "committed"`, or a
 * match has more players than seats. Also if a game with secrets has no `View`, or its view shows the secret generator.
 */
export const define = <
  State,
  Input,
  View = any,
  Action = any,
  PrivateView = any,
  Options = any,
  Given extends keyof Game = never,
  Hint extends Literals = never,
  Effect = never,
  Value = null,
  Data = unknown
>(
  definition:
    & Definition<
      State,
      Input,
      View,
      Action,
      PrivateView,
      Options,
      Hint,
      Effect,
      Value,
      Data,
      WithCommands<State, Effect>
    >
    & { readonly [Name in Given]?: unknown }
): Defined<Game<State, Input, View, Action, PrivateView, BackendOf<Given, Effect, Value, Data>>, Given> => {
  const game = definition as AnyGame
  const wrong = problemOf(game)
  if (wrong !== null) throw new TypeError(`Invalid game "${game.name}": ${wrong}.`)
  return game as never
}
