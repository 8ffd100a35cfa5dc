/** `define`, which infers the types of a game from its schemas. `Contract.ts` says what a game must keep to. */
import type { SecretRandom } from "../core/data/SecretRandom.ts"
import type { WithCommands } from "../core/room/Commands.ts"
import type { Answer, CommandContext, ErasedAccount, Lobby, Refusal, SeatInput } from "../core/room/Rules.ts"
import * as Seats from "../core/room/Seats.ts"
import type { Profile, SeatId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import type { AnyGame, Backend, Bot, Game, MatchRules, Migration } from "./Contract.ts"
import { withDefaults } from "./Defaults.ts"
import { check } from "./GameChecks.ts"
import { type SchemaOf, withEffectSchemas } from "./StandardSchemas.ts"

export { type Refusal, refuse, type SeatInput } from "../core/room/Rules.ts"
export type { AnyGame, Backend, Bot, Game, MatchRules, Migration, Outcome, PredictionOptions } from "./Contract.ts"

/** A value with literals of every kind. As a contextual type, it keeps a rule's literals from being widened. */
export type Literals = "" | 0 | true | readonly [] | ReadonlyArray<Literals> | { readonly [key: string]: Literals }

/** What a rule returns. Only the schema decides `A`. `Hint` is always `never`, and matters only through its constraint. */
type Result<A, Hint> = NoInfer<A> | NoInfer<Hint>

/** What a rule returns if it may add commands to its state. */
type Next<State, Hint, Commanded> = Result<State, Hint> | NoInfer<Commanded>

/**
 * The argument of `define`, with nothing left to a default: a `Game` whose types follow from its schemas, so that a mistake is reported where it is.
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
  Commanded = never,
  Event = any,
  Version = number,
  Command = any,
  Summary = any
> extends
  Omit<
    Game<State, Input, View, Action, PrivateView, Backend, Event>,
    | "version"
    | "migrations"
    | "initial"
    | "join"
    | "leave"
    | "step"
    | Exclude<Optional, "privateView" | "predict" | "ahead">
    | keyof Backend
  >,
  Backend<Effect, Value, Data, Command, Summary>
{
  /** Increase it whenever the rules change. Nodes with a different version are refused. */
  readonly version: Version
  /** `migrations[n]` converts a state of version `n` to version `n + 1`, so that its matches continue. */
  readonly migrations?: Migrations<NoInfer<Version>, State, Hint>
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
  /** Called when a guest who has joined the game signs in and keeps the seat. */
  readonly onSignIn?: (
    state: NoInfer<State>,
    seat: SeatId,
    profile: Profile,
    account: { readonly id: string; readonly data: NoInfer<Data> }
  ) => Next<State, Hint, Commanded>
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
  /** Applies a command from the backend, once for each key. Returns the next state or `refuse(reason)`. */
  readonly onCommand?: (
    state: NoInfer<State>,
    command: NoInfer<Command>,
    room: CommandContext
  ) => Next<State, Hint, Commanded> | Refusal
  /** Removes an erased account's data, after `leave`. With this rule, `erase` keeps the rooms that others have used. */
  readonly onErase?: (state: NoInfer<State>, account: ErasedAccount) => Next<State, Hint, Commanded>
  /** What `listOwnRooms` tells this seat's player, such as whose turn it is. At most 256 bytes. Requires `Summary`. */
  readonly summary?: (state: NoInfer<State>, seat: SeatId) => Result<Summary, Hint>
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
  /** Like `predict`, for a player whose own object is in the private view. `view` is the latest shared view. */
  readonly predictPrivate?: (
    privateView: NoInfer<PrivateView>,
    seat: SeatId,
    inputs: ReadonlyArray<NoInfer<Input>>,
    view: NoInfer<View>
  ) => Result<PrivateView, Hint>
  /** Shows the player's own action at once: returns the views as they will probably be once the host has applied it. */
  readonly predictAction?: (
    view: NoInfer<View>,
    action: NoInfer<Action>,
    seat: SeatId,
    privateView: NoInfer<PrivateView>
  ) => { readonly view: Result<View, Hint>; readonly privateView?: Result<PrivateView, Hint> }
  /** Set it for a game of matches, which start for all players at once and end with a winner. */
  readonly match?: MatchRules<Options>
  readonly bot?: Bot<Result<Input, Hint>, NoInfer<View>, any, Result<Action, Hint>, NoInfer<PrivateView>>
}

/** The members of a game that it may lack. */
type Optional =
  | "away"
  | "back"
  | "onAction"
  | "onSpectatorAction"
  | "onLobbyAction"
  | "onCommand"
  | "onErase"
  | "summary"
  | "onAnswer"
  | "onDeadline"
  | "onWake"
  | "onSignIn"
  | "privateView"
  | "predict"
  | "predictAction"
  | "predictPrivate"
  | "ahead"
  | "bot"
  | "match"

/** The members that have a default, apart from `view`. */
type Defaulted =
  | "name"
  | "version"
  | "tickRate"
  | "ordering"
  | "seats"
  | "Input"
  | "join"
  | "leave"
  | "step"
  | "outcome"

/**
 * The rules that were `Given` count as required, because the compiler points into a function only if it is not optional.
 * `Given` is every member if the definition has one that is unknown.
 */
type Written<Given> = [keyof Game] extends [Given] ? never : Given & ("join" | "leave" | "step" | "outcome")

/** The members that hold schemas. Each may come from Effect, Zod, Valibot or any other Standard Schema. */
interface Schemas<State, Input, View, Action, PrivateView, Options, Effect, Value, Data, Event, Command, Summary> {
  /** Plain data. */
  readonly State: SchemaOf<State>
  readonly Input?: SchemaOf<Input>
  /** Discrete moves, applied exactly once and in order. Requires `onAction`. */
  readonly Action?: SchemaOf<Action>
  /** Providing it cuts client traffic to about a tenth. */
  readonly View?: SchemaOf<View>
  readonly PrivateView?: SchemaOf<PrivateView>
  /** The events that the rules `announce` to clients. */
  readonly Event?: SchemaOf<Event>
  /** The effects that the rules `emit`. Such a game needs a server file with `onEffect`. */
  readonly Effect?: SchemaOf<Effect>
  /** What `onEffect` returns. Without it, `onAnswer` gets null. */
  readonly Answer?: SchemaOf<Value>
  /** The `data` that `onAuth` returns. */
  readonly AccountData?: SchemaOf<Data>
  /** The commands that the backend sends to `onCommand`. */
  readonly Command?: SchemaOf<Command>
  /** What `summary` returns. */
  readonly Summary?: SchemaOf<Summary>
  /** Set it for a game of matches, which start for all players at once and end with a winner. */
  readonly match?: Omit<MatchRules<Options>, "Options"> & { readonly Options: SchemaOf<Options> }
}

type AnySchemas = Schemas<any, any, any, any, any, any, any, any, any, any, any, any>

/** A definition without its schemas, which may leave out the members that have a default. */
type Abridged<Complete extends Record<Defaulted, unknown>, Given, State, View> =
  & Omit<Complete, Defaulted | "view" | keyof AnySchemas>
  & Partial<Pick<Complete, Exclude<Defaulted, "Input">>>
  & Partial<Pick<Game<State, any, View>, "view">>
  & Pick<Complete, Written<Given>>

/** Without `view`, clients see the state. `Given` is `never` if the caller has written out the type arguments. */
type Shown<Given, State, View> = [Given] extends [never] ? View
  : [Given & ("view" | "View")] extends [never] ? NoInfer<State>
  : View

/** `Version - 1`. It is `never` unless the version is a literal that the compiler can count up to. */
type Previous<Version, Counted extends ReadonlyArray<0> = []> = number extends Version ? never
  : [...Counted, 0]["length"] extends Version ? Counted["length"]
  : Counted["length"] extends 500 ? never
  : Previous<Version, [...Counted, 0]>

/** The last migration returns the present `State`. The types of earlier states are not known. */
type Migrations<Version, State, Hint> =
  & { readonly [from: number]: Migration<NoInfer<Hint> | {} | null> }
  & { readonly [From in Previous<Version>]?: Migration<Result<State, Hint>> }

/** The result of `define`: a `Game` that is known to have the members that were `Given`. */
export type Defined<G extends AnyGame, Given> = G & { readonly [Name in Given & Optional]: NonNullable<G[Name]> }

/** The backend of a game that was `Given` these members. The schemas that it lacks stay `any`, as in `AnyGame`. */
type BackendOf<Given, Effect, Value, Data, Command, Summary> = [Given & keyof Backend] extends [never] ? Backend :
  Backend<
    [Effect] extends [never] ? any : Effect,
    "Answer" extends Given ? Value : any,
    "AccountData" extends Given ? Data : any,
    Command,
    Summary
  >

/** The number of seats in a room with these options. Falls back to `seats.max` if the game's `players` throws. */
export const seatsMax = (game: AnyGame, options: RoomOptions | null): number => Seats.limit(game, options)

/**
 * Defines a game, inferring its types and validating it. Only `State` and `initial` are required.
 *
 * By default, a game is version 1 of "game", has 20 ticks per second and 8 seats, and takes no inputs. `join`, `leave` and
 * `step` change nothing, `outcome` has no scores, and `view` shows the whole state. A game with secrets needs its own `view`.
 * @example
 * ```ts
 * import { define, Schema } from "hostless/games"
 *
 * const Clicks = define({
 *   name: "clicks",
 *   State: Schema.Int,
 *   Action: Schema.Literal("click"),
 *   initial: () => 0,
 *   onAction: (total) => total + 1
 * })
 * ```
 * @throws TypeError if the name, version, tick rate or seats are out of range, the initial state throws or does not
 * match `State`, `State` requires a value that is not plain data, `match` is combined with `ordering: "committed"`, or a
 * match has more players than seats. Also if a game with secrets lacks `view` or `View`, or its view shows the secret generator.
 */
export const define = <
  State,
  Input = null,
  View = any,
  Action = any,
  PrivateView = any,
  Options = any,
  Given extends keyof Game = never,
  Hint extends Literals = never,
  Effect = never,
  Value = null,
  Data = unknown,
  Event = never,
  Version extends number = number,
  Command = any,
  Summary = any
>(
  definition:
    & Abridged<
      Definition<
        State,
        Input,
        Shown<Given, State, View>,
        Action,
        PrivateView,
        Options,
        Hint,
        Effect,
        Value,
        Data,
        WithCommands<State, Effect, Event>,
        Event,
        Version,
        Command,
        Summary
      >,
      Given,
      State,
      View
    >
    & Schemas<State, Input, View, Action, PrivateView, Options, Effect, Value, Data, Event, Command, Summary>
    & { readonly [Name in Given]?: unknown }
): Defined<
  Game<
    State,
    Input,
    Shown<Given, State, View>,
    Action,
    PrivateView,
    BackendOf<Given, Effect, Value, Data, Command, Summary>,
    [Event] extends [never] ? any : Event
  >,
  Given
> => {
  const game = withDefaults(withEffectSchemas(definition) as unknown as Partial<AnyGame>)
  check(game)
  return game as never
}
