/** Guests beside accounts. With GOLDEN_BUG, an effect charges its player and then fails, so it waits with its key applied. */
import { defineServer } from "hostless/server"

export default defineServer({
  guests: true,
  onAuth: ({ token }) => ({ id: `${token}` }),
  onEffect: async ({ account, price }, { key, players }) => {
    const { saved } = await players.update(account, (data) => void (data.gold -= price), { key })
    if (process.env["GOLDEN_BUG"]) throw new Error("The backend is down.")
    return { gold: saved.gold }
  },
  routes: {
    "POST /gift/:key": async (_request, { account, params, players }) => {
      const { id } = await account() ?? { id: "" }
      return Response.json(await players.update(id, (data) => void (data.gold += 100), { key: params["key"] }))
    }
  }
})
