export default {
  guests: true,
  routes: {
    "GET /board": async (_request, { players }) => Response.json(await players.leaderboard("wins", { limit: 1 }))
  }
}
