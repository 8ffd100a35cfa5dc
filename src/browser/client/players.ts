/** Reads what the servers remember about players, without entering a room. */
import type { AnyGame } from "../../games/Game.ts"
import { gameProblem } from "../../games/Given.ts"
import type { Leaderboard } from "../../protocol/Leaderboard.ts"
import { type Clock, systemClock } from "../webrtc/Clock.ts"
import type { ConnectOptions } from "./ConnectOptions.ts"
import type { Wanted } from "./Finder.ts"
import { guestSecretOf } from "./Guest.ts"
import { reach } from "./reach.ts"
import { invalid } from "./Seating.ts"
import { siteFolder } from "./tab/SiteFolder.ts"
import { parseUrl } from "./WebSocketEndpoint.ts"
import { meta } from "./WebTransport.ts"

/** These mean the same as for `connect`. */
export type PlayerOptions<G extends AnyGame = AnyGame> = Pick<
  ConnectOptions<G>,
  "game" | "token" | "url" | "key" | "WebSocket" | "transport" | "storage" | "timeoutMs" | "signal"
>

export interface LeaderboardOptions extends PlayerOptions {
  /** One of the game's `leaderboards`, or `rating` if its queue is rated. */
  readonly board: string
  /** From 1 to 100. @default 10 */
  readonly limit?: number | undefined
  /** The `next` of the previous page. */
  readonly after?: string | null | undefined
  /** Shows the local player and their neighbours instead of the top. That page is empty if they have no entry. @default false */
  readonly aroundMe?: boolean | undefined
}

/** The local player, as the servers remember them. */
export interface OwnPlayer<Saved = unknown> {
  /** Null if the game has no `Saved`. */
  readonly saved: Saved
  /** It begins at 1,000. */
  readonly rating: number
  readonly isGuest: boolean
}

export const read = async <A>(call: string, options: PlayerOptions, clock: Clock, wanted: Wanted): Promise<A> => {
  const gameMistake = gameProblem(call, options.game)
  if (gameMistake !== null) invalid(gameMistake)
  if (options.url === undefined && options.transport === undefined && siteFolder() !== null) {
    invalid("Guests, saved data and leaderboards need a server, but this game runs between tabs.")
  }
  return reach({ ...options, roomList: false }, null, clock, async ({ close, finder }) => {
    const found: unknown = await finder.find(wanted)
    close()
    return found as A
  }, "answer")
}

/** Like `loadPlayer`, with this clock. */
export const playerIn = (options: PlayerOptions, clock: Clock): Promise<OwnPlayer<never>> =>
  read("loadPlayer()", options, clock, { _tag: "player" })

/** Like `loadLeaderboard`, with this clock. */
export const leaderboardIn = async (options: LeaderboardOptions, clock: Clock): Promise<Leaderboard> => {
  const { after, aroundMe, board, limit = 10 } = options
  if (typeof board !== "string" || board.length > 64) invalid("board must be the name of a leaderboard.")
  if (!Number.isInteger(limit) || limit < 1 || limit > 100) invalid("limit must be an integer from 1 to 100.")
  if (after != null && (typeof after !== "string" || after.length > 64)) invalid("after must be the next of a page.")
  const query = { board, limit, around: Boolean(aroundMe), ...after != null && { after } }
  return read("loadLeaderboard()", options, clock, { _tag: "leaderboard", ...query })
}

/** The local player's saved data and rating. It rejects with a `ClientError` as `connect` does. */
export const loadPlayer = <G extends AnyGame>(options: PlayerOptions<G>): Promise<OwnPlayer<G["~types"]["saved"]>> =>
  playerIn(options, systemClock)

/** One page of a leaderboard. It rejects with a `ClientError` as `connect` does. */
export const loadLeaderboard = (options: LeaderboardOptions): Promise<Leaderboard> =>
  leaderboardIn(options, systemClock)

/** The headers with which a request to a server file's `routes` is the local player's: the `token`, or else the guest. */
export const authHeaders = async (
  { game, storage, token, url }: Pick<PlayerOptions, "game" | "storage" | "token" | "url">
): Promise<{ readonly authorization: string }> => {
  const given = typeof token === "function" ? await token() : token
  if (given != null) return { authorization: `Bearer ${given}` }
  const root = meta("hostless-node")
  const [node] = [typeof url === "function" ? await url() : url ?? (root && new URL(root, location.href).href)].flat()
  const address = node && parseUrl(node, "").base.href
  return { authorization: `Bearer guest:${await guestSecretOf(game.name, storage)(address)}` }
}
