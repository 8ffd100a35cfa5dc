/** A backend's access to what the servers remember about players. */
import type { AnyGame } from "../../games/Game.ts"
import type { Draft } from "../../games/twin/Twin.ts"
import type { Leaderboard, LeaderboardEntry } from "../../protocol/Leaderboard.ts"

export interface PlayerData<Saved = unknown> {
  /** The game's `savedDefaults` until something has been saved. Null if the game has no `Saved`. */
  readonly saved: Saved
  /** It begins at 1,000. */
  readonly rating: number
}

export interface LeaderboardOptions {
  /** From 1 to 100. @default 10 */
  readonly limit?: number | undefined
  /** The `next` of the previous page. */
  readonly after?: string | null | undefined
  /** An account's id. The page then has that player in its middle, and is empty if they have no entry. */
  readonly around?: string | undefined
}

/** A leaderboard with account ids. Remove them before you pass it on to a page. */
export interface BackendLeaderboard extends Leaderboard {
  readonly entries: ReadonlyArray<LeaderboardEntry & { readonly account: string }>
  /** The number of players whom today's rules cannot read, and who keep their earlier entries. Missing if there are none. */
  readonly skipped?: number
}

export interface PlayerListOptions {
  /** From 1 to 250. A page may have fewer players without being the last. @default 100 */
  readonly limit?: number | undefined
  /** The `next` of the previous page. */
  readonly after?: string | null | undefined
}

export interface ListedPlayer<Saved = unknown> extends Partial<PlayerData<Saved>> {
  readonly account: string
  readonly name: string
  /** Set instead of `saved` and `rating` if the rules cannot read the player's data. */
  readonly problem?: string
}

export interface PlayerList<Saved = unknown> {
  readonly players: ReadonlyArray<ListedPlayer<Saved>>
  /** Pass it as `after` for the next page. Null on the last one. */
  readonly next: string | null
}

/** Each call rejects with a `RoomsFailure`. `account` is an account's id. That of a guest who has signed in stands for the account. */
export interface PlayersClient<G extends AnyGame = AnyGame> {
  /** Null if the account has never connected, or has been erased. */
  read(account: string): Promise<PlayerData<G["~types"]["saved"]> | null>
  /**
   * Changes the saved data in place, and returns the result. `change` runs again if a match or another call comes in between.
   * If it returns `refuse(reason)` or makes the data larger than 4 KiB, nothing changes, and the call rejects with `refused`.
   * A `key` has one outcome: a repeat changes nothing, and is refused if the first call was. After any other failure, the key
   * can be used again.
   */
  update(
    account: string,
    change: (saved: Draft<G["~types"]["saved"]>) => unknown,
    options?: { readonly key?: string | undefined }
  ): Promise<PlayerData<G["~types"]["saved"]>>
  leaderboard(name: string, options?: LeaderboardOptions): Promise<BackendLeaderboard>
  /** One page of all players, in a fixed order. */
  list(options?: PlayerListOptions): Promise<PlayerList<G["~types"]["saved"]>>
  /** Sets the name that leaderboards show, cut to 24 characters. It stays until you clear it with null. */
  setName(account: string, name: string | null): Promise<void>
}

/** A client whose methods all go through one function. */
export const playersOver = <G extends AnyGame>(
  call: (use: (client: PlayersClient) => Promise<unknown>) => Promise<unknown>
): PlayersClient<G> => ({
  read: (...given) => call((client) => client.read(...given)),
  update: (...given) => call((client) => client.update(...given)),
  leaderboard: (...given) => call((client) => client.leaderboard(...given)),
  list: (...given) => call((client) => client.list(...given)),
  setName: (...given) => call((client) => client.setName(...given))
} as PlayersClient<G>)
