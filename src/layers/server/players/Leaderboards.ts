/** Reads leaderboards. No query reads more than a few thousand entries of an index, even with a million players. */
import { Effect } from "effect"
import { sql, type Statement } from "../../../core/storage/Sql.ts"
import type { LeaderboardEntry } from "../../../protocol/Leaderboard.ts"
import type { BackendLeaderboard as Leaderboard } from "../../../services/backend/PlayersClient.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import type { PlayerTables } from "./PlayerTables.ts"

/** A place in a leaderboard. Players with the same score are ordered by their ids. */
export interface Cursor {
  readonly score: number
  readonly player: string
}

interface Row extends Cursor {
  readonly account: string
  readonly name: string
}

type Rank = Pick<LeaderboardEntry, "isExact" | "rank">
type Stored<A> = Effect.Effect<A, ClusterStorageError>

const exactRanks = 2_000
const playersPerSample = 256

/** Null unless the text is the `next` of a page. */
export const cursorIn = (text: string): Cursor | null => {
  const [, score, player] = /^(\S+) ([0-9a-f]{32})$/.exec(text) ?? []
  return player !== undefined && Number.isFinite(Number(score)) ? { score: Number(score), player } : null
}

export class Board {
  private readonly isOwn: Statement

  constructor(private readonly tables: PlayerTables, private readonly name: string) {
    this.isOwn = sql`cluster = ${tables.cluster} AND board = ${name}`
  }

  /** `reader` is the player whose entry is marked. */
  page(after: Cursor | null, limit: number, reader: string | null): Stored<Leaderboard> {
    return Effect.flatMap(this.below(after, limit + 1), (rows) => this.pageOf(rows, limit, reader))
  }

  /** The player and their neighbours. It is empty if the player has no entry. */
  around(player: string, limit: number): Stored<Leaderboard> {
    return Effect.gen(this, function*() {
      const [own] = yield* this.rows(sql`player = ${player} AND board = ${this.name}`)
      if (own === undefined) return { entries: [], next: null }
      const above = yield* this.rows(sql`${this.isOwn} AND (score, player) > (${own.score}, ${player})
        ORDER BY score, player LIMIT ${Math.floor((limit - 1) / 2)}`)
      const others = (rows: ReadonlyArray<Row>) => rows.filter((row) => row.player !== player)
      const below = yield* this.below(own, limit - above.length)
      return yield* this.pageOf([...others(above), own, ...others(below)], limit, player)
    })
  }

  private below(cursor: Cursor | null, limit: number): Stored<ReadonlyArray<Row>> {
    const isBelow = cursor === null ? sql`` : sql`AND (score, player) < (${cursor.score}, ${cursor.player})`
    return this.rows(sql`${this.isOwn} ${isBelow} ORDER BY score DESC, player DESC LIMIT ${limit}`)
  }

  private rows(selection: Statement): Stored<ReadonlyArray<Row>> {
    return this.tables.database.read(sql`
      SELECT score, player, account, coalesce(${this.tables.notes.of("name", sql`chosen.player`)}, name) AS name
      FROM (SELECT score, player FROM hostless_scores WHERE ${selection}) AS chosen
      JOIN hostless_players USING (player) ORDER BY score DESC, player DESC`) as Stored<never>
  }

  private rankOf(score: number): Stored<Rank> {
    const count = (selection: Statement): Stored<number> =>
      Effect.map(
        this.tables.database.read(sql`SELECT count(*) AS count FROM (
          SELECT 1 FROM hostless_scores WHERE ${this.isOwn} AND score > ${score} ${selection}) AS ahead`),
        ([row]) => Number(row!["count"])
      )
    return Effect.gen(function*() {
      const ahead = yield* count(sql`ORDER BY score DESC LIMIT ${exactRanks}`)
      if (ahead < exactRanks) return { rank: ahead + 1, isExact: true }
      const sampled = yield* count(sql`AND is_sampled = 1`)
      return { rank: Math.max(exactRanks, sampled * playersPerSample) + 1, isExact: false }
    })
  }

  /** The first score may be shared by players before the page, so the second one has to be ranked too. The rest follow from it. */
  private pageOf(rows: ReadonlyArray<Row>, limit: number, reader: string | null): Stored<Leaderboard> {
    return Effect.gen(this, function*() {
      const shown = rows.slice(0, limit)
      const last = shown.at(-1)
      if (last === undefined) return { entries: [], next: null }
      const first = yield* this.rankOf(shown[0]!.score)
      const tied = shown.filter(({ score }) => score === shown[0]!.score).length
      const second = tied < shown.length ? yield* this.rankOf(shown[tied]!.score) : first
      const entries = shown.map(({ account, name, player, score }) => {
        const at = shown.findIndex((row) => row.score === score)
        const rank = at === 0 ? first : { ...second, rank: Math.max(second.rank, first.rank + tied) + at - tied }
        return { ...rank, account, name, score, isOwn: player === reader }
      })
      return { entries, next: rows.length > limit ? `${last.score} ${last.player}` : null }
    })
  }
}
