/** Lists a player's past matches. */
import { withPlaces } from "../../core/room/results/Winners.ts"
import type { MatchEnd } from "../../games/form/Form.ts"
import { replaysPerPage } from "../../protocol/Limits.ts"
import { type Clock, systemClock } from "../webrtc/Clock.ts"
import type { ListOptions } from "./listOwnRooms.ts"
import { durationMsOf, isReplayId, withServer } from "./replay/ReplayServer.ts"
import { invalid } from "./Seating.ts"

/** A finished match that has a replay. */
export interface PastMatch {
  /** Pass it to `connect` as `replay`. */
  readonly id: string
  /** The caller's seat. */
  readonly seat: number
  readonly players: ReadonlyArray<{ readonly seat: number; readonly name: string }>
  /** Null if the room closed before the match had a result. */
  readonly result: MatchEnd | null
  readonly durationMs: number
  /** The game's version at the match's end. Another version can play it only with `replays.convert`. */
  readonly version: number
  /** In milliseconds since 1970. */
  readonly endedAtMs: number
  readonly expiresAtMs: number
}

/** The options of `listReplays`. Most mean the same as for `connect`. */
export type ListReplaysOptions = Omit<ListOptions, "after" | "limit"> & {
  /** The most matches to return. @default 50 */
  readonly limit?: number | undefined
  /** The last match of the previous page. */
  readonly after?: Pick<PastMatch, "endedAtMs" | "id"> | null | undefined
}

/**
 * The player's past matches, newest first: those of the account behind `token`, and those that this browser has played without
 * one. It rejects with a `ClientError` as `connect` does.
 * @example
 * ```ts
 * import { connect, listReplays } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * const [last] = await listReplays({ game: Pong, limit: 1 })
 * if (last) await connect({ game: Pong, replay: last.id })
 * ```
 */
export const listReplays = (options: ListReplaysOptions): Promise<ReadonlyArray<PastMatch>> =>
  listReplaysIn(options, systemClock)

/** Lists with this clock. */
export const listReplaysIn = async (options: ListReplaysOptions, clock: Clock): Promise<ReadonlyArray<PastMatch>> => {
  const { after: start, limit = replaysPerPage } = options
  if (options.game?.name === undefined) invalid("listReplays() needs the game.")
  if (!(limit >= 1) || Math.floor(limit) !== limit) invalid("limit must be a whole number, and at least 1.")
  if (start != null && !(isReplayId(start.id) && Number.isSafeInteger(start.endedAtMs) && start.endedAtMs >= 0)) {
    invalid("after must be the last match of the previous page.")
  }
  return withServer(options, clock, async (server) => {
    const found: Array<PastMatch> = []
    for (let isFull = true; isFull && found.length < limit;) {
      const last = found.at(-1) ?? start
      const { replays } = await server.ask({
        _tag: "list",
        ...last && { after: { id: last.id, endedAtMs: last.endedAtMs } }
      })
      for (const info of replays) {
        const { endedAtMs, expiresAtMs, id, ownSeat, players, result, version } = info
        found.push({
          id,
          seat: ownSeat!,
          players,
          result: result && withPlaces(result, players),
          durationMs: durationMsOf(info),
          version,
          endedAtMs,
          expiresAtMs
        })
      }
      isFull = replays.length === replaysPerPage
    }
    server.room.close()
    return found.slice(0, limit)
  })
}
