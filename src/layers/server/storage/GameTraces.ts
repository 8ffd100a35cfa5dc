/** Queries that return a row if a game has left something in the tables, in any cluster. A game's name has no wildcards. */
import { sql, type Statement } from "../../../core/storage/Sql.ts"

export const findPlayer = (game: string): Statement =>
  sql`SELECT 1 FROM hostless_players WHERE cluster LIKE ${`${game}/%`} AND (saved IS NOT NULL OR mu IS NOT NULL) LIMIT 1`

export const findReplay = (game: string, nowMs: number): Statement => sql`SELECT 1 FROM hostless_replays
    WHERE cluster LIKE ${`${game}/%`} AND is_deleted = 0 AND expires_ms > ${Math.round(nowMs)} LIMIT 1`
