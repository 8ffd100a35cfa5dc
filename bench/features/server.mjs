/** Admits guests, fills the leaderboard on request, and tells `run.mjs` when a match has been settled. */
import { defineServer } from "hostless/server"

export default defineServer({
  guests: { perHour: 100_000 },
  onMatchEnd: (_, { room }) => void process.send(room),
  routes: {
    "GET /wins": async (_, { account, players }) =>
      Response.json((await players.read((await account()).id)).saved.wins),
    "POST /hundred-players": async (_, { players }) => {
      const add = (_, wins) =>
        players.update(crypto.randomUUID(), (saved) => void (saved.wins = wins % 7), { key: "new" })
      await Promise.all(Array.from({ length: 100 }, add))
      return new Response()
    }
  }
})
