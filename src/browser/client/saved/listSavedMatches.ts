/** Lists the matches that this browser can continue. */
import type { AnyGame } from "../../../games/Game.ts"
import { gameProblem } from "../../../games/Given.ts"
import { ClientError } from "../ClientError.ts"
import type { WebOptions } from "../WebTransport.ts"
import { erase, profileOrNone } from "./BrowserProfile.ts"
import { MatchIndex } from "./MatchIndex.ts"

/** The options of `listSavedMatches`. Pass the same values as to `connect`. */
export interface SavedMatchOptions extends Pick<WebOptions, "url"> {
  readonly game: AnyGame
}

/** A match that was played in this browser, as it was last seen here. */
export interface SavedMatch {
  /** Pass it to `connect` or `host` as `resume`. */
  readonly id: string
  readonly room: string
  /** The player's own name. Null if the tab took part in a game between tabs without a seat. */
  readonly name: string | null
  /** The names of the other players, including bots. */
  readonly others: ReadonlyArray<string>
  /** In milliseconds since 1970. */
  readonly playedAtMs: number
  /** Whether a tab of this browser is in the match now. */
  readonly isOpen: boolean
  /** Deletes this browser's way back to the seat and, between tabs, its copy of the match. Rejects while it is open. */
  readonly forget: () => Promise<void>
}

/** A registered symbol, because the shell and an app each have a copy of this module. */
const listedKey = Symbol.for("hostless.listed")

/** Whether the app has asked for the list since this page was loaded. The start screen then does not repeat it. */
export const isListedByApp = (): boolean => listedKey in globalThis

export const savedIn = (index: MatchIndex): Promise<ReadonlyArray<SavedMatch>> =>
  Promise.all(
    index.all.filter((record) => index.isOffered(record)).map(async ({ id, name, others, playedAtMs, room }) => {
      const forget = async (): Promise<void> => {
        if (!await erase(index.browser, id)) {
          throw new ClientError("invalid", "This match is open in a tab. Close that first.")
        }
      }
      return { id, room, name, others, playedAtMs, isOpen: await index.browser.isLocked(id), forget }
    })
  )

/**
 * The matches that this browser can continue, between tabs or on a server, the most recent first. It needs no account and
 * no connection, so a match may have ended meanwhile. Outside a browser the list is empty. Once a page has called this, the
 * start screen of a built site leaves out its own list.
 * @example
 * ```ts
 * import { connect, listSavedMatches } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * const [last] = await listSavedMatches({ game: Pong })
 * await connect({ game: Pong, resume: last?.id })
 * ```
 */
export const listSavedMatches = async ({ game, url }: SavedMatchOptions): Promise<ReadonlyArray<SavedMatch>> => {
  const gameMistake = gameProblem("listSavedMatches()", game)
  if (gameMistake !== null) throw new ClientError("invalid", gameMistake)
  const browser = profileOrNone()
  if (browser === null) return []
  Reflect.set(globalThis, listedKey, true)
  return savedIn(await MatchIndex.open(browser, game.name, url))
}
