/**
 * The SQL for `hostless_rooms`, which holds the listings of rooms. Only games that keep time use the table, so the
 * runners of other games need neither it nor privileges for it.
 */
import { ownRoomsMax } from "../../../../protocol/OwnRoomOrder.ts"
import { duePerPage, type DueQuery, type JournalRow } from "../../../../protocol/Registry.ts"
import { storedListing } from "../StoredForms.ts"
import { base64, type Bind, withValues } from "./PostgresValues.ts"

export const findListings = `SELECT to_regclass('hostless_rooms') IS NOT NULL AS "hasListings"`

export const createListings = `
  SELECT pg_advisory_xact_lock(hashtext('hostless'));
  CREATE TABLE IF NOT EXISTS hostless_rooms (
    cluster text, shard_group text, room text COLLATE "C", epoch bigint NOT NULL, seq bigint NOT NULL,
    wake_at bigint NOT NULL, accounts text[] NOT NULL, listing bytea NOT NULL,
    PRIMARY KEY (cluster, shard_group, room)
  );
  CREATE INDEX IF NOT EXISTS hostless_rooms_due ON hostless_rooms (cluster, shard_group, wake_at, room);
  CREATE INDEX IF NOT EXISTS hostless_rooms_accounts ON hostless_rooms USING gin (accounts)`

export const missingListingPrivileges = `
  SELECT privilege || ' on hostless_rooms' AS missing FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege
  WHERE NOT has_table_privilege('hostless_rooms', privilege)`

/** PostgreSQL's text cannot hold every character of an account's id. */
export const hasAccount = (bind: Bind, accountId: string): string => `accounts @> ARRAY[${bind(base64(accountId))}]`

/** `cluster` is a string literal. */
export const listingStatementsOf = (quote: (text: string) => string, cluster: string) => ({
  /** Further queries for a `WITH` whose `timely` has the rows to be stored. Empty if no row has a listing. */
  written: (bind: Bind, group: string, rows: ReadonlyArray<JournalRow>): string => {
    const values = rows.flatMap(({ epoch, listing, room, seq }) => {
      if (listing === undefined) return []
      const { accounts, bytes, wakeAtMs } = storedListing(listing)
      return { room, epoch, seq, wake_at: wakeAtMs, accounts: accounts.map(base64), listing: base64(bytes) }
    })
    // An abandoned write can arrive after a later one, hence the comparisons.
    return values.length === 0 ? "" : `,
      listed AS (
        SELECT room, epoch, seq, wake_at, accounts, decode(listing, 'base64') AS listing
        FROM json_to_recordset(${bind(JSON.stringify(values))}::json)
          AS given (room text, epoch bigint, seq bigint, wake_at bigint, accounts text[], listing text)
        WHERE (room, epoch, seq) IN (SELECT room, epoch, seq FROM timely)
      ),
      relisted AS (
        INSERT INTO hostless_rooms AS kept SELECT ${cluster}, ${quote(group)}, * FROM listed WHERE wake_at IS NOT NULL
        ON CONFLICT (cluster, shard_group, room) DO UPDATE
        SET (epoch, seq, wake_at, accounts, listing) =
          (excluded.epoch, excluded.seq, excluded.wake_at, excluded.accounts, excluded.listing)
        WHERE (kept.epoch, kept.seq) <= (excluded.epoch, excluded.seq)
      ),
      unlisted AS (
        DELETE FROM hostless_rooms AS kept USING listed
        WHERE (cluster, shard_group, kept.room) = (${cluster}, ${quote(group)}, listed.room)
          AND listed.wake_at IS NULL AND (kept.epoch, kept.seq) <= (listed.epoch, listed.seq)
      )`
  },

  /** Whether the room `own` is listed by one of these versions of the game. */
  isListed: (versions: ReadonlyArray<number>): string => `
    EXISTS (
      SELECT FROM hostless_rooms WHERE (cluster, shard_group, room) = (${cluster}, own.shard_group, own.room)
        AND split_part(shard_group, '-', 1) IN (${versions.map((version) => `'v${version}'`)})
    )`,

  due: ({ after, group, untilMs }: DueQuery): string => `
    SELECT wake_at::float8 AS "wakeAtMs", room FROM hostless_rooms
    WHERE (cluster, shard_group) = (${cluster}, ${quote(group)}) AND wake_at <= ${untilMs}
      ${after === null ? "" : `AND (wake_at, room) > (${after.wakeAtMs}, ${quote(after.room)})`}
    ORDER BY wake_at, room LIMIT ${duePerPage}`,

  // Materialized, or the planner would walk all rooms in order of name.
  listed: (accountId: string, after = "") =>
    withValues((bind) => `
    WITH own AS MATERIALIZED (SELECT cluster, room, listing FROM hostless_rooms WHERE ${hasAccount(bind, accountId)})
    SELECT room, listing FROM own WHERE cluster = ${cluster} AND room > ${
      quote(after)
    } ORDER BY room LIMIT ${ownRoomsMax}`)
})
