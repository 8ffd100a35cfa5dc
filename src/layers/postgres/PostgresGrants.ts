/**
 * Keeps other roles out of the tables, which hold every room's hidden state. A database may grant privileges on each new
 * table by default: Supabase gives them to the roles behind its public API.
 */
import type { Rows } from "./PostgresPool.ts"

const grants = `
  SELECT DISTINCT own.oid::regclass::text AS name,
    CASE given.grantee WHEN 0 THEN 'PUBLIC' ELSE given.grantee::regrole::text END AS role
  FROM pg_class AS own, aclexplode(own.relacl) AS given
  WHERE own.relname IN ('hostless_format', 'hostless_registry', 'hostless_journal', 'hostless_rooms', 'hostless_files')
    AND pg_table_is_visible(own.oid) AND given.grantee <> own.relowner`

/** Run it in the transaction that creates tables. Its exclusive locks tell those from the tables that existed. */
export const revokeDefaultGrants = `
  DO $$ DECLARE one record; BEGIN
    FOR one IN ${grants}
      AND own.oid IN (SELECT relation FROM pg_locks WHERE pid = pg_backend_pid() AND mode = 'AccessExclusiveLock')
    LOOP EXECUTE format('REVOKE ALL ON %s FROM %s', one.name, one.role); END LOOP;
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

/** The statement that removes the result of `findDefaultGrants`. */
export const revocationOf = (rows: Rows): string => {
  const all = (column: string): string => [...new Set(rows.map((row) => String(row[column])))].sort().join(", ")
  return `REVOKE ALL ON ${all("name")} FROM ${all("role")};`
}
