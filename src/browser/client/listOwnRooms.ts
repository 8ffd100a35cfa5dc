/** Lists a signed-in player's rooms without entering one. */
import type { AnyGame } from "../../games/Game.ts"
import { gameProblem } from "../../games/Given.ts"
import type { Stage } from "../../protocol/Match.ts"
import { compareOwnRooms, cursorOf, ownRoomsMax } from "../../protocol/OwnRoomOrder.ts"
import { codeOfRoom } from "../../protocol/Unlisted.ts"
import { type Clock, systemClock } from "../webrtc/Clock.ts"
import type { ConnectOptions } from "./ConnectOptions.ts"
import { reach } from "./reach.ts"
import { invalid } from "./Seating.ts"
import { siteFolder } from "./tab/SiteFolder.ts"

/** The options of `listOwnRooms`. Most mean the same as for `connect`. */
export type ListOptions =
  & Pick<
    ConnectOptions,
    "game" | "token" | "url" | "key" | "WebSocket" | "transport" | "storage" | "timeoutMs" | "signal"
  >
  & {
    /** The most rooms to return. @default all of them */
    readonly limit?: number | undefined
    /** The last room of the previous page. */
    readonly after?: Pick<OwnRoom, "id" | "isOver"> | null | undefined
  }

/** A room in which the player's account has a seat. */
export interface OwnRoom<Summary = unknown> {
  /** Pass it to `connect` as `room`. */
  readonly id: string
  /** The short code of an unlisted room, or null. */
  readonly code: string | null
  readonly seat: number
  readonly players: ReadonlyArray<{ readonly seat: number; readonly name: string }>
  /** Null for games without matches. */
  readonly stage: Stage | null
  /** Whether the match, or a game without matches, has finished. */
  readonly isOver: boolean
  /** Set if the game has `turns`, and waits for this player. */
  readonly hasTurn?: true
  /** When the rules' deadline is due, in milliseconds since 1970. Null if there is none. */
  readonly deadlineAtMs: number | null
  /** What the game's `summary` returns for this seat. Missing until the seat has joined the game. */
  readonly summary?: Summary
}

/**
 * The rooms in which the account behind `token` has a seat, asleep or not: unfinished ones first, and then by `id`. It wakes none of
 * them. It needs a server with `onAuth`, and rejects with a `ClientError` as `connect` does.
 * @example
 * ```ts
 * import { connect, listOwnRooms } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * const [first] = await listOwnRooms({ game: Pong, token: "…" })
 * if (first) await connect({ game: Pong, token: "…", room: first.id, create: false })
 * ```
 */
export const listOwnRooms = <G extends AnyGame = AnyGame>(
  options: Omit<ListOptions, "game"> & { readonly game: G }
): Promise<ReadonlyArray<OwnRoom<NonNullable<G["Summary"]>["Type"]>>> => listIn(options, systemClock)

/** Lists with this clock. */
export const listIn = async (options: ListOptions, clock: Clock): Promise<ReadonlyArray<OwnRoom>> => {
  const gameMistake = gameProblem("listOwnRooms()", options.game)
  if (gameMistake !== null) invalid(gameMistake)
  if (options.url === undefined && options.transport === undefined && siteFolder() !== null) {
    invalid("Listing a player's rooms needs a server with accounts, but this game runs between tabs.")
  }
  const { limit = Infinity } = options
  const start = options.after ?? undefined
  if (!(limit >= 1) || Math.floor(limit) !== limit) invalid("limit must be a whole number, and at least 1.")
  if (start !== undefined && (typeof start?.id !== "string" || typeof start.isOver !== "boolean")) {
    invalid("after must be the last room of the previous page.")
  }
  return reach(options, null, clock, async ({ close, finder }) => {
    // A match that ends meanwhile is on two pages.
    const found = new Map<string, OwnRoom>()
    let after = start && { id: start.id, isOver: start.isOver }
    for (let isFull = true; isFull && found.size < limit;) {
      const page = await finder.find({ _tag: "own", ...after && { after } })
      for (const listed of page) {
        const { isSuspended: _, room, ...rest } = listed
        after = cursorOf(listed)
        found.set(after.id, { ...rest, ...after, code: codeOfRoom(room) })
      }
      isFull = page.length === ownRoomsMax
    }
    close()
    return [...found.values()].sort(compareOwnRooms).slice(0, limit)
  }, "list")
}
