/** Creates those of the players' tables that a database lacks, and checks that this role may use them all. */
import { grantLaterTable } from "../../../../upgrade/Postgres.ts"
import { createPlayerTables, laterTables } from "../../players/PlayerSchema.ts"
import { refused } from "../StoredForms.ts"
import { codeOf, insufficientPrivilege, lackOf, Problem } from "./PostgresErrors.ts"
import { revokeDefaultGrants } from "./PostgresGrants.ts"
import type { Rows } from "./PostgresPool.ts"

type Run = (statements: string) => Promise<Rows>

const findTables = `
  SELECT to_regclass('hostless_settled') IS NOT NULL AS "hasPlayers",
    ${Object.keys(laterTables).map((name) => `to_regclass('${name}') IS NOT NULL AS ${name}`)},
    quote_ident(current_user) AS role`

const missingPrivileges = `
  SELECT privilege || ' on ' || name AS missing
  FROM unnest(ARRAY['hostless_players', 'hostless_scores', 'hostless_settled', 'hostless_refused', 'hostless_notes']) AS name,
    unnest(ARRAY['SELECT', 'INSERT', 'DELETE']) AS privilege
  WHERE NOT has_table_privilege(name, privilege)`

const lock = "SELECT pg_advisory_xact_lock(hashtext('hostless'))"

export const preparePlayers = async (read: Run, write: Run): Promise<void> => {
  const { hasPlayers, role, ...has } = (await read(findTables))[0]!
  const missing = Object.keys(laterTables).filter((name) => !has[name])
  if (!hasPlayers) await write(`${lock};${createPlayerTables};${revokeDefaultGrants}`)
  else if (missing.length > 0) {
    const create = missing.map((name) => laterTables[name]).join("; ")
    const names = missing.join(", ")
    await write([lock, create, revokeDefaultGrants, ...missing.map(grantLaterTable)].join(";")).catch(
      (error: unknown) => {
        if (codeOf(error) !== insufficientPrivilege) throw error
        throw refused(
          `The PostgreSQL storage lacks ${names}, and this role cannot create tables. Run this SQL as an `
            + `administrator, then start again: ${create}; GRANT SELECT, INSERT, UPDATE, DELETE ON ${names} TO ${role};`
        )
      }
    )
  }
  const lack = lackOf(await read(missingPrivileges))
  if (lack !== null) throw new Problem(lack, true)
}
