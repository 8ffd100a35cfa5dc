/** The requests and results of a backend's calls. `Rooms`, the Promise client and the HTTP API share them. */
import type { MatchEnd, ResultPlayer } from "../../games/form/Form.ts"
import type { RoomOptions, Stage } from "../../protocol/Match.ts"
import type { RecordingInfo } from "../../protocol/RecordingInfo.ts"

/** `suspended` and `over` apply whether or not the room is asleep. */
export type RoomStatus = "playing" | "asleep" | "suspended" | "over"

/** A seat's number, or the id of the account that has it. */
export type Player = number | string

export interface CreateRequest<Data = unknown> {
  /**
   * A UUID. Repeating the call with the same id changes nothing.
   * @default a random UUID
   */
  readonly id?: string | undefined
  /** Missing options get the game's defaults. */
  readonly options?: RoomOptions | undefined
  /** They get the numbers 1, 2 and so on. `name` and `data` stand in for what `onAuth` returns. */
  readonly seats: ReadonlyArray<
    { readonly account: string; readonly name?: string | undefined; readonly data?: Data | undefined }
  >
  /**
   * Lets anybody who knows the id watch, or take a free seat.
   * @default false
   */
  readonly open?: boolean | undefined
  /** Lets anybody who knows the id watch, without offering seats. @default false */
  readonly watchable?: boolean | undefined
  /**
   * Begins the match at once, instead of when all players are connected and ready.
   * @default false
   */
  readonly start?: boolean | undefined
}

export interface RoomChanged {
  readonly id: string
  /** The room already had this change, from an earlier call or from an earlier attempt of this one. */
  readonly isRepeat: boolean
}

export interface RoomDeleted {
  readonly id: string
  /** False if nothing was left of the room, which a retry can also cause. */
  readonly existed: boolean
}

export interface ListRequest {
  /** Only the rooms in which this account has a seat. */
  readonly account?: string | undefined
  readonly status?: RoomStatus | undefined
  /**
   * From 1 to 1,000.
   * @default 100
   */
  readonly limit?: number | undefined
  /** The previous page's `next`. */
  readonly after?: string | undefined
}

export interface RoomInfo<Summary = unknown> {
  /** The room's UUID if it has one, and otherwise its name. */
  readonly id: string
  /** Its name in logs, files and the status. */
  readonly room: string
  readonly status: RoomStatus
  /** Null in a game without matches. */
  readonly stage: Stage | null
  /** In milliseconds since 1970. */
  readonly deadlineAtMs: number | null
  readonly players: ReadonlyArray<
    { readonly seat: number; readonly name: string; readonly account: string | null; readonly summary?: Summary }
  >
}

export interface RoomPage<Summary = unknown> {
  readonly rooms: ReadonlyArray<RoomInfo<Summary>>
  /** Null after the last page. */
  readonly next: string | null
}

export interface RoomDetails<State = unknown, Summary = unknown> extends RoomInfo<Summary> {
  /** The number of the room's latest event. */
  readonly seq: number
  readonly options: RoomOptions | null
  /** The game's whole state, including hidden information. */
  readonly state: State
  /** The winner's seat. Null after a draw, if several have won, and until the match is over. */
  readonly winner: number | null
  /** Set once the match is over. */
  readonly winners?: ReadonlyArray<number>
  /** What the rules gave to `ctx.end`. */
  readonly data?: unknown
  /** Null until the match is over. It is what the players see, with each one's account as `id`. */
  readonly result:
    | Omit<MatchEnd, "players" | "replay"> & {
      readonly players: ReadonlyArray<ResultPlayer & { readonly id?: string | null }>
    }
    | null
  /** The effects and results that have not been handled yet, oldest first. */
  readonly effects: ReadonlyArray<{ readonly key: string; readonly effect?: unknown; readonly result?: unknown }>
  /** The rule that has failed, and when. */
  readonly suspended: { readonly rule: string; readonly atMs: number } | null
}

/** It has only what that player may see. */
export interface PlayerView<View = unknown, PrivateView = unknown> {
  readonly id: string
  readonly seq: number
  readonly seat: number
  readonly view: View
  readonly privateView: PrivateView | null
}

export interface SendOptions {
  /** Up to 255 characters, such as the id of an order. A room applies one command for each key. */
  readonly key: string
}

/** The game's `scores` supply whatever is missing. */
export interface EndOptions {
  /** Null is a draw. */
  readonly winner?: Player | null | undefined
  /** Ends the match without winners. It changes no rating, and `settle` does not run. */
  readonly voided?: boolean | undefined
  readonly scores?: ReadonlyArray<{ readonly player: Player; readonly score: number }> | undefined
  /** Give it if you repeat the call yourself, so that a repeat cannot end a rematch. */
  readonly key?: string | undefined
}

export interface ResumeOptions<State = unknown> {
  /** Replaces the game's state. */
  readonly state?: State | undefined
  /** Give it if you repeat the call yourself, so that a repeat changes nothing. */
  readonly key?: string | undefined
}

export interface ImportOptions {
  /** @default the id in the file */
  readonly id?: string | undefined
}

export interface RecordingsRequest {
  /** Only the recordings of this room. */
  readonly id?: string | undefined
  /** The `next` of the previous page. */
  readonly after?: string | undefined
}

export interface RecordingList {
  readonly recordings: ReadonlyArray<RecordingInfo>
  /** Set if there may be more suspended rooms. Pass it as `after`. */
  readonly next?: string
}

export interface EraseOptions {
  /** Lists the rooms, and deletes nothing. */
  readonly dryRun?: boolean | undefined
  /** Also deletes unfinished rooms that others have used and that `onErase` cannot keep, and does not wait for effects. */
  readonly force?: boolean | undefined
}

export interface Erasure {
  readonly rooms: ReadonlyArray<{
    readonly id: string
    /** `ended`: only a replay, a recording or a copy is left. */
    readonly status: RoomStatus | "ended"
    /** Set if the room stays, and the game's `onErase` removes the account from it. */
    readonly isKept?: true
    /** Why the call needs `force` for this room. */
    readonly needsForce: ReadonlyArray<"other-players" | "waiting-effects" | "unreadable">
  }>
  /** Set if the storage has the account as a player, whose saved data, ratings and keys are deleted too. */
  readonly isPlayer?: true
  /** When the bytes will have left every running node, in milliseconds since 1970. Null after a dry run. */
  readonly goneAtMs: number | null
  /** One sentence for each place where the account's data may remain. */
  readonly outOfReach: ReadonlyArray<string>
}
