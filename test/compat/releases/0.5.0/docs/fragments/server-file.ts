declare const sessions: { find(token: string | null): Promise<{ user: string; name: string; until: Date } | null> }
declare const database: { query(sql: string, values: ReadonlyArray<unknown>): Promise<unknown> }

import { defineServer, refuse } from "hostless/server"

export default defineServer({
  onAuth: async ({ token }) => {
    const session = await sessions.find(token)
    return session === null
      ? refuse("Please sign in.")
      : { id: session.user, name: session.name, expiresAt: session.until }
  },
  onMatchEnd: async (result, { key }) => {
    await database.query("INSERT INTO results VALUES ($1, $2) ON CONFLICT DO NOTHING", [key, JSON.stringify(result)])
  }
})
