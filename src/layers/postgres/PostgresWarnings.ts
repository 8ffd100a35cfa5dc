/** Problems with a database that do not stop a runner. */
import { findDefaultGrants, revocationOf } from "./PostgresGrants.ts"
import type { Rows } from "./PostgresPool.ts"

export type Warn = (text: string, notes: Readonly<Record<string, unknown>>) => void
type Read = (statements: string) => Promise<Rows>

const oldestVersion = 14

const describeServer = `
  SELECT current_setting('server_version_num')::integer / 10000 AS version, current_setting('server_encoding') AS encoding`

export const checkServer = async (read: Read, warn: Warn): Promise<void> => {
  const { encoding, version } = (await read(describeServer))[0]!
  if (Number(version) < oldestVersion) {
    warn(`PostgreSQL ${version} is not supported`, { advice: `Upgrade to PostgreSQL ${oldestVersion} or later.` })
  }
  if (encoding !== "UTF8" && encoding !== "SQL_ASCII") {
    warn("PostgreSQL's encoding cannot store every room's name", { encoding, advice: "Use a database in UTF8." })
  }
}

export const checkGrants = async (read: Read, warn: Warn): Promise<void> => {
  const rows = await read(findDefaultGrants)
  if (rows.length === 0) return
  warn("other PostgreSQL roles have access to the rooms", {
    advice: "The tables hold hidden state, account ids and the scripts that players run. "
      + "Unless these roles need them, run this SQL as the tables' owner.",
    sql: revocationOf(rows)
  })
}
