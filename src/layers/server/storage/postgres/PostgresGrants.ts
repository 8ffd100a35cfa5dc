/**
 * Keeps other roles out of the tables, which hold every room's hidden state. A database may grant privileges on each new
 * table by default: Supabase gives them to the roles behind its public API. `hostless_files` holds only the scripts that
 * players are served, so other roles may read it, as a backup must, but not write it.
 */
import type { Rows } from "./PostgresPool.ts"

const isOwnTable = `pg_table_is_visible(own.oid)
  AND own.relname IN ('hostless_format', 'hostless_registry', 'hostless_journal', 'hostless_rooms', 'hostless_files',
    'hostless_players', 'hostless_scores', 'hostless_settled', 'hostless_refused', 'hostless_notes',
    'hostless_replays', 'hostless_replay_pieces', 'hostless_replay_players')`

const grants = `
  SELECT DISTINCT own.oid::regclass::text AS name,
    CASE given.grantee WHEN 0 THEN 'PUBLIC' ELSE given.grantee::regrole::text END AS role,
    CASE own.relname WHEN 'hostless_files' THEN given.privilege_type ELSE 'ALL' END AS privilege,
    NULLIF(given.grantor, own.relowner)::regrole::text AS delegate
  FROM pg_class AS own, aclexplode(own.relacl) AS given
  WHERE ${isOwnTable} AND given.grantee <> own.relowner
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

/** The privileges that this user has only because everybody has them. It needs its own once those are revoked. */
export const findBorrowedPrivileges = `
  SELECT own.oid::regclass::text AS name, quote_ident(current_user) AS role,
    string_agg(DISTINCT given.privilege_type, ', ') AS privilege
  FROM pg_class AS own, aclexplode(own.relacl) AS given
  WHERE ${isOwnTable} AND NOT pg_has_role(own.relowner, 'USAGE')
    AND given.grantee = 0 AND given.privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
    AND NOT EXISTS (
      SELECT FROM aclexplode(own.relacl) AS other
      WHERE other.privilege_type = given.privilege_type
        AND CASE other.grantee WHEN 0 THEN false ELSE pg_has_role(other.grantee, 'USAGE') END
    )
  GROUP BY 1, 2 ORDER BY 1`

/** The statements that turn the result of `findBorrowedPrivileges` into grants. */
export const grantingOf = (rows: Rows): ReadonlyArray<string> =>
  rows.map(({ name, privilege, role }) => `GRANT ${privilege} ON ${name} TO ${role};`)

/** One statement for each role and table, so that nothing else is revoked. Only its grantor can revoke a grant. */
const statementOf = ({ delegate, name, privilege, role }: Rows[number]): string => {
  const revoke = `REVOKE ${privilege} ON ${name} FROM ${role} CASCADE;`
  return delegate === null ? revoke : `SET ROLE ${delegate}; ${revoke} RESET ROLE;`
}

/** The statements that remove the result of `findDefaultGrants`. A delegate's come first, while it still has its rights. */
export const revocationOf = (rows: Rows): string =>
  [rows.filter(({ delegate }) => delegate !== null), rows.filter(({ delegate }) => delegate === null)]
    .flatMap((some) => some.map(statementOf).sort()).join(" ")
