/** The argument of `game`, whose types follow from its schemas. */
import type { Points } from "../../core/client/smoothing/Smoothing.ts"
import type { BotContext } from "../../core/host/Bot.ts"
import type { AbsenceTimes, Answer, ErasedAccount, Lifetime, RateLimit, SeatInput } from "../../core/room/Rules.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { Exit } from "../../protocol/Results.ts"
import type { SchemaOf } from "../StandardSchemas.ts"
import type { Draft } from "../twin/Twin.ts"
import type {
  Context,
  ContextTypes,
  LobbyContext,
  LobbyTimerContext,
  PlayerContext,
  SetupContext,
  TimerContext
} from "./Context.ts"
import type { Frozen } from "./Marks.ts"

/** A value with literals of every kind. As a contextual type, it keeps a rule's literals from being widened. */
export type Literals = "" | 0 | true | readonly [] | ReadonlyArray<Literals> | { readonly [key: string]: Literals }

/** What a rule returns. Only the schema decides `A`. `Hint` is always `never`, and matters only through its constraint. */
type Result<A, Hint> = NoInfer<Frozen<A>> | NoInfer<Hint>

/** `NoInfer` comes last, because it would keep `Draft` from taking a union apart. */
type Changed<A> = NoInfer<Draft<A>>

export type Rule<State, Ctx> = (state: Draft<State>, ctx: Ctx) => void

/** Each of these moves as a client sends it. */
export type Sent<Moves> = {
  [Name in keyof Moves & string]: Moves[Name] extends { readonly "~arg": [infer Arg] }
    ? { readonly move: Name; readonly arg: Arg }
    : { readonly move: Name }
}[keyof Moves & string]

type Converter<Next, Types extends ContextTypes> = (
  old: any,
  ctx: Context<Omit<Types, "timer" | "timerArgs"> & { timer: string }>
) => Next

/** Converts a room to the next version. The function converts the state. The object can convert the room's other data too. */
export type Upgrade<Next = unknown, Types extends ContextTypes = ContextTypes> = Converter<Next, Types> | {
  readonly state: Converter<Next, Types>
  readonly lobby?: (lobby: any) => unknown
  readonly options?: (options: any) => RoomOptions
  readonly playerOptions?: (options: any) => RoomOptions
  readonly effect?: (effect: any) => unknown
  readonly accountData?: (data: any) => unknown
}

export interface Standing {
  readonly seat: number
  readonly score: number
  /** @default 0 */
  readonly gamesWon?: number
}

export interface PredictionOptions {
  /**
   * Every input counts at least this many ticks after it was made, also for the host's own player. Response is slower, but
   * there are fewer corrections, and hosting is no advantage.
   * @default 0
   */
  readonly inputDelayTicks?: number
  /**
   * Sends every client the players' accepted moves instead of the changes that they make, which saves traffic if moves
   * are frequent. Anybody can then read those moves in full, except the ones that emit an effect. Inputs are public
   * either way.
   * @default false
   */
  readonly publicActions?: boolean
}

export interface TurnOptions {
  /** The time limit of each turn, unless `ctx.turn` gives another. @default none */
  readonly ms?: number
}

export interface RewindOptions<State> {
  /** How far back a player's aim may count, up to 1,000. It must cover the round trip and about two ticks. */
  readonly ms: number
  /** The positions that players aim at, by name, as the page's `track` returns them. */
  readonly of: (state: State) => Points
  /** An object that moves farther than this in one tick has been teleported. It is also the page's default. */
  readonly snapBeyond?: number
}

export interface QueueOptions {
  /** The number of teams, among which `players.max` is divided. @default none: everybody plays for themselves */
  readonly teams?: number
  /** Whether players are paired by their ratings, and the queue's matches change those. @default false */
  readonly rated?: boolean
  /** After this wait, bots take the seats that remain. @default never */
  readonly botsAfterMs?: number
  /** The difference in rating that a player accepts at first. @default 100 */
  readonly gap?: number
  /** How fast that difference grows. @default 25 */
  readonly gapPerSecond?: number
  /** How many rated matches two accounts can play against each other in 24 hours. `Infinity` lifts the limit. @default 3 */
  readonly ratedPerDay?: number
}

/** The members that keep data about each player from match to match. They need `Saved`, and a server with accounts. */
export interface SavedRules<Saved> {
  /** The data of a new player. */
  readonly savedDefaults?: Frozen<Saved>
  /** Updates one player's data from a result, in place, and exactly once. */
  readonly settle?: (saved: Draft<Saved>, result: SettledResult, seat: number) => void
  /** Adds a guest's data to the account's, in place, if both have some. A server with `guests` and `onAuth` needs it. */
  readonly mergeSaved?: (saved: Draft<Saved>, guest: Saved) => void
  /** Each returns the data in the next form. Add one whenever old data no longer fits `Saved`, and never remove one. */
  readonly savedMigrations?: ReadonlyArray<(old: any) => unknown>
  /** Each returns a player's score, or null to leave them out. The highest score comes first. */
  readonly leaderboards?: Readonly<Record<string, (saved: Saved) => number | null>>
}

/** Each function gets a value as `version` recorded it, and returns it in today's form. Without one, the value stays as it is. */
export interface ReplayConversion {
  readonly view?: (view: any, version: number) => unknown
  readonly privateView?: (privateView: any, version: number) => unknown
  readonly event?: (event: any, version: number) => unknown
}

export interface ReplayOptions {
  /** How long a replay is kept after its match has ended, up to a year. */
  readonly keepMs: number
  /** Lets a match's players watch from every seat, which reveals the private views. @default false */
  readonly anySeat?: boolean
  /** Lets anybody who has a replay's id watch its shared view. @default false */
  readonly shareable?: boolean
  /** In a game with `step`, how many ticks of each second are recorded. Moves and events always are. @default 20 */
  readonly perSecond?: number
  /** A replay that reaches this size ends there. @default 64 */
  readonly megabytes?: number
  /**
   * Beyond this, the oldest replays are deleted early.
   * @default 1024 on PostgreSQL. On the embedded storage, only the disk limits them.
   */
  readonly totalMegabytes?: number
  /** Lets players watch the replays of earlier versions. */
  readonly convert?: ReplayConversion
}

export type ReplaySettings =
  & Required<Omit<ReplayOptions, "convert" | "totalMegabytes">>
  & Pick<ReplayOptions, "totalMegabytes">

export interface PlayerCount {
  /** With it, the game has a lobby, and a match starts for all its players at once. Without it, players drop in and out. */
  readonly min?: number
  /** The number of seats. @default 8 */
  readonly max?: number
}

/** The members that mention none of the game's types. */
export interface Settings {
  /** 1 to 48 lower-case letters, digits and `-`. Nodes that run a different game are refused. @default "game" */
  readonly name?: string
  /** Increase it whenever the rules of a published game change, and add a migration. @default 1 */
  readonly version?: number
  /** Gives up the matches of the versions before this one that have no migration. Required if there are such versions. */
  readonly startsAfreshAt?: number
  /** Between tabs: discards all play since the update to this later version. */
  readonly undoVersion?: number
  /** Ticks per second, 1 to 240. A timer runs in the first tick in which it is due. @default 20 */
  readonly tickRate?: number
  /** With `committed`, moves and inputs go through a Raft log. Such a game has no clock and no lobby. @default "tick" */
  readonly ordering?: "tick" | "committed"
  /** Lets only the player whose turn it is move. The first player begins, and `ctx.endTurn` passes the turn on. @default false */
  readonly turns?: boolean | TurnOptions
  /**
   * How long an absent player keeps the seat.
   * @default 10 s in the lobby, and in a match 2 minutes, or 15 s with `step`; with a `lifetime`, its `seatMs`
   */
  readonly absenceMs?: AbsenceTimes
  /** Lets quick match keep parties together, make teams, pair players by rating and add bots. It requires `players.min`. */
  readonly queue?: QueueOptions
  /** Whether players can join a match that is under way. @default false */
  readonly lateJoin?: boolean
  /** Whether a match pauses for everyone while a player is away. @default true with `step` and without `lifetime` */
  readonly pauseWhenAway?: boolean
  /** In a game with timers, for how long in total each player may pause one match. @default 30000 */
  readonly pauseAllowanceMs?: number
  /** Keeps rooms and seats for days or months. */
  readonly lifetime?: Lifetime
  /**
   * Lets clients run the rules ahead of the host. They then receive the whole state, the generator, all timers and the players'
   * options, but never an account.
   * @default false
   */
  readonly prediction?: boolean | PredictionOptions
  /**
   * Has a server record each match, so that its players can watch it again with `connect({ game, replay })`.
   * @example replays: { keepMs: 7 * 24 * 3_600_000 }
   */
  readonly replays?: ReplayOptions
  /** The maximum size of one move as MessagePack, up to 15,360. @default 1024 */
  readonly actionBytesMax?: number
  /** How fast one client may make moves for everyone and moves of the lobby. Others are refused. @default { perSecond: 5, burst: 20 } */
  readonly rateLimit?: RateLimit | false
  /** Loads what the rules need, such as WebAssembly. Nodes wait for it once, before they call any rule. */
  readonly prepare?: () => Promise<unknown>
  /** The game's earlier versions from `define`. Their replays need them, and so do the logs of 0.4.0 and earlier. */
  readonly formerRules?: ReadonlyArray<object>
}

/** The members whose types the schemas decide. `Types` is that of the context. */
export interface Rulebook<State, Input, View, PrivateView, Value, Command, Summary, Types extends ContextTypes, Hint> {
  /** Returns the first state: when a match starts, or without a lobby when the room opens. */
  readonly setup: (ctx: SetupContext<Types>) => Result<State, Hint>
  /** Runs on every tick, with the inputs that have arrived, sorted by seat. A turn-based game needs none. */
  readonly step?: (state: Changed<State>, inputs: ReadonlyArray<SeatInput<Changed<Input>>>, ctx: Context<Types>) => void
  /** Runs for each player who enters the game, also for those with whom a match starts, after `setup`. */
  readonly join?: NoInfer<Rule<State, PlayerContext<Types>>>
  /** Runs when a player has resigned or is gone for good. If only one player or team remains, the match then ends. */
  readonly leave?: NoInfer<Rule<State, PlayerContext<Types>>>
  /** Runs when a player disconnects. It is followed by `back` or `leave`. */
  readonly away?: NoInfer<Rule<State, PlayerContext<Types>>>
  readonly back?: NoInfer<Rule<State, PlayerContext<Types>>>
  /**
   * Runs when a turn's players have all finished or left, or its time is up. Unless it calls `ctx.turn`, the turn then passes to the
   * next player, or a shared turn begins again.
   */
  readonly onTurnEnd?: NoInfer<Rule<State, Context<Types>>>
  /** Runs when a guest signs in and keeps the seat. */
  readonly onSignIn?: NoInfer<Rule<State, PlayerContext<Types>>>
  /** Runs when a second or more has passed without ticks: the room slept, or no host ran it. */
  readonly onWake?: (state: Changed<State>, sleptMs: number, ctx: Context<Types>) => void
  /** Runs when an effect has ended, unless another match has begun since it was emitted. */
  readonly onAnswer?: (
    state: Changed<State>,
    effect: NoInfer<Types["effect"]>,
    answer: Answer<Value>,
    ctx: Context<Types>
  ) => void
  /** Applies a command from the backend, once for each key. It may refuse. */
  readonly onCommand?: (state: Changed<State>, command: Changed<Command>, ctx: Context<Types>) => void
  /** Removes an erased account's data, after `leave`. With this rule, `erase` keeps the rooms that others have used. */
  readonly onErase?: (state: Changed<State>, account: ErasedAccount, ctx: Context<Types>) => void
  /**
   * Lag compensation: keeps the recent positions of objects, so that `ctx.seen` can return them as a player saw them.
   * @example rewind: { ms: 300, of: (state) => ({ duck: [state.duck.x, state.duck.y] }) }
   */
  readonly rewind?: RewindOptions<NoInfer<State>>
  /** What `listOwnRooms` tells this seat's player. At most 256 bytes. Before the first match, the summary is null. */
  readonly summary?: (state: NoInfer<State>, seat: number) => Result<Summary, Hint>
  /** What must hold after every event. Only `simulate` checks it. Return false or a sentence if it does not hold. */
  readonly invariant?: (state: NoInfer<State>, seats: ReadonlyArray<number>) => boolean | string | void
  /** The players' scores, for results and room lists: by seat, or as a list in the order of their ranks. */
  readonly scores?: (state: NoInfer<State>) => Readonly<Record<string, number>> | ReadonlyArray<Standing>
  /** The seat whose win of a round is being shown while play continues, or null. */
  readonly roundWinner?: (state: NoInfer<State>) => number | null
  /** What happens when a player stays away from a match. @default "bot" if the game has one, and otherwise "forfeit" */
  readonly absence?: "bot" | "forfeit" | ((options: NoInfer<Types["options"]>) => "bot" | "forfeit")
  /** The options of a room whose creator has chosen none. */
  readonly defaults?: NoInfer<Types["options"]>
  /** Options that matches played over WebRTC get unless their creator sets them. */
  readonly internetDefaults?: Partial<NoInfer<Types["options"]>>
  /** The options of a player who has brought none. */
  readonly playerDefaults?: NoInfer<Types["playerOptions"]>
  /** What clients see until the first match, such as an empty board. @default null */
  readonly lobbyView?: (options: NoInfer<Types["options"]>) => Result<View, Hint>
  /** The timers whose time left clients may read. */
  readonly shownTimers?: ReadonlyArray<NoInfer<Types["timer"]>>
  /** `migrations[n]` converts a state of version `n` to version `n + 1`, so that its matches continue. */
  readonly migrations?: { readonly [from: number]: Upgrade<unknown, Types> }
  /** Extrapolates a view by one tick without new inputs. Clients are sent only what it gets wrong. It returns a new view. */
  readonly ahead?: (view: View) => Result<View, Hint>
  /** Advances a view by one tick for this seat, so that its own inputs show at once. It returns a new view. */
  readonly predict?: (view: View, seat: number, inputs: ReadonlyArray<NoInfer<Input>>) => Result<View, Hint>
  /** Like `predict`, for a player whose own object is in the private view. */
  readonly predictPrivate?: (
    privateView: PrivateView,
    seat: number,
    inputs: ReadonlyArray<NoInfer<Input>>,
    view: View
  ) => Result<PrivateView, Hint>
}

type MovePrediction<View, PrivateView, Arg> = (
  seen: { view: Draft<View>; privateView: Draft<PrivateView>; readonly seat: number },
  arg: Arg
) => void

/**
 * Shows a player's own move at once, by changing the views in place as the host probably will. The compiler comes to these
 * functions before it knows the moves, so it infers no type for their arguments, but checks their names and annotations afterwards.
 */
export type MovePredictions<View, PrivateView, Moves = {}> = [keyof Moves] extends [never]
  ? Readonly<Record<string, MovePrediction<View, PrivateView, any>>>
  : {
    readonly [Name in keyof Moves as Name]?: MovePrediction<
      View,
      PrivateView,
      Moves[Name] extends { readonly "~parsed": [infer Arg] } ? Draft<Arg> : undefined
    >
  }

export interface LobbyRules<State, Moves, Timers, Hint> {
  /** The lobby's own state, such as teams or a chat. It outlasts matches, and everybody sees it. */
  readonly State?: SchemaOf<State>
  readonly setup?: () => Result<State, Hint>
  /** Moves on the lobby's state. Players can make them at any time, also during a match. */
  readonly moves?: Moves
  /** Timers on the lobby's state. They run only between matches, and the start of a match cancels them. */
  readonly timers?: Timers
}

/** The types of a game that its schemas do not have. */
export interface GameTypes {
  readonly state: unknown
  readonly lobby: unknown
  readonly options: unknown
  readonly playerOptions: unknown
  readonly timer: string
  readonly saved?: unknown
}

/** One player's part of a result. */
export interface ResultPlayer {
  readonly seat: number
  readonly name: string
  readonly bot: boolean
  readonly team?: number
  /** From 1. Partners and equal players share it. */
  readonly place: number
  /** Null for a player without a standing. */
  readonly score: number | null
  /** Null if the player played to the end. One who has `resigned` or `left`, or was `replaced` by a bot, is placed last. */
  readonly exit: Exit | null
  /** Whether the player had given up the seat when the match ended. */
  readonly left: boolean
  /** Null unless the match is rated. */
  readonly ratingChange: number | null
}

/** How a match has ended. */
export interface MatchEnd {
  /** A seat. Null if nobody has won, or several players have. */
  readonly winner: number | null
  /** Empty after a draw. */
  readonly winners: ReadonlyArray<number>
  /** Everybody who took part, even if they have left, in the order of their seats. */
  readonly players: ReadonlyArray<ResultPlayer>
  /** Whether it has changed the players' ratings. */
  readonly rated: boolean
  /** Whether the match does not count. It then has no winners. */
  readonly voided: boolean
  /** What the rules gave to `ctx.end`. */
  readonly data?: any
  /** In a game with `replays` on a server, the id of the match's replay. Only its players get it. */
  readonly replay?: string
}

/** The result as `settle` gets it. */
export interface SettledResult extends Omit<MatchEnd, "players" | "replay"> {
  /** The match's number within its room, from 1. */
  readonly round: number
  readonly options: RoomOptions | null
  readonly players: ReadonlyArray<ResultPlayer & { readonly id: string | null }>
}

/** A function for each of these moves. */
export type MoveCalls<Action, Outcome> = unknown extends Action ? Readonly<Record<string, (arg?: any) => Outcome>> : {
  readonly [One in Action as One extends { readonly move: infer Name extends string } ? Name : never]: One extends
    { readonly arg: infer Arg } ? (...given: undefined extends Arg ? [arg?: Arg] : [arg: Arg]) => Outcome :
    () => Outcome
}

/** A definition as the compiler of `game` sees it, once it has been checked. */
export interface Form
  extends
    Settings,
    SavedRules<any>,
    Omit<Rulebook<any, any, any, any, any, any, any, ContextTypes, never>, "defaults" | "playerDefaults">
{
  readonly players?: PlayerCount | ((options: any) => Required<PlayerCount>)
  readonly defaults?: RoomOptions
  readonly playerDefaults?: RoomOptions
  readonly moves?: Readonly<Record<string, Rule<any, PlayerContext>>>
  readonly timers?: Readonly<Record<string, Rule<any, TimerContext>>>
  readonly lobby?: LobbyRules<
    any,
    Readonly<Record<string, Rule<any, LobbyContext>>>,
    Readonly<Record<string, Rule<any, LobbyTimerContext>>>,
    never
  >
  readonly view?: (state: any) => unknown
  readonly privateView?: (state: any, seat: number) => unknown
  readonly predictMoves?: MovePredictions<any, any>
  readonly bot?: (ctx: BotContext) => unknown
  readonly State: SchemaOf<any>
  readonly Input?: SchemaOf<any>
  readonly View?: SchemaOf<any>
  readonly PrivateView?: SchemaOf<any>
  readonly Options?: SchemaOf<any>
  readonly PlayerOptions?: SchemaOf<any>
  readonly Event?: SchemaOf<any>
  readonly Effect?: SchemaOf<any>
  readonly Answer?: SchemaOf<any>
  readonly AccountData?: SchemaOf<any>
  readonly Saved?: SchemaOf<any>
  readonly Command?: SchemaOf<any>
  readonly Summary?: SchemaOf<any>
}
