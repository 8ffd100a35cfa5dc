import { defineServer, refuse } from "hostless/server"

declare const sessions: { find(token: string | null): Promise<{ user: string; name: string; until: Date } | null> }

export default defineServer({
  onAuth: async ({ token }) => {
    const session = await sessions.find(token)
    return session === null
      ? refuse("Please sign in.")
      : { id: session.user, name: session.name, expiresAt: session.until }
  }
})
