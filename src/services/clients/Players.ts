/** What a server remembers about players: guests, saved data, ratings and leaderboards. See docs/players.md. */
import { Context, Effect } from "effect"
import type { Source } from "../../core/network/admission/Source.ts"
import type { Account } from "../../protocol/Account.ts"
import type { BackupPage } from "../../protocol/BackupCalls.ts"
import type { RoomSnapshot } from "../../protocol/Event.ts"
import type { GuestLinkAnswer, GuestLinkRequest, LoadedRecords, PlayerRecord, Stakes } from "../../protocol/Players.ts"
import type { StoredResult } from "../../protocol/Results.ts"
import type { PageRequest, RestoredPage } from "../../protocol/StorageCalls.ts"
import type { SignIn } from "../../protocol/Stores.ts"
import type {
  BackendLeaderboard,
  LeaderboardOptions,
  PlayerData,
  PlayerList,
  PlayerListOptions
} from "../backend/PlayersClient.ts"
import { Accounts } from "./Accounts.ts"
import type { RoomsError } from "./RoomsError.ts"

type Call<A> = Effect.Effect<A, RoomsError>

/** What an account brings into a room, besides its id and data. */
export interface Remembered extends Pick<Account, "record"> {
  /** The ids of the guests that this player has been. */
  readonly aliases: ReadonlyArray<string>
}

export interface Arrival {
  /** If it belongs to a guest, that guest becomes an alias of the account. */
  readonly secret: string | null
  /** The name that `onAuth` has returned. */
  readonly name: string | null
  readonly entersRoom: boolean
}

export interface PlayersService {
  /** The id of the guest who has this secret, and is created if necessary. Fails with `limit` if the address has created too many. */
  readonly guestOf: (secret: string, source: Source) => Call<string>
  /** Whether the secret's guest has had a seat or data. */
  readonly hasPlayed: (secret: string) => Call<boolean>
  /** Makes, reads or follows the link with which a guest continues on another device. Fails with `refused` for the player to read. */
  readonly link: (account: string, request: GuestLinkRequest) => Call<GuestLinkAnswer>
  /** Call it for each sign-in. */
  readonly signedIn: (account: string, arrival: Arrival) => Call<Remembered>
  /** Call it when the player asks for a seat under this name. */
  readonly seated: (account: string, name: string) => Call<void>
  /** Tries all merges of guests' data that have failed. */
  readonly mergeAll: Call<void>
  /** This id, followed by the others that the same person has. */
  readonly idsOf: (account: string) => Call<ReadonlyArray<string>>
  /** Those of these guests that have become an alias. */
  readonly aliasesAmong: (guests: ReadonlyArray<string>) => Call<ReadonlySet<string>>
  /** The record with which the account begins a match. Null if the game remembers nothing. */
  readonly recordOf: (account: string) => Call<PlayerRecord | null>
  /** The records of a room's players, once the room's own results are part of them. */
  readonly load: (room: RoomSnapshot) => Call<LoadedRecords>
  /** Applies a result to each player who does not have it yet. One player's failure does not hold up the others. */
  readonly settle: (result: StoredResult, stakes: Stakes) => Call<void>
  readonly read: (account: string) => Call<PlayerData | null>
  /** Like `read`, but an alias never stands for its account. */
  readonly readOwn: (account: string) => Call<PlayerData | null>
  readonly list: (options: PlayerListOptions) => Call<PlayerList>
  readonly setName: (account: string, name: string | null) => Call<void>
  readonly update: (account: string, change: (saved: unknown) => unknown, key?: string) => Call<PlayerData>
  /** `reader` is the account whose entry is marked. */
  readonly leaderboard: (name: string, options: LeaderboardOptions, reader?: string) => Call<BackendLeaderboard>
  /** The number of players whom the leaderboards' rules cannot read. */
  readonly skipped: Call<number>
  /** The guests who have signed in to this account. `erase` deletes them with it. */
  readonly guestsOf: (account: string) => Call<ReadonlyArray<string>>
  readonly erase: (account: string) => Call<void>
  /** For the peers of a dev server, which have no storage to take a snapshot of. */
  readonly backUp: (request: PageRequest) => Call<BackupPage>
  readonly restore: (lines: ReadonlyArray<string>) => Call<RestoredPage>
}

/** Null, the default, on a node that has no accounts or no storage, or whose game and server file need neither. */
export class Players extends Context.Reference<Players>()("hostless/Players", {
  defaultValue: (): PlayersService | null => null
}) {}

export const notRemembered =
  "Saved data, ratings and leaderboards need a game with Saved or a rated queue, and a server " +
  "with a storage and with guests or onAuth. Tabs and peer clusters have none."

export interface GuestOptions {
  /** How many guests one address may create in an hour, on each server. @default 100 */
  readonly perHour?: number
  /** What the rules get as a guest's `data`. It is required if `AccountData` is. */
  readonly data?: unknown
}

/** Null, the default, admits no guests. */
export class Guests extends Context.Reference<Guests>()("hostless/Guests", {
  defaultValue: (): GuestOptions | null => null
}) {}

/** The ways to sign in that this node has. */
export const ownSignIns: Effect.Effect<ReadonlyArray<SignIn>> = Effect.zipWith(Guests, Accounts, (guests, accounts) => [
  ...guests === null ? [] : ["guests" as const],
  ...accounts === null || accounts.admitsOnlyGuests === true ? [] : ["onAuth" as const]
])
