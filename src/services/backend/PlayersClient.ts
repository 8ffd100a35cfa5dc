/** A backend's access to what the servers remember about players. */
import type { AnyGame } from "../../games/Game.ts"
import type { Draft } from "../../games/twin/Twin.ts"
import type { Leaderboard } from "../../protocol/Leaderboard.ts"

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

/** Each call rejects with a `RoomsFailure`. `account` is an account's id. */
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
  leaderboard(name: string, options?: LeaderboardOptions): Promise<Leaderboard>
}

/** A client whose methods all go through one function. */
export const playersOver = <G extends AnyGame>(
  call: (use: (client: PlayersClient) => Promise<unknown>) => Promise<unknown>
): PlayersClient<G> => ({
  read: (...given) => call((client) => client.read(...given)),
  update: (...given) => call((client) => client.update(...given)),
  leaderboard: (...given) => call((client) => client.leaderboard(...given))
} as PlayersClient<G>)
