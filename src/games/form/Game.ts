/** `game`, which infers the types of a game from its schemas. */
import type { BotContext } from "../../core/host/Bot.ts"
import { withTools } from "../ClientTools.ts"
import type { BackendSchemas, Game } from "../Game.ts"
import type { SchemaOf } from "../StandardSchemas.ts"
import type { Draft } from "../twin/Twin.ts"
import { wholeGameTools } from "../WholeGameTools.ts"
import { compile } from "./Compile.ts"
import type { LobbyContext, LobbyTimerContext, PlayerContext, TimerContext } from "./Context.ts"
import type {
  Form,
  Literals,
  LobbyRules,
  MovePredictions,
  PlayerCount,
  Rule,
  Rulebook,
  SavedRules,
  Sent,
  Settings
} from "./Form.ts"
import type { Frozen } from "./Marks.ts"

type Or<A, Otherwise> = [A] extends [never] ? Otherwise : A

/** While the compiler checks a call of `move`, a type that no schema has given is a kind of `never` that spoils inference. */
type Types<Options, PlayerOptions, Timer, Args, Event, Effect, Data, Lobby, Saved> = Known<
  Or<Options, {}>,
  Or<PlayerOptions, {}>,
  Or<Timer, never>,
  Or<Args, {}>,
  Or<Event, never>,
  Or<Effect, never>,
  Or<Data, unknown>,
  Or<Lobby, null>,
  Or<Saved, never>
>

interface Known<Options, PlayerOptions, Timer, Args, Event, Effect, Data, Lobby, Saved> {
  readonly options: Options
  readonly playerOptions: PlayerOptions
  readonly timer: Timer
  readonly timerArgs: Args
  readonly event: Frozen<Event>
  readonly effect: Frozen<Effect>
  readonly accountData: Data
  readonly lobby: Draft<Lobby>
  readonly saved: Draft<Saved>
}

type Rules<State, Ctx> = Readonly<Record<string, Rule<State, Ctx>>>

/** A game with a lobby has no state, and so no view, until its first match starts. */
type Before<Players> = Players extends { readonly min: number } | ((options: never) => unknown) ? null : never

/**
 * Defines a game, inferring its types and validating it. Only `State` and `setup` are required. A rule changes its state in
 * place, and gets everything else from its context. Schemas may come from Effect, Zod, Valibot or any other Standard Schema.
 * @example
 * ```ts
 * import { game, move, Schema } from "hostless/games"
 *
 * const Auction = game({
 *   players: { min: 2, max: 4 },
 *   State: Schema.Struct({ high: Schema.Int, bidder: Schema.NullOr(Schema.Int) }),
 *   setup: () => ({ high: 0, bidder: null }),
 *   moves: {
 *     bid: move(Schema.Int, (state, coins, ctx) => {
 *       if (coins <= state.high) return ctx.refuse("Bid higher.")
 *       state.high = coins
 *       state.bidder = ctx.seat
 *       ctx.after(10_000, "sell")
 *     })
 *   },
 *   timers: { sell: (state, ctx) => ctx.end({ winner: state.bidder }) }
 * })
 * ```
 * @throws TypeError that names the first mistake, such as an unknown member or a first state that does not match `State`.
 */
export const game = <
  State,
  Input = null,
  View = never,
  PrivateView = never,
  Options = {},
  PlayerOptions = {},
  Lobby = null,
  Event = never,
  Effect = never,
  Value = null,
  Data = unknown,
  Saved = never,
  Command = any,
  Summary = any,
  Timer extends string = never,
  LobbyTimer extends string = never,
  // The arguments of the timers that were defined before this call. The compiler comes to the others too late.
  Args = {},
  Hint extends Literals = never,
  Players = {},
  Members extends keyof Form = never,
  Shown extends Or<Frozen<View>, unknown> = any,
  Own extends Or<Frozen<PrivateView>, unknown> = any,
  Moves extends Rules<
    State,
    PlayerContext<Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>>
  > = {},
  LobbyMoves extends Rules<
    Lobby,
    LobbyContext<Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>>
  > = {}
>(
  definition:
    & Settings
    & { readonly [Name in Members]?: unknown }
    & {
      /** Plain data: an object or array of null, booleans, finite numbers, strings, `Uint8Array`s, arrays and records. */
      readonly State: SchemaOf<State>
      /** With `min`, or as a function of the options, the game has a lobby. @default up to 8 players, who drop in and out */
      readonly players?: Players & (PlayerCount | ((options: NoInfer<Options>) => Required<PlayerCount>))
      /** What players can do. Each move is applied exactly once, and in order. */
      readonly moves?:
        & Moves
        & NoInfer<
          Rules<
            State,
            PlayerContext<Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>>
          >
        >
      /** The rules that `ctx.after` runs. */
      readonly timers?:
        & {
          readonly [Name in Timer]: NoInfer<
            Rule<
              State,
              TimerContext<Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>>
            >
          >
        }
        & { readonly [Name in keyof Args]: { readonly "~arg"?: [Args[Name]] } | Function }
      readonly lobby?: LobbyRules<
        Lobby,
        & LobbyMoves
        & NoInfer<
          Rules<
            Lobby,
            LobbyContext<Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>>
          >
        >,
        {
          readonly [Name in LobbyTimer]: NoInfer<
            Rule<
              Lobby,
              LobbyTimerContext<
                Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>
              >
            >
          >
        },
        Hint
      >
      /** A held control, such as a direction, which `step` receives. */
      readonly Input?: SchemaOf<Input>
      /** What every client sees. @default the whole state */
      readonly view?: (state: NoInfer<State>) => Shown | NoInfer<Hint>
      /** With it, a view that has any other field is never sent, and views take about a tenth of the bytes. */
      readonly View?: SchemaOf<View>
      /** What only this seat sees, such as a hand of cards. It requires `view`. */
      readonly privateView?: (state: NoInfer<State>, seat: number) => Own | NoInfer<Hint>
      readonly PrivateView?: SchemaOf<PrivateView>
      /** What a room's creator can choose: up to 16 numbers, booleans, short strings and lists of those. It requires `defaults`. */
      readonly Options?: SchemaOf<Options>
      /** What a player can bring when joining, such as a character. It requires `playerDefaults`. */
      readonly PlayerOptions?: SchemaOf<PlayerOptions>
      /** The events of `ctx.announce`. */
      readonly Event?: SchemaOf<Event>
      /** The effects of `ctx.emit`. Such a game needs a server file with `onEffect`. */
      readonly Effect?: SchemaOf<Effect>
      /** What `onEffect` returns. */
      readonly Answer?: SchemaOf<Value>
      /** The `data` that `onAuth` returns. */
      readonly AccountData?: SchemaOf<Data>
      /** What servers keep about each player: an object of up to 4 KiB. It requires `savedDefaults`. */
      readonly Saved?: SchemaOf<Saved>
      readonly Command?: SchemaOf<Command>
      readonly Summary?: SchemaOf<Summary>
      readonly predictMoves?: MovePredictions<
        NoInfer<Or<View, "view" extends Members ? Shown : State>>,
        NoInfer<Or<PrivateView, Own>>,
        NoInfer<Moves & LobbyMoves>
      >
      /** A computer player. It runs on every tick, or with `turns` in its own, and returns a move, an input, both, or nothing. */
      readonly bot?: (
        ctx: NoInfer<BotContext<Or<View, "view" extends Members ? Shown : State>, Or<PrivateView, Own>>>
      ) =>
        | NoInfer<
          (Or<Sent<Moves>, { readonly move: string; readonly arg?: unknown }> & { readonly input?: Input }) | {
            readonly input: Input
            readonly move?: never
          }
        >
        | NoInfer<Hint>
        | null
        | undefined
    }
    & SavedRules<NoInfer<Saved>>
    & Rulebook<
      State,
      Or<Input, null>,
      NoInfer<Or<View, "view" extends Members ? Shown : State>>,
      NoInfer<Or<PrivateView, Own>>,
      NoInfer<Value>,
      Command,
      NoInfer<Summary>,
      NoInfer<Types<Options, PlayerOptions, Timer | LobbyTimer, Args, Event, Effect, Data, Lobby, Saved>>,
      Hint
    >
): Game<
  {
    state: State
    lobby: Lobby
    options: Options
    playerOptions: PlayerOptions
    timer: Timer | LobbyTimer
    saved: Saved
  },
  Input,
  Or<View, "view" extends Members ? Shown : State> | ("lobbyView" extends Members ? never : Before<Players>),
  Or<Sent<Moves> | Sent<LobbyMoves>, any>,
  Or<PrivateView, Own>,
  BackendSchemas<Or<Effect, any>, Value, Data, Command, Summary | Before<Players>>,
  Or<Event, any>
> => withTools(compile(definition as unknown as Form), wholeGameTools) as never
