/** The SQL that adds rows to the journal. It follows `core/cluster/JournalRules`, and needs the locks of a write. */
import { copiesListedFromMs } from "../../../../protocol/ExpiredCopy.ts"
import { type JournalRow, movedEpoch } from "../../../../protocol/Registry.ts"
import { base64, type Bind } from "./PostgresValues.ts"

type Rows = ReadonlyArray<JournalRow>

/** `cluster` is a string literal. `lifetimeMs` is null if the game keeps no time. */
export const appendStatementsOf = (
  quote: (text: string) => string,
  cluster: string,
  lifetimeMs: number | null,
  listed: (bind: Bind, group: string, rows: Rows) => string
) => {
  // A room counts as written at the end of its lifetime, so that no runner deletes it in its sleep.
  // PostgreSQL 14 cannot parse an interval literal of more than 2^31 milliseconds.
  const endOfLifetime = lifetimeMs ? `now() + make_interval(secs => ${lifetimeMs / 1_000})` : "now()"
  /** The time, in seconds, until which the row keeps its room besides its lifetime. Null if it keeps it for neither. */
  const wakeAtOf = ({ listing }: JournalRow): number | null =>
    lifetimeMs === null || listing?.wakeAtMs === null || (listing?.wakeAtMs ?? 0) >= copiesListedFromMs
      ? null
      : (listing?.wakeAtMs ?? 0) / 1_000

  /** A table `given` with the rows' positions and bytes. Each column is one constant, which is the cheapest to plan. */
  const tableOf = (bind: Bind, rows: Rows, more: Readonly<Record<string, string>> = {}): string => {
    // A room's name has no quotation mark or backslash.
    const names = rows.map(({ room }) => `"${room}"`)
    const columns = {
      room: `${quote(`{${names}}`)}::text[]`,
      epoch: `'{${rows.map(({ epoch }) => epoch)}}'::bigint[]`,
      seq: `'{${rows.map(({ seq }) => seq)}}'::bigint[]`,
      shard: `'{${rows.map(({ shard }) => shard)}}'::integer[]`,
      // The space before each room's bytes, which `decode` skips, keeps a single empty row from becoming an empty array.
      bytes: `string_to_array(${bind(rows.map(({ bytes }) => ` ${base64(bytes)}`).join())}, ',')`,
      ...more
    }
    return `unnest(${Object.values(columns)}) AS given (${Object.keys(columns)})`
  }

  /** A query for the journal's columns from `room` on. */
  const selecting = (bind: Bind, rows: Rows): string => `
    SELECT room, epoch, seq, is_snapshot, shard, decode(bytes, 'base64') AS bytes,
      CASE WHEN wake_at IS NULL THEN now() ELSE greatest(${endOfLifetime}, to_timestamp(wake_at)) END AS written
    FROM ${
      tableOf(bind, rows, {
        is_snapshot: `'{${rows.map(({ isSnapshot }) => isSnapshot)}}'::boolean[]`,
        wake_at: `'{${rows.map((row) => wakeAtOf(row) ?? "NULL")}}'::float8[]`
      })
    }`

  const locksOf = (group: string): string =>
    `(SELECT registry -> 'locks' -> ${quote(group)}::text FROM hostless_registry WHERE cluster = ${cluster})`

  return {
    /**
     * Stores the rows that pass the fence and meet `condition`, and returns their `count`. It drops an abandoned write that
     * arrives after a later snapshot or mark, which could otherwise bring back the bytes of a deleted room.
     */
    any: (bind: Bind, group: string, rows: Rows, condition = "true"): string => `
      WITH fresh AS (${selecting(bind, rows)}
        WHERE (${locksOf(group)} -> shard ->> 'epoch')::bigint = epoch AND ${condition}
      ),
      timely AS (
        SELECT * FROM fresh WHERE (
          SELECT true FROM hostless_journal AS kept
          WHERE (cluster, shard_group, kept.room) = (${cluster}, ${quote(group)}, fresh.room)
            AND (kept.epoch, kept.seq) > (fresh.epoch, fresh.seq) AND (kept.is_snapshot OR kept.epoch = ${movedEpoch})
          LIMIT 1
        ) IS NULL
      ),
      added AS (INSERT INTO hostless_journal SELECT ${cluster}, ${quote(group)}, * FROM timely ON CONFLICT DO NOTHING),
      replaced AS (
        DELETE FROM hostless_journal AS kept USING timely AS fresh
        WHERE (cluster, shard_group) = (${cluster}, ${quote(group)})
          AND kept.room = ANY (ARRAY(SELECT room FROM fresh WHERE is_snapshot))
          AND kept.room = fresh.room AND fresh.is_snapshot AND (kept.epoch, kept.seq) < (fresh.epoch, fresh.seq)
      )${listed(bind, group, rows)}
      SELECT count(*)::integer FROM fresh`,

    /** Whether `plain` can store the row. */
    isPlain: ({ isSnapshot, listing }: JournalRow): boolean =>
      !isSnapshot && (listing === undefined || lifetimeMs === null),

    /**
     * The usual write, for which planning `any` would cost more than all else. It stores only the rows that pass the fence
     * and come last in their rooms, and returns a row for each. If it leaves one out, `any` has to decide.
     */
    plain: (bind: Bind, group: string, rows: Rows): string => {
      const [only] = rows
      const { bytes, epoch, room, seq, shard } = only !== undefined && rows.length === 1
        ? { ...only, room: quote(only.room), bytes: bind(base64(only.bytes)) }
        : { room: "given.room", epoch: "given.epoch", seq: "given.seq", shard: "shard", bytes: "bytes" }
      return `
        INSERT INTO hostless_journal
        SELECT ${cluster}, ${quote(group)}, ${room}, ${epoch}, ${seq}, false, ${shard}, decode(${bytes}, 'base64'),
          ${endOfLifetime}
        ${rows.length === 1 ? "" : `FROM ${tableOf(bind, rows)}`}
        WHERE (${locksOf(group)} -> ${shard} ->> 'epoch')::bigint = ${epoch} AND (
          SELECT true FROM hostless_journal
          WHERE cluster = ${cluster} AND shard_group = ${quote(group)} AND room = ${room}
            AND (epoch, seq) >= (${epoch}, ${seq})
          LIMIT 1
        ) IS NULL
        RETURNING true`
    },

    /** Stores the rows as they are, whatever their epochs, if `condition` holds. */
    unfenced: (bind: Bind, group: string, rows: Rows, condition: string): string => `
      WITH timely AS (${selecting(bind, rows)} WHERE ${condition})${listed(bind, group, rows)}
      INSERT INTO hostless_journal SELECT ${cluster}, ${quote(group)}, * FROM timely ON CONFLICT DO NOTHING`
  }
}
