import { defineServer, type PlayersClient, refuse } from "hostless/server"
import type game from "./players-game.ts"

declare const players: PlayersClient<typeof game>
declare const id: string
declare const key: string

export default defineServer<typeof game>({
  guests: true,
  routes: {
    "GET /wins": async (_request, { account, players }) => {
      const caller = await account()
      if (caller === null) return new Response("Please sign in.", { status: 401 })
      return Response.json((await players.read(caller.id))?.saved.wins)
    }
  }
})

await players.update(id, (saved) => saved.wins < 3 ? refuse("A hat costs three wins.") : saved.wins -= 3, { key })
