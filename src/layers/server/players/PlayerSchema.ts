/** The players' tables. */

/** The keys whose update was refused. `key` is a hash, as in `hostless_settled`, and no key is in both. */
const createRefusedKeys = "CREATE TABLE IF NOT EXISTS hostless_refused "
  + "(player text NOT NULL, key text NOT NULL, reason text NOT NULL, PRIMARY KEY (player, key))"

/** Facts that only a few players have. See `PlayerNotes`. */
const createNotes = "CREATE TABLE IF NOT EXISTS hostless_notes "
  + "(cluster text NOT NULL, kind text NOT NULL, player text NOT NULL, value text NOT NULL, PRIMARY KEY (cluster, kind, player))"

/** The statements that create the tables which 0.7.0 lacks. */
export const laterTables: Readonly<Record<string, string>> = {
  hostless_refused: createRefusedKeys,
  hostless_notes: createNotes
}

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
  CREATE TABLE IF NOT EXISTS hostless_settled (player text NOT NULL, key text NOT NULL, PRIMARY KEY (player, key));
  ${Object.values(laterTables).join(";")}`
