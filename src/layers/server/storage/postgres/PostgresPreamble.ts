/**
 * The statements that begin every transaction. An administrator, a hosting provider or another client of a pooler may have
 * changed any setting, so these fix the ones that our SQL relies on. They last for one transaction, which suits a pooler.
 *
 * Two are left out. The driver sets `client_encoding` when it connects. And `default_transaction_read_only` is how providers
 * and failover tools stop all writes, so a server obeys it and reports an outage.
 */

export interface Transaction {
  /** Fencing relies on each statement taking a new snapshot. A `snapshot` reads one moment instead, and cannot write. */
  readonly kind: "ordinary" | "snapshot"
  /** How long the client waits for an answer, and the server for the next statement. At least a second. */
  readonly withinMs: number
  /** The user chooses the schema with it, so this is the connection's `searchPath`. */
  readonly searchPath: string
}

const fixed: Readonly<Record<string, string>> = {
  // Below 1, a double is printed with too few digits to be read back.
  extra_float_digits: "3",
  bytea_output: "hex",
  DateStyle: "ISO, MDY",
  // Elsewhere, not every day has 24 hours.
  TimeZone: "UTC",
  standard_conforming_strings: "on",
  array_nulls: "on",
  // Otherwise a missing account would match every row that has none.
  transform_null_equals: "off",
  quote_all_identifiers: "off",
  // A limit would leave random rows out of a search.
  gin_fuzzy_search_limit: "0",
  // Parameters hold rooms and accounts.
  log_parameter_max_length_on_error: "0"
}

const fixings = [
  ...Object.entries(fixed).map(([name, value]) => `set_config('${name}', '${value}', true)`),
  // Every other value waits for the disk, and says which replicas to wait for too.
  "CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) END",
  // It exists from PostgreSQL 17.
  "CASE WHEN current_setting('transaction_timeout', true) <> '0' THEN set_config('transaction_timeout', '0', true) END"
].join(", ")

/** It means the same under any `standard_conforming_strings`. */
const literalOf = (text: string): string => `E'${text.replace(/['\\]/g, "$&$&")}'`

/** How many statements a preamble has. The last returns whether the server `isStandby`. */
export const preambleLength = 3

/**
 * Send it after `BEGIN;`, or at the start of a message that is a whole transaction. The server gives up shortly before the
 * client does, so an abandoned statement does not stay behind.
 */
export const preambleOf = ({ kind, searchPath, withinMs }: Transaction): string =>
  `SET TRANSACTION ISOLATION LEVEL ${kind === "snapshot" ? "REPEATABLE READ, READ ONLY" : "READ COMMITTED"};`
  + `SET LOCAL statement_timeout = ${withinMs - 250};`
  + `SELECT pg_is_in_recovery() AS "isStandby", ARRAY[set_config('lock_timeout', '${withinMs - 500}', true), `
  + `set_config('idle_in_transaction_session_timeout', '${withinMs}', true), `
  + `set_config('search_path', ${literalOf(searchPath)}, true), ${fixings}] IS NULL`
