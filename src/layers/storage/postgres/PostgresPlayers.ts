/** Creates those of the players' tables that a database lacks, and checks that this role may use them all. */
import { grantRefusedKeys } from "../../../upgrade/Postgres.ts"
import { createPlayerTables, createRefusedKeys } from "../players/PlayerSchema.ts"
import { refused } from "../StoredForms.ts"
import { codeOf, insufficientPrivilege, lackOf, Problem } from "./PostgresErrors.ts"
import { revokeDefaultGrants } from "./PostgresGrants.ts"
import type { Rows } from "./PostgresPool.ts"

type Run = (statements: string) => Promise<Rows>

const findTables = `
  SELECT to_regclass('hostless_settled') IS NOT NULL AS "hasPlayers",
    to_regclass('hostless_refused') IS NOT NULL AS "hasRefusedKeys", quote_ident(current_user) AS role`

const missingPrivileges = `
  SELECT privilege || ' on ' || name AS missing
  FROM unnest(ARRAY['hostless_players', 'hostless_scores', 'hostless_settled', 'hostless_refused']) AS name,
    unnest(ARRAY['SELECT', 'INSERT', 'DELETE']) AS privilege
  WHERE NOT has_table_privilege(name, privilege)`

const lock = "SELECT pg_advisory_xact_lock(hashtext('hostless'))"

export const preparePlayers = async (read: Run, write: Run): Promise<void> => {
  const { hasPlayers, hasRefusedKeys, role } = (await read(findTables))[0]!
  if (!hasPlayers) await write(`${lock};${createPlayerTables};${revokeDefaultGrants}`)
  else if (!hasRefusedKeys) {
    await write(`${lock};${createRefusedKeys};${revokeDefaultGrants};${grantRefusedKeys}`).catch((error: unknown) => {
      if (codeOf(error) !== insufficientPrivilege) throw error
      throw refused(
        "The PostgreSQL storage lacks the table hostless_refused, and this role cannot create it. Run this SQL as an "
          + `administrator, then start again: ${createRefusedKeys}; `
          + `GRANT SELECT, INSERT, UPDATE, DELETE ON hostless_refused TO ${role};`
      )
    })
  }
  const lack = lackOf(await read(missingPrivileges))
  if (lack !== null) throw new Problem(lack, true)
}
