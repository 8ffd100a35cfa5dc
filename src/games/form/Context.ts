/** What a rule of `game` knows about its room, and what it can ask of it. Everything here comes from the room's log. */
import type { Stage } from "../../protocol/Match.ts"
import type { Frozen } from "./Marks.ts"

/** The types that a game's schemas give to its context. A helper may give only those that it wants checked. */
export interface ContextTypes {
  readonly options: any
  readonly playerOptions: any
  readonly timer: any
  /** The argument of each timer that has one, by its name. */
  readonly timerArgs: any
  readonly event: any
  readonly effect: any
  readonly accountData: any
  readonly lobby: any
  readonly saved: any
}

/** A type that a helper has left out is not checked. */
type Given<Types, Name extends keyof ContextTypes> = Name extends keyof Types ? Types[Name] : any

/** The options of `after`, which are required if the timer is known to need an argument. */
type TimerOptions<Args, Name> = unknown extends ArgOf<Args, Name>
  ? [options?: TimerSettings & { readonly arg?: unknown }]
  : [options: TimerSettings & { readonly arg: Frozen<ArgOf<Args, Name>> }]

interface TimerSettings {
  /** Makes it this player's own timer, which ends when they leave. The seat is also its key. */
  readonly seat?: number
  readonly key?: TimerKey
  /** Keeps an outage or a restore from postponing it. For all timers of a name, wrap the rule in `keepsDate`. @default false */
  readonly keepsDate?: boolean
}

type ArgOf<Args, Name> = Name extends keyof Args ? Args[Name] : unknown

export interface Player<Options = any> {
  /** Seats count from 1 and are not reused, so they can have gaps. Key your records by seat. */
  readonly seat: number
  readonly name: string
  /** `#rrggbb` */
  readonly color: string
  readonly bot: boolean
  /** Whether the player is disconnected but may return. */
  readonly away: boolean
  /** Whether the player is ready for the next match. */
  readonly ready: boolean
  /** From 1. It is set once a match has begun, if the game's `queue` has `teams`. */
  readonly team?: number
  /** The `playerOptions` that the player has joined with, laid over `playerDefaults`. */
  readonly options: Options
}

/** Every node draws the same numbers. Players cannot predict them, unless the game has `prediction`. */
export interface Dice {
  /** An integer from `min` to `max`, both included. */
  int(min: number, max: number): number
  /** An integer from 1 to `sides`. @default 6 sides */
  die(sides?: number): number
  /** A number with 0 ≤ r < 1. */
  float(): number
  pick<A>(items: ReadonlyArray<A>): A
  /** Returns a shuffled copy. */
  shuffle<A>(items: ReadonlyArray<A>): Array<A>
}

/** Tells apart timers of one name, such as one for each seat. */
export type TimerKey = string | number | null

export interface Ending {
  /** Null is a draw. @default the players or teams with the best place or score, unless all have it */
  readonly winner?: number | null | undefined
  /** Takes the place of `winner` if several players win. In a game with teams, a winner's partners win too. */
  readonly winners?: ReadonlyArray<number> | undefined
  /** Plain data of up to 1 KB, such as the reason. Every client and `onMatchEnd` get it. */
  readonly data?: unknown
  /** Ends the match without winners. It changes no rating, and `settle` does not run. @default false */
  readonly voided?: boolean | undefined
  /** By seat. @default the result of the game's `scores` */
  readonly scores?: Readonly<Record<string, number>> | undefined
}

export interface TurnSettings {
  /** The time limit, or null for none. @default the `ms` of the game's `turns` */
  readonly ms?: number | null
  /** Whether every client learns whose turn it is. @default true, except for a list of seats in a game with `privateView` */
  readonly shown?: boolean
}

export interface CurrentTurn {
  /** The players to whom the turn was given. */
  readonly seats: ReadonlyArray<number>
  /** Those of them who have neither finished nor left. In `onTurnEnd`, they have run out of time. */
  readonly waiting: ReadonlyArray<number>
  /** Null without a time limit. */
  readonly leftMs: number | null
  /** By how much outages have prolonged the turn. */
  readonly grantedMs: number
}

export interface Context<Types extends Partial<ContextTypes> = ContextTypes> {
  /** It exists only for the compiler, which then compares two contexts by their members, and not by `Types`. */
  readonly "~members"?: { readonly [Name in keyof Types as never]-?: never }
  /** The players who are still playing, in the order of their seats. For a lobby's move, everybody who has a seat. */
  readonly players: ReadonlyArray<Player<Given<Types, "playerOptions">>>
  /** @throws RangeError if the seat is empty. In `leave`, it still knows the player who leaves. */
  player(seat: number): Player<Given<Types, "playerOptions">>
  /** The next player in the order of play, which alternates between teams and wraps around. `seat` may have left. */
  next(seat: number): number
  /** What the server file's `onAuth` has returned for this seat, or with null for the spectator who moves. Null for a guest, and once the player has left. */
  account(seat: number | null): { readonly id: string; readonly data: Given<Types, "accountData"> } | null
  /** A copy of the player's saved data from when the match began, or without a lobby from when they joined. A bot has the defaults. */
  saved(seat: number): Given<Types, "saved">
  readonly options: Given<Types, "options">
  /** The lobby's state, which outlasts matches and which everybody sees. Change it in place. */
  readonly lobby: Given<Types, "lobby">
  /** A game without a lobby is `playing` until it ends. */
  readonly stage: Stage
  /** Ticks since the room opened. */
  readonly tick: number
  /** Whole milliseconds since the room opened. It also advances during pauses. */
  readonly now: number
  /** Milliseconds since 1970, by the clocks of the room's hosts. It needs a `lifetime`, and no `prediction`. @internal */
  readonly dateMs: number
  /** `earlier` in log entries of 0.6.0 or earlier, which must keep their results. @internal */
  readonly logFormat: "earlier" | "current"
  readonly random: Dice
  /**
   * Copies of the points of `rewind.of`, as this player's page drew them when it sent the player's latest move or input.
   * Objects that have since vanished or jumped are left out.
   */
  seen(seat: number): Record<string, Array<number>>
  /** Forgets where this point of `rewind.of` has been, as for a player who respawns. */
  forget(name: string | number): void

  /** Null in a game without `turns`, in `setup` before `ctx.turn`, and after the end. */
  readonly currentTurn: CurrentTurn | null
  /** Begins a turn for one seat, or a shared one for a list of seats. An empty list is a break, after which the order continues. */
  turn(seats: number | ReadonlyArray<number>, options?: TurnSettings): void
  /**
   * This player has finished their turn. A shared turn continues for the others.
   * @default `ctx.seat`, or everybody in a rule that has no seat
   */
  endTurn(seat?: number): void

  /** Runs a timer after `ms`. Setting the same name and key again replaces it. Timers wait during pauses. */
  after<Name extends Given<Types, "timer">>(
    ms: number,
    timer: Name,
    ...options: TimerOptions<Given<Types, "timerArgs">, Name>
  ): void
  cancel(timer: Given<Types, "timer">, key?: TimerKey): void
  /** In milliseconds, or null if the timer is not running. */
  timeLeft(timer: Given<Types, "timer">, key?: TimerKey): number | null
  /** By how many milliseconds outages have postponed this timer. Its own rule can still ask. */
  timeGranted(timer: Given<Types, "timer">, key?: TimerKey): number

  /** Sends an event to the clients' `room.onEvent`, or with `to` only to those seats. */
  announce(event: Given<Types, "event">, options?: { readonly to: number | ReadonlyArray<number> }): void
  /** Sends an effect to the server file's `onEffect`. */
  emit(effect: Given<Types, "effect">): void
  /** Ends the match with a final result, and cancels its timers. The rest of this rule still runs. */
  end(ending?: Ending): void
  /**
   * Gives these players their place in the result, and takes them out of play. They may then leave at no cost, and `leave` does not
   * run for them. The match ends when nobody is left. `"last"` knocks them out with the worst free place, and ends
   * the match once only one player or team remains.
   * @default `ctx.seat`, and the best place that is free
   */
  finish(seats?: number | ReadonlyArray<number>, place?: number | "last"): void
  /**
   * These players give up and are placed last, but keep their seats for the rematch. The rule `leave` follows.
   * @default `ctx.seat`
   */
  resign(seats?: number | ReadonlyArray<number>): void
  /**
   * Removes a player, who cannot take another seat in this room. The rule `leave` follows. An account's id, or null for the
   * spectator who moves, also bans from watching.
   */
  remove(whom: number | string | null): void
  /** Refuses new players, or admits them again. */
  lock(isLocked?: boolean): void
  /** Ends the room. */
  close(): void
  /** Stops a move or a command, and undoes all that it has done. Only its sender receives the reason. */
  refuse(reason: string): never
}

/** The context of a rule that concerns one player. */
export interface PlayerContext<Types extends Partial<ContextTypes> = ContextTypes> extends Context<Types> {
  readonly seat: number
  readonly name: string
}

export interface SetupContext<Types extends Partial<ContextTypes> = ContextTypes> extends Context<Types> {
  /** A 32-bit number that differs in every match, for `Random.make`. It is no secret, so deal hidden cards with `random`. */
  readonly seed: number
}

export interface TimerContext<Types extends Partial<ContextTypes> = ContextTypes> extends Context<Types> {
  /** The key that was given to `after`, or null. */
  readonly key: any
  /** The seat that was given to `after`. Other timers have none. */
  readonly seat: number
}

export interface LobbyContext<Types extends Partial<ContextTypes> = ContextTypes> extends PlayerContext<Types> {
  /** Changes some of the options of the next match. It refuses the move if they are invalid, or during a match. */
  setOptions(options: Partial<Given<Types, "options">>): void
  /**
   * Starts a match without waiting for the others. It refuses the move if too few of the seats are present.
   * @default the sender and the players who are ready
   */
  start(seats?: ReadonlyArray<number>): void
}

/** Whatever would refuse a move of the lobby only stops a timer's rule. */
export interface LobbyTimerContext<Types extends Partial<ContextTypes> = ContextTypes>
  extends TimerContext<Types>, Pick<LobbyContext<Types>, "setOptions" | "start">
{}
