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
import type { Rules } from "../core/room/Rules.ts"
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
   * In a game with `onDeadline`, for how long in total each player may pause one match, and with it the deadline. After
   * that, play continues while the player is away.
   * @default 30000
   */
  readonly pauseAllowanceMs?: number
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
export type Migration<State = any> = ((state: any) => State) | {
  readonly state: (state: any) => State
  readonly options?: (options: any) => RoomOptions
  /** @internal */
  readonly playerOptions?: (options: any) => RoomOptions
  readonly effect?: (effect: any) => unknown
  readonly accountData?: (data: any) => unknown
}

export interface PredictionOptions {
  /**
   * Every input counts at least this many ticks after it was made, also for the host's own player. Response is slower, but
   * there are fewer corrections, and hosting is no advantage.
   * @default 0
   */
  readonly inputDelayTicks?: number
  /**
   * Sends every client the players' accepted actions instead of the changes that they make, which saves traffic if actions
   * are frequent. Anybody can then read those actions in full, except the ones that emit an effect. Inputs are public
   * either way.
   * @default false
   */
  readonly publicActions?: boolean
}

/** A complete game: its `Rules`, plus its identity, schemas and client-side features. Create one with `define`. */
export interface Game<
  State = any,
  Input = any,
  View = any,
  Action = any,
  PrivateView = any,
  Types extends Backend = Backend,
  Event = any
> extends Rules<State, Input, Action> {
  /** The events that the rules `announce` to clients, for sounds and particles. They must be plain data. */
  readonly Event?: Schema.Schema<Event>
  readonly Effect?: NonNullable<Types["Effect"]>
  readonly Answer?: NonNullable<Types["Answer"]>
  readonly AccountData?: NonNullable<Types["AccountData"]>
  readonly Command?: NonNullable<Types["Command"]>
  readonly Summary?: NonNullable<Types["Summary"]>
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
   * Gives up the matches of the versions before this one that have no migration. Without it, in a game with a `lifetime`, such a
   * match keeps its room closed until it expires.
   */
  readonly startsAfreshAt?: number
  /** Between tabs: discards all play since the update to this later version. Servers need `--undo-version` instead. */
  readonly undoVersion?: number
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
  /**
   * Like `predict`, for a player whose own object is in the private view: advances that view by one tick, after applying
   * `inputs`. Only clients call it, and only with the option `trackPrivate`. `view` is the latest shared view.
   * @example
   * ```ts
   * predictPrivate: (seen, _seat, inputs) => ({ ...seen, me: move(inputs.reduce(steer, seen.me)) })
   * ```
   */
  readonly predictPrivate?: (
    privateView: NoInfer<PrivateView>,
    seat: SeatId,
    inputs: ReadonlyArray<NoInfer<Input>>,
    view: NoInfer<View>
  ) => NoInfer<PrivateView>
  /**
   * Shows the player's own action at once, before the host has applied it: returns the views as they will probably be.
   * It is called again for every new view until the action is confirmed or refused, so it must be pure. To show nothing
   * yet, return the same view.
   * @example
   * ```ts
   * predictAction: (view, { card }, seat, hand) => ({
   *   view: { ...view, top: card },
   *   privateView: hand.filter((other) => other !== card)
   * })
   * ```
   */
  readonly predictAction?: (
    view: View,
    action: Action,
    seat: SeatId,
    privateView: PrivateView
  ) => { readonly view: View; readonly privateView?: PrivateView }
  /**
   * Lets clients run the rules ahead of the host, and roll back when they guessed wrong. Clients then receive the whole
   * state, so a game with secrets cannot use it. They also receive every player's inputs, but no actions unless you
   * set `publicActions`. It takes the place of `predict` and `ahead`.
   * @default false
   */
  readonly prediction?: boolean | PredictionOptions
  readonly bot?: Bot<Input, View, any, NoInfer<Action>, NoInfer<PrivateView>>
}

/** The schemas of the values that pass between a game and its server file. */
export interface Backend<Effect = any, Value = any, Data = any, Command = any, Summary = any> {
  /** The effects that the rules `emit`. Such a game needs a server file with `onEffect`. */
  readonly Effect?: Schema.Schema<Effect>
  /** What `onEffect` returns. Without it, `onAnswer` gets null. */
  readonly Answer?: Schema.Schema<Value>
  /** The `data` that `onAuth` returns. */
  readonly AccountData?: Schema.Schema<Data>
  /** The commands that the backend sends to `onCommand`. Players cannot send them. */
  readonly Command?: Schema.Schema<Command>
  /** What `summary` returns. */
  readonly Summary?: Schema.Schema<Summary>
}

/** A game whose state, input and view types do not matter. */
export type AnyGame = Game<any, any, any>
