/**
 * Keeps other roles out of the tables, which hold every room's hidden state. A database may grant privileges on each new
 * table by default: Supabase gives them to the roles behind its public API. `hostless_files` holds only the scripts that
 * players are served, so other roles may read it, as a backup must, but not write it.
 */
import type { Rows } from "./PostgresPool.ts"

const grants = `
  SELECT DISTINCT own.oid::regclass::text AS name,
    CASE given.grantee WHEN 0 THEN 'PUBLIC' ELSE given.grantee::regrole::text END AS role,
    CASE own.relname WHEN 'hostless_files' THEN given.privilege_type ELSE 'ALL' END AS privilege
  FROM pg_class AS own, aclexplode(own.relacl) AS given
  WHERE own.relname IN ('hostless_format', 'hostless_registry', 'hostless_journal', 'hostless_rooms', 'hostless_files')
    AND pg_table_is_visible(own.oid) AND given.grantee <> own.relowner
    AND (own.relname <> 'hostless_files' OR given.privilege_type <> 'SELECT')`

/** Run it in the transaction that creates tables. Its exclusive locks tell those from the tables that existed. */
export const revokeDefaultGrants = `
  DO $$ DECLARE one record; BEGIN
    FOR one IN ${grants}
      AND own.oid IN (SELECT relation FROM pg_locks WHERE pid = pg_backend_pid() AND mode = 'AccessExclusiveLock')
    LOOP EXECUTE format('REVOKE %s ON %s FROM %s', one.privilege, one.name, one.role); END LOOP;
  END $$`

/** Leaves out grants that look deliberate, and those on which this user depends. */
export const findDefaultGrants = `${grants}
  AND CASE
    WHEN given.grantee = 0 THEN true
    WHEN pg_has_role(given.grantee, 'USAGE') AND NOT pg_has_role(own.relowner, 'USAGE') THEN false
    ELSE given.grantee::regrole::text IN ('anon', 'authenticated') OR given.grantee IN (
      SELECT (aclexplode(defaclacl)).grantee FROM pg_default_acl
      WHERE defaclobjtype = 'r' AND defaclrole = own.relowner AND defaclnamespace IN (0, own.relnamespace)
    )
  END`

const statementOf = (rows: Rows): string => {
  const all = (column: string): string => [...new Set(rows.map((row) => String(row[column])))].sort().join(", ")
  return `REVOKE ${all("privilege")} ON ${all("name")} FROM ${all("role")};`
}

/** The statements that remove the result of `findDefaultGrants`. */
export const revocationOf = (rows: Rows): string =>
  [rows.filter(({ privilege }) => privilege === "ALL"), rows.filter(({ privilege }) => privilege !== "ALL")]
    .filter((some) => some.length > 0).map(statementOf).join(" ")
