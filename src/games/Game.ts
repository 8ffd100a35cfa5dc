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
import { Either, ParseResult, type Schema } from "effect"
import { actionBytesCeiling } from "../core/ClientValues.ts"
import type { WithCommands } from "../core/Commands.ts"
import type { Answer, Lobby, Refusal, Rules, SeatInput } from "../core/Rules.ts"
import * as Seats from "../core/Seats.ts"
import type { SecretRandom } from "../core/SecretRandom.ts"
import { hasSecrets } from "../core/Secrets.ts"
import type { Profile, SeatId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import { notPlainField } from "./PlainSchema.ts"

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

const isCountUpTo = (value: number, most: number): boolean => Number.isInteger(value) && value >= 1 && value <= most

/** Formats the first issue of a schema error. */
const firstIssue = (error: ParseResult.ParseIssue): string => {
  const [first] = ParseResult.ArrayFormatter.formatIssueSync(error)
  return first === undefined ? "" : `: ${[first.path.join("."), first.message].filter(String).join(" ").slice(0, 200)}`
}

/** Runs a rule and describes the problem if it throws or its result does not match the schema. */
const checkRule = (
  rule: "initial" | "view",
  schema: "State" | "View",
  take: () => Either.Either<unknown, ParseResult.ParseIssue>
) => {
  try {
    const found = take()
    return Either.isRight(found)
      ? null
      : `the result of ${rule} does not match the ${schema} schema${firstIssue(found.left)}`
  } catch (thrown) {
    const [, at] = /\n\s+(at .*)/.exec(thrown instanceof Error ? thrown.stack ?? "" : "") ?? []
    return `${rule} threw ${thrown}${at === undefined ? "" : `, ${at}`}`
  }
}

const exactly = (schema: Schema.Schema.AnyNoContext) => (value: unknown) =>
  ParseResult.validateEither(schema)(value, { onExcessProperty: "error" })

/** Checks the initial state and view strictly, because fields missing from a schema would be lost in replication. */
const checkInitial = (game: AnyGame): string | null => {
  const { initial, match, State, View, view } = game
  // A literal keeps the cipher out of the bundles of games that never draw from it.
  const secret: SecretRandom | null = hasSecrets(game) ? { key: "0".repeat(32), drawn: 0 } : null
  const first = () => secret === null ? initial(0, match?.defaults) : initial(0, match?.defaults, secret)
  const problem = checkRule("initial", "State", () => exactly(State)(first()))
    ?? notPlainField(State, first())
    ?? (View && checkRule("view", "View", () => exactly(View)(view(first()))))
    ?? null
  const isRevealed = problem === null && secret !== null && JSON.stringify([view(first())]).includes(secret.key)
  return isRevealed ? "view returns the secret generator, from which players could compute every hidden draw" : problem
}

const checkSecrets = (game: AnyGame): string | null => {
  if ((game.PrivateView === undefined) !== (game.privateView === undefined)) {
    return "PrivateView and privateView must be given together"
  }
  return hasSecrets(game) && game.View === undefined
    ? "a game with secrets needs a View schema, which lists what every client may see"
    : null
}

const checkFeatures = (game: AnyGame): string | null => {
  const { Action, actionBytesMax = 1, Answer, Effect, match, onAnswer, onLobbyAction } = game
  if (onLobbyAction !== undefined && (Action === undefined || match === undefined)) {
    return "onLobbyAction requires Action and match"
  }
  if (onAnswer !== undefined && Effect === undefined) return "onAnswer requires Effect"
  if (Answer !== undefined && onAnswer === undefined) return "Answer requires onAnswer"
  return isCountUpTo(actionBytesMax, actionBytesCeiling)
    ? null
    : `actionBytesMax is ${actionBytesMax}, but must be an integer from 1 to ${actionBytesCeiling}`
}

/** Checks the parts of the contract that types cannot express. Returns the first problem, or null. */
const problemOf = (game: AnyGame): string | null => {
  const { match, name, ordering, seats: { max, min }, tickRate, version } = game
  if (!/^[a-z0-9-]{1,48}$/.test(name)) return "name must be 1 to 48 characters from a-z, 0-9 and -"
  if (!isCountUpTo(version, Number.MAX_SAFE_INTEGER)) return `version is ${version}, but must be a positive integer`
  if (!isCountUpTo(tickRate, 240)) return `tickRate is ${tickRate}, but must be an integer from 1 to 240`
  if (!isCountUpTo(min, max) || !Number.isInteger(max)) {
    return `seats are ${min} to ${max}, but must be integers with 1 <= min <= max`
  }
  if ((game.Action === undefined) !== (game.onAction === undefined)) return "Action and onAction must be given together"
  if (game.onSpectatorAction !== undefined && game.Action === undefined) return "onSpectatorAction requires Action"
  const feature = checkFeatures(game)
  if (feature !== null) return feature
  // The rules cannot be called before `prepare` has finished, so the initial state is checked then.
  const first = checkSecrets(game) ?? (game.prepare === undefined ? checkInitial(game) : null)
  if (first !== null) return first
  if (match === undefined) return null
  if (ordering === "committed") {
    return "matches need a clock, so they cannot be used with the committed ordering"
  }
  if (
    match.internetDefaults && Either.isLeft(exactly(match.Options)({ ...match.defaults, ...match.internetDefaults }))
  ) {
    return "match.internetDefaults do not fit match.Options"
  }
  const players = match.players(match.defaults)
  if (!isCountUpTo(players.min, players.max)) {
    return `a match has ${players.min} to ${players.max} players by default, but needs 1 <= min <= max`
  }
  return players.max > max ? `a match has ${players.max} players by default, but a room has only ${max} seats` : null
}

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
