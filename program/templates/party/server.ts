/** Optional: admits only players with a valid JWT, and keeps a leaderboard in PostgreSQL. It never runs in a browser. */
import { createPool } from "hostless/postgres"
import { defineServer, jwtAuth } from "hostless/server"
import type game from "./game.ts"

const setting = (name: string): string => {
  const value = process.env[name]
  if (!value) throw new Error(`server.ts needs the environment variable ${name}. See README.md.`)
  return value
}

// Some providers' tokens have no `aud`, and name your app in `client_id` instead.
const clientId = process.env["AUTH_CLIENT_ID"]

// This is a pool of the pg package that reads the address as psql and GAME_STORAGE do.
const database = createPool(setting("DATABASE_URL"), { connectionTimeoutMillis: 2000, query_timeout: 2000 })
database.on("error", ({ message }) => console.error(`Lost a database connection: ${message}`))

/** Players can still get in while the database is down. */
const winsOf = (account: string): Promise<number> =>
  database.query<{ wins: number }>("SELECT wins FROM leaderboard WHERE account = $1", [account])
    .then(({ rows }) => rows[0]?.wins ?? 0, ({ message }) => {
      console.error(`Cannot read the leaderboard: ${message}`)
      return 0
    })

export default defineServer<typeof game>({
  onAuth: jwtAuth({
    jwksUrl: setting("AUTH_JWKS_URL"),
    issuer: setting("AUTH_ISSUER"),
    audience: clientId ? process.env["AUTH_AUDIENCE"] || undefined : setting("AUTH_AUDIENCE"),
    claims: clientId ? { client_id: clientId } : {},
    account: async ({ sub }) => ({ data: { wins: await winsOf(sub) } })
  }),
  // If this throws or its server dies, it runs again with the same key.
  onMatchEnd: async ({ players, winner }, { key }) => {
    const rows = players.filter(({ id }) => id !== null)
      .map(({ id, name, score, seat }) => ({ key, seat, account: id, name, score: score ?? 0, won: seat === winner }))
    await database.query(
      `INSERT INTO results (key, seat, account, name, score, won)
       SELECT key, seat, account, name, score, won FROM json_populate_recordset(NULL::results, $1)
       ON CONFLICT DO NOTHING`,
      [JSON.stringify(rows)]
    )
  }
})
