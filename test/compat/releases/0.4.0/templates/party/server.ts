/** Optional: admits only players with a valid JWT, and keeps a leaderboard in PostgreSQL. It never runs in a browser. */
import { defineServer, refuse } from "hostless/server"
import { createRemoteJWKSet, errors, jwtVerify } from "jose"
import pg from "pg"
import type game from "./game.ts"

const setting = (name: string): string => {
  const value = process.env[name]
  if (!value) throw new Error(`server.ts needs the environment variable ${name}. See README.md.`)
  return value
}

const keys = createRemoteJWKSet(new URL(setting("AUTH_JWKS_URL")))
const expected = { issuer: setting("AUTH_ISSUER"), audience: setting("AUTH_AUDIENCE"), requiredClaims: ["sub", "exp"] }

const timeouts = { connectionTimeoutMillis: 2000, query_timeout: 2000 }
const database = new pg.Pool({ connectionString: setting("DATABASE_URL"), ...timeouts })
// Without a listener, losing an idle connection would end the process.
database.on("error", ({ message }) => console.error(`Lost a database connection: ${message}`))

/** Returns null for a bad token. Throws if the keys cannot be fetched, so that the client tries again. */
const verify = (token: string) =>
  jwtVerify<{ sub: string; exp: number }>(token, keys, expected).then(({ payload }) => payload, (error) => {
    if (error instanceof errors.JOSEError && /^ERR_(JW[ST]_|JWKS_NO_MATCH|JOSE_NOT_SUPPORTED)/.test(error.code)) {
      return null
    }
    throw error
  })

/** Players can still get in while the database is down. */
const winsOf = (account: string): Promise<number> =>
  database.query<{ wins: number }>("SELECT wins FROM leaderboard WHERE account = $1", [account])
    .then(({ rows }) => rows[0]?.wins ?? 0, ({ message }) => {
      console.error(`Cannot read the leaderboard: ${message}`)
      return 0
    })

export default defineServer<typeof game>({
  onAuth: async ({ token }) => {
    const claims = token === null ? null : await verify(token)
    if (claims === null) return refuse("Please sign in to play.")
    return { id: claims.sub, expiresAt: new Date(claims.exp * 1000), data: { wins: await winsOf(claims.sub) } }
  },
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
