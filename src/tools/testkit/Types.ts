/** The public types of a test room. */
import type { Answer } from "../../core/room/Rules.ts"
import type { MatchEnd, MoveCalls } from "../../games/form/Form.ts"
import type { AnyGame, Outcome } from "../../games/Game.ts"
import type { Draft } from "../../games/twin/Twin.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import type { SavedMatch } from "./Saved.ts"

type ViewOf<G extends AnyGame> = NonNullable<ReturnType<G["view"]>>
type ActionOf<G extends AnyGame> = NonNullable<G["Action"]>["Type"]
type EventOf<G extends AnyGame> = NonNullable<G["Event"]>["Type"]

export interface TestRoomOptions {
  /** The names of the players, who get the seats 1, 2 and so on. */
  readonly players?: ReadonlyArray<string>
  /** For the state, the secret generator and the bots. @default 1 */
  readonly seed?: number
  /** Laid over the match's default options. */
  readonly options?: RoomOptions
  /** The moves that seats make in the lobby, as `{ move, arg }`, before the match begins. One that is refused throws. */
  readonly lobby?: ReadonlyArray<readonly [seat: number, action: unknown]>
  /** The options that the `players` join with, in their order. */
  readonly playerOptions?: ReadonlyArray<RoomOptions | undefined>
  /** The saved data that the `players` begin with, in their order. In a game with `Saved`, a player without an account is a guest. */
  readonly savedData?: ReadonlyArray<unknown>
  /** Begins the match as the `queue` would: rated if that is, or else with bots in the remaining seats. @default false */
  readonly queued?: boolean
  /** With false, the room stays in its lobby until `start()`. @default true */
  readonly start?: boolean
  /** Continues a match of an older version through `migrations`. The `players` are in it already, so they do not join. */
  readonly saved?: SavedMatch
  /**
   * The contents of a recording's file. Its events run again, and then the one that has failed, so `testRoom` throws the
   * rule's error until the bug is fixed. The room continues from there, with the recording's players.
   */
  readonly recording?: string | Uint8Array
}

/** A room without a node. Time passes only in `tick` and `sleep`, and countdowns take none. */
export interface TestRoom<G extends AnyGame> {
  /** Change it or assign to it to set up a position. It is null before the first match. */
  get state(): Draft<G["~types"]["state"]>
  set state(state: G["~types"]["state"])
  /** What every client sees. Without `lobbyView`, it is null before the first match. */
  readonly view: ViewOf<G>
  readonly lobby: G["~types"]["lobby"]
  readonly options: G["~types"]["options"]
  readonly stage: Stage
  /** The seats that may move, even in a hidden turn. Null unless the game has `turns` and is being played. */
  readonly turn: ReadonlyArray<number> | null
  /** Null unless the match is over. */
  readonly result: MatchEnd | null
  /** The moves of a seat, or of a spectator with this name. Each returns the reason for a refusal, or null. */
  moves(from: number | string): MoveCalls<ActionOf<G>, string | null>
  /** What `predictMoves` would show this seat's player for each move. The room does not change. */
  predicted(
    seat: number
  ): MoveCalls<ActionOf<G>, { readonly view: ViewOf<G>; readonly privateView: NonNullable<G["PrivateView"]>["Type"] }>
  /** In milliseconds, or null if the timer is not running. Without a name, it is the time left in the turn. */
  timeLeft(timer?: G["~types"]["timer"], key?: string | number | null): number | null
  /** Returns the player's seat. `saved` replaces the account's saved data. */
  join(
    name: string,
    account?: { readonly id: string; readonly data?: unknown; readonly saved?: G["~types"]["saved"] },
    options?: Partial<G["~types"]["playerOptions"]>
  ): number
  /** Marks a player as ready. The match starts once everybody is. */
  ready(seat: number): void
  /** Starts a match or a rematch with all players who are present. */
  start(): void
  readonly outcome: Outcome
  /** The effects that the rules have emitted and that have no answer yet, oldest first. */
  readonly effects: ReadonlyArray<NonNullable<G["Effect"]>["Type"]>
  /** The events that the rules have announced to everyone, oldest first. */
  readonly events: ReadonlyArray<EventOf<G>>
  /** The events that this seat's client has received: those for everyone and its own, in order. */
  eventsFor(seat: number): ReadonlyArray<EventOf<G>>
  /** The seats that are taken. */
  readonly seats: ReadonlyArray<number>
  readonly isLocked: boolean
  /** Whether a rule has called `ctx.close`. */
  readonly isClosed: boolean
  /** The time until the next timer runs, or null. */
  readonly deadlineInMs: number | null
  /** Ends the oldest effect, as the server file would. */
  answer(answer: Answer<NonNullable<G["Answer"]>["Type"]>): void
  /** The player's saved data. A result is settled as soon as its match ends. */
  saved(seat: number): G["~types"]["saved"]
  rating(seat: number): number
  /** The room's players who have an entry, highest score first. */
  leaderboard(name: string): ReadonlyArray<{ readonly name: string; readonly score: number }>
  /** What only this seat sees. */
  privateView(seat: number): NonNullable<G["PrivateView"]>["Type"]
  leave(seat: number): void
  away(seat: number): void
  back(seat: number): void
  /** Sends an input for the next tick. A committed game applies it at once. */
  input(seat: number, input: G["Input"]["Type"]): void
  /** From now on, this player's moves and inputs are aimed at the room as it was `ms` earlier. The game needs `rewind`. */
  delay(seat: number, ms: number): void
  /** Applies a command, as the backend would send it. Returns the reason for a refusal, or null. */
  command(command: NonNullable<G["Command"]>["Type"]): string | null
  /** Erases an account, as the backend would: it loses its seat, and then `onErase` runs. */
  erase(account: string): void
  /** What `listOwnRooms` would tell this seat's player. */
  summary(seat: number): NonNullable<G["Summary"]>["Type"]
  /** Lets the game's bot play this seat during `tick`. */
  addBot(seat: number): void
  /** Advances by this many ticks, or until the match is over. */
  tick(count?: number): void
  /**
   * Lets real time pass while the room is asleep. It wakes at each timer and at the end, and calls `onWake` before
   * the timers. Less than a second passes in ticks instead. Seats and the room do not expire.
   */
  sleep(ms: number): void
}
