/** What a server remembers about players: guests, saved data, ratings and leaderboards. See docs/players.md. */
import { Context, Effect } from "effect"
import type { Source } from "../../core/network/admission/Source.ts"
import type { Account } from "../../protocol/Account.ts"
import type { BackupPage } from "../../protocol/BackupCalls.ts"
import type { RoomSnapshot } from "../../protocol/Event.ts"
import type { Leaderboard } from "../../protocol/Leaderboard.ts"
import type { MatchResult } from "../../protocol/Outbox.ts"
import type { LoadedRecords, PlayerRecord, Stakes } from "../../protocol/Players.ts"
import type { PageRequest, RestoredPage } from "../../protocol/StorageCalls.ts"
import type { SignIn } from "../../protocol/Stores.ts"
import type { LeaderboardOptions, PlayerData } from "../backend/PlayersClient.ts"
import { Accounts } from "./Accounts.ts"
import type { RoomsError } from "./RoomsError.ts"

type Call<A> = Effect.Effect<A, RoomsError>

/** What an account brings into a room, besides its id and data. */
export type Remembered = Pick<Account, "guest" | "record">

export interface PlayersService {
  /** The id of the guest who has this secret, and is created if necessary. Fails with `limit` if the address has created too many. */
  readonly guestOf: (secret: string, source: Source) => Call<string>
  /** Call it for each sign-in. If `secret` belongs to a guest, that guest's data passes to the account. */
  readonly signedIn: (account: string, secret: string | null, entersRoom: boolean) => Call<Remembered>
  /** The record with which the account begins a match. Null if the game remembers nothing. */
  readonly recordOf: (account: string) => Call<PlayerRecord | null>
  /** The records of a room's players, once the room's own results are part of them. */
  readonly load: (room: RoomSnapshot) => Call<LoadedRecords>
  /** Applies a result to each player who does not have it yet. One player's failure does not hold up the others. */
  readonly settle: (result: MatchResult, stakes: Stakes) => Call<void>
  readonly read: (account: string) => Call<PlayerData | null>
  readonly update: (account: string, change: (saved: unknown) => unknown, key?: string) => Call<PlayerData>
  /** `reader` is the account whose entry is marked. */
  readonly leaderboard: (name: string, options: LeaderboardOptions, reader?: string) => Call<Leaderboard>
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
