/** The part of a game that is needed to apply a room's events. `game` derives it from a definition. */
// oxlint-disable typescript/no-explicit-any -- each game has its own states, moves and options
import type { Schema } from "effect"
import type { Account } from "../../protocol/Account.ts"
import type { ContextView } from "../../protocol/ContextView.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId, TokenHash } from "../../protocol/Ids.ts"
import type { MatchEnd, RoomOptions } from "../../protocol/Match.ts"
import type { SecretRandom } from "../data/SecretRandom.ts"
import type { Command } from "./Commands.ts"
import type { MoveParsing } from "./context/MoveParsing.ts"

/** One input from one seat. A tick may contain several from the same seat, in order. */
export interface SeatInput<Input> {
  readonly seat: SeatId
  readonly input: Input
}

/** How an effect ended: with the value that its handler returned, or with the reason for which it failed for good. */
export type Answer<Value> = { readonly ok: true; readonly value: Value } | {
  readonly ok: false
  readonly reason: string
}

/** The account that `onErase` removes. */
export interface ErasedAccount {
  readonly id: string
  /** The seat that it has just lost. Null if it had left the room before. */
  readonly seat: number | null
}

/** How long rooms and seats last in real time, up to a year. */
export interface Lifetime {
  /** A room ends when no player has been in it for this long. */
  readonly roomMs: number
  /** An absent player keeps the seat for this long. @default roomMs */
  readonly seatMs?: number
}

/** How long an absent player keeps the seat, in milliseconds. */
export interface AbsenceTimes {
  /** Between matches. */
  readonly lobby?: number
  /** In a match, or in a game that players drop in and out of. */
  readonly match?: number
}

/** What a move belongs to. It is late if that began after its player had made it. */
export type MoveScope = "turn" | "match" | "room"

/** The options that a room or a player may choose. */
export interface OptionRules {
  readonly Options: Schema.Schema.AnyNoContext
  readonly defaults: RoomOptions
}

/** How a game's matches begin, and what happens to absent players. `Settings` explains the members. */
export interface MatchRules extends OptionRules {
  readonly internetDefaults?: RoomOptions
  readonly players: (options: any) => { readonly min: number; readonly max: number }
  readonly absence: (options: any) => "bot" | "forfeit"
  readonly pauseWhenAway: boolean
  readonly pauseAllowanceMs?: number
  readonly lateJoin?: boolean
}

/** How quick match pairs players. `QueueOptions` explains the members. */
export interface QueueRules {
  readonly teams: number | null
  readonly isRated: boolean
  readonly botsAfterMs: number | null
  readonly gap: number
  readonly gapPerSecond: number
  readonly ratedPerDay: number
}

/** What servers remember about a game's players. `SavedRules` explains the members. */
export interface PlayerRules {
  readonly Saved: Schema.Schema.AnyNoContext | undefined
  readonly defaults: unknown
  readonly migrations: ReadonlyArray<(old: any) => unknown>
  readonly settle: ((saved: any, result: any, seat: number) => void) | undefined
  readonly merge: ((saved: any, guest: any) => void) | undefined
  readonly leaderboards: Readonly<Record<string, (saved: any) => number | null>>
  readonly isRated: boolean
}

/** By seat, or as a list in the order of the players' ranks. */
export type Scores =
  | Readonly<Record<string, number>>
  | ReadonlyArray<{ readonly seat: number; readonly score: number; readonly gamesWon?: number }>

/** The scores and result of a game. `winner` is set while a win is being shown, and `over` once the game has finished. */
export interface Outcome extends MatchEnd {
  readonly standings: ReadonlyArray<{ readonly seat: SeatId; readonly score: number; readonly gamesWon: number }>
  readonly over: boolean
  /** As the rules gave them. @internal */
  readonly scores?: Scores | undefined
}

/** A spectator who makes a move. `hash` stands for the account, or without one for the client. */
export interface Spectator {
  readonly account: Account | null
  readonly hash: TokenHash
}

/** How many moves for everyone, and moves of the lobby, one client may make. */
export interface RateLimit {
  readonly perSecond: number
  /** How many it may make at once. */
  readonly burst: number
}

/** What a room asks of its rules. `setup` also runs `join` for the first players, and `step` also runs the timers that are due. */
export type RuleCall =
  | readonly [rule: "setup" | "timers"]
  | readonly [rule: "step", inputs: ReadonlyArray<SeatInput<unknown>>]
  /** A spectator has a name instead of a seat. */
  | readonly [rule: "move", action: unknown, by: SeatId | string, spectator?: Spectator]
  | readonly [rule: "join" | "leave" | "away" | "back" | "onSignIn", seat: SeatId]
  | readonly [rule: "onWake", sleptMs: number]
  | readonly [rule: "onAnswer", effect: unknown, answer: Answer<unknown>]
  | readonly [rule: "onCommand", command: unknown]
  | readonly [rule: "onErase", account: ErasedAccount]

/** The result of a call. */
export interface Transition {
  readonly state: unknown
  readonly commands: ReadonlyArray<Command>
  /** The reason if a move or a command was refused. Nothing has changed then. */
  readonly refusal: string | null
  /** Whether the same call could have another result at a later tick. */
  readonly hasReadClock: boolean
}

/** The rules that a game may lack, and whose presence changes how its rooms are run. */
export type Feature =
  | "step"
  | "timers"
  | "turns"
  | "spectatorMoves"
  | "away"
  | "back"
  | "onSignIn"
  | "onWake"
  | "onAnswer"
  | "onCommand"
  | "onErase"
  | "views"
  | "withoutDraft"

/** Every `state` here is a room's `game`: an envelope around the game's own state (`protocol/RuleEnvelope.ts`). */
export interface Rules {
  /** Ticks per second, 1 to 240. */
  readonly tickRate: number
  readonly seats: { readonly min: number; readonly max: number }
  /** Set if the game has a lobby. */
  readonly match?: MatchRules
  /** The options of a game without a lobby. */
  readonly options?: OptionRules
  readonly playerOptions?: OptionRules
  readonly queue?: QueueRules
  /** Set if the game has saved data or ratings. */
  readonly remembers?: PlayerRules
  readonly lifetime?: Lifetime
  readonly absenceMs?: AbsenceTimes
  /** If set, clients receive the state too. */
  readonly prediction?: boolean | { readonly inputDelayTicks?: number; readonly publicActions?: boolean }
  /** Set unless clients receive the state. */
  readonly hasSecrets?: true
  readonly has: Readonly<Record<Feature, boolean>>
  /** Whether rules that can be reloaded have gained a `step`. */
  readonly hasGainedStep?: () => boolean
  /** The functions of the definition by their paths, such as `moves.bid`. Tools read their text. */
  readonly written: Readonly<Record<string, Function>>

  /** The path of each move's rule, and whether it takes an argument. */
  readonly moves: Readonly<
    Record<string, { readonly rule: string; readonly hasArg: boolean; readonly scope: MoveScope }>
  >
  /** The moves as clients send them. Missing if the game has none. */
  readonly Action?: Schema.Schema.AnyNoContext
  /** Set if the schema of a move may transform its argument. */
  readonly parsing?: MoveParsing
  readonly actionBytesMax?: number
  readonly rateLimit?: RateLimit | false
  readonly Event?: Schema.Schema.AnyNoContext
  readonly Effect?: Schema.Schema.AnyNoContext
  readonly Answer?: Schema.Schema.AnyNoContext
  readonly AccountData?: Schema.Schema.AnyNoContext
  readonly Command?: Schema.Schema.AnyNoContext
  readonly Summary?: Schema.Schema.AnyNoContext
  readonly View?: Schema.Schema.AnyNoContext
  readonly PrivateView?: Schema.Schema.AnyNoContext
  readonly shownTimers: ReadonlyArray<string>
  /** The timers whose definitions say `keepsDate`. */
  readonly datedTimers: ReadonlyArray<string>

  /** The state before `setup`. A room with secrets has a `secret` generator, and each of its matches gets the `last` state. */
  readonly initial: (seed: number, options: unknown, secret?: SecretRandom, last?: any) => unknown
  /** The room's state, brought up to date for a call. It keeps its identity if it is up to date already. */
  readonly stateIn: (room: RoomState) => unknown
  /** Runs the game's rules, and reports the path of each one to `enter` first. A predicting client has no `room`. */
  readonly run: (state: any, call: RuleCall, room?: RoomState, enter?: (rule: string) => void) => Transition

  readonly view: (state: any) => unknown
  /** Takes the place of the view until the first match has a state. */
  readonly lobbyView?: (options: RoomOptions) => unknown
  readonly privateView?: (state: any, seat: SeatId) => unknown
  /** The timers, result and lobby that clients see. */
  readonly contextView: (room: RoomState) => ContextView
  readonly outcome: (state: any) => Outcome
  readonly summary?: (state: any, seat: SeatId) => unknown
  readonly invariant?: (state: any, seats: ReadonlyArray<number>) => boolean | string | void
}

/** The options of the game's rooms, or undefined if they have none. */
export const optionRulesOf = (
  game: { readonly match?: MatchRules | undefined; readonly options?: OptionRules | undefined } | undefined
): OptionRules & Partial<MatchRules> | undefined => game?.match ?? game?.options
export type AnyRules = Rules
