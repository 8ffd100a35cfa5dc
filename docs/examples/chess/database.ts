/** The site's own tables. Replace the accounts with your sign-in. */
import { createPool } from "hostless/postgres"
import type { MatchResult } from "hostless/server"

export const database = createPool(process.env["DATABASE_URL"]!).on("error", console.error)

// The lock lets several processes start at once.
await database.query(`
  SELECT pg_advisory_xact_lock(1);
  CREATE TABLE IF NOT EXISTS accounts (
    id text PRIMARY KEY, token text UNIQUE DEFAULT gen_random_uuid(), staff boolean DEFAULT false
  );
  CREATE TABLE IF NOT EXISTS results (key text PRIMARY KEY, match text, winner text)
`)

export const accountOf = async (token?: string | null): Promise<{ id: string; staff: boolean } | undefined> =>
  (await database.query("SELECT id, staff FROM accounts WHERE token = $1", [token])).rows[0]

export const saveResult = async (key: string, match: string, { players, winner }: MatchResult): Promise<void> => {
  const account = players.find(({ seat }) => seat === winner)?.id
  await database.query("INSERT INTO results VALUES ($1, $2, $3) ON CONFLICT DO NOTHING", [key, match, account])
}
