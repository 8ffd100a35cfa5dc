/** The players' tables, and statements with their values kept apart. */
import type { SqlValue, Statement } from "../../../services/storage/PlayerDatabase.ts"

/**
 * A player is found by the `digest` of the account's id, because an index keeps stale copies of erased entries. `revision` is
 * random, and changes with every write. One player in 256 `is_sampled`, and ranks far down are estimated from those.
 */
export const createPlayerTables = `
  CREATE TABLE IF NOT EXISTS hostless_players (
    player text PRIMARY KEY, cluster text NOT NULL, digest text NOT NULL, account text NOT NULL, name text NOT NULL,
    saved text, format integer NOT NULL, mu double precision, sigma double precision, boards text NOT NULL,
    successor text, guest text, unused_since double precision, revision text NOT NULL, UNIQUE (cluster, digest)
  );
  CREATE INDEX IF NOT EXISTS hostless_players_unused ON hostless_players (cluster, unused_since) WHERE unused_since IS NOT NULL;
  CREATE INDEX IF NOT EXISTS hostless_players_successor ON hostless_players (successor) WHERE successor IS NOT NULL;
  CREATE TABLE IF NOT EXISTS hostless_scores (
    player text NOT NULL, cluster text NOT NULL, board text NOT NULL, score double precision NOT NULL,
    is_sampled integer NOT NULL, PRIMARY KEY (player, board)
  );
  CREATE INDEX IF NOT EXISTS hostless_scores_ranked ON hostless_scores (cluster, board, score, player);
  CREATE INDEX IF NOT EXISTS hostless_scores_sampled ON hostless_scores (cluster, board, is_sampled, score) WHERE is_sampled = 1;
  CREATE TABLE IF NOT EXISTS hostless_settled (player text NOT NULL, key text NOT NULL, PRIMARY KEY (player, key))`

export type Piece = SqlValue | Statement

const isStatement = (piece: Piece): piece is Statement =>
  typeof piece === "object" && piece !== null && "parts" in piece

/** A tag for statements. One that is inserted becomes part of the text, and anything else a value. */
export const sql = (texts: ReadonlyArray<string>, ...pieces: ReadonlyArray<Piece>): Statement => {
  const parts = [texts[0]!]
  const values: Array<SqlValue> = []
  pieces.forEach((piece, at) => {
    const inner = isStatement(piece) ? piece : { parts: ["", ""], values: [piece] }
    parts.push(parts.pop()! + inner.parts[0], ...inner.parts.slice(1))
    parts.push(parts.pop()! + texts[at + 1])
    values.push(...inner.values)
  })
  return { parts, values }
}

export const joined = (pieces: ReadonlyArray<Piece>, separator = ", "): Statement =>
  sql(["", ...pieces.slice(1).map(() => separator), ""], ...pieces)
