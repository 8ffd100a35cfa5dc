/** A game as the library sees it: its `Rules`, with its identity and what clients need. Only `game` makes one. */
import type { Schema } from "effect"
import type { Bot } from "../core/host/Bot.ts"
import type { Rules } from "../core/room/Rules.ts"
import * as Seats from "../core/room/Seats.ts"
import type { SeatId } from "../protocol/Ids.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import type { Form, GameTypes, PredictionOptions, ReplaySettings, RewindOptions } from "./form/Form.ts"

export type { Outcome, SeatInput } from "../core/room/Rules.ts"

/** Converts the parts of a room from one version of a game to the next. `state` gets the envelope, and then the room. */
export interface Migration {
  readonly state: (state: any, room: any) => unknown
  readonly options?: (options: any) => RoomOptions
  readonly playerOptions?: (options: any) => RoomOptions
  readonly effect?: (effect: any) => unknown
  readonly accountData?: (data: any) => unknown
}

/** The schemas of the values that pass between a game and its server file. */
export interface BackendSchemas<Effect = any, Value = any, Data = any, Command = any, Summary = any> {
  readonly Effect?: Schema.Schema<Effect>
  readonly Answer?: Schema.Schema<Value>
  readonly AccountData?: Schema.Schema<Data>
  readonly Command?: Schema.Schema<Command>
  readonly Summary?: Schema.Schema<Summary>
}

/** The result of `game`. Its members follow from its `definition`, whose types document them. */
export interface Game<
  Types extends GameTypes = any,
  Input = any,
  View = any,
  Action = any,
  PrivateView = any,
  Schemas extends BackendSchemas = BackendSchemas,
  Event = any
> extends Rules {
  /** It exists only for the compiler. */
  readonly "~types": Types
  /** The argument of `game`. To vary a game, spread this and call `game` again. */
  readonly definition: Form
  readonly name: string
  readonly version: number
  readonly migrations?: { readonly [from: number]: Migration }
  readonly startsAfreshAt?: number
  readonly undoVersion?: number
  readonly ordering: "tick" | "committed"
  readonly prediction?: boolean | PredictionOptions
  /** Set if clients stamp their moves and inputs (`protocol/Stamps.ts`). */
  readonly rewind?: Omit<RewindOptions<never>, "of">
  readonly replays?: ReplaySettings
  readonly prepare?: () => Promise<unknown>

  /** The schema of a room's `game`, which is an envelope around the game's own state. */
  readonly State: Schema.Schema<any>
  readonly Input: Schema.Schema<Input>
  readonly Action?: Schema.Schema<Action>
  readonly View: Schema.Schema<View>
  readonly PrivateView?: Schema.Schema<PrivateView>
  readonly Event?: Schema.Schema<Event>
  readonly Effect?: NonNullable<Schemas["Effect"]>
  readonly Answer?: NonNullable<Schemas["Answer"]>
  readonly AccountData?: NonNullable<Schemas["AccountData"]>
  readonly Command?: NonNullable<Schemas["Command"]>
  readonly Summary?: NonNullable<Schemas["Summary"]>

  readonly view: (state: any) => View
  readonly privateView?: (state: any, seat: SeatId) => PrivateView
  readonly ahead?: (view: View) => View
  readonly predict?: (view: View, seat: SeatId, inputs: ReadonlyArray<Input>) => View
  readonly predictPrivate?: (
    privateView: PrivateView,
    seat: SeatId,
    inputs: ReadonlyArray<Input>,
    view: View
  ) => PrivateView
  /** The views as they will probably be once the host has applied the player's own move. */
  readonly predictMove?: (
    view: View,
    action: Action,
    seat: SeatId,
    privateView: PrivateView
  ) => { readonly view: View; readonly privateView?: PrivateView }
  readonly bot?: Bot<Input, Action>
}

/** The type of the state that a game's rules get. */
export type StateOf<G extends Game> = G["~types"]["state"]

/** A game whose types do not matter. */
export type AnyGame = Game

/** The number of seats in a room with these options. Falls back to `seats.max` if the game's `players` throws. */
export const seatsMax = (game: AnyGame, options: RoomOptions | null): number => Seats.limit(game, options)
