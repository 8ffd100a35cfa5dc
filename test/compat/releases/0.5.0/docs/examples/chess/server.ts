import express from "express"
import { attach } from "hostless/attach"
import { refuse } from "hostless/server"
import { createServer } from "node:http"
import { accountOf, database, saveResult } from "./database.js"
import game from "./game.js"
import { routes } from "./routes.js"

const app = express()
const server = createServer(app)

const { close, rooms, url } = await attach(server, {
  game,
  path: "/game",
  storage: process.env["DATABASE_URL"],
  hooks: {
    onAuth: async ({ token }) => {
      const account = await accountOf(token)
      return account ? { id: account.id, name: account.id } : refuse("Please sign in.")
    },
    onMatchEnd: (result, { key, room }) => saveResult(key, room, result)
  }
})

app.use(express.static("public"))
app.get("/settings", (_req, res) => res.json({ url }))
app.use("/api", routes(rooms))
server.listen(Number(process.env["PORT"] ?? 3000), process.env["HOST"], () => console.log("Listening."))

for (const signal of ["SIGINT", "SIGTERM"]) {
  process.once(signal, async () => {
    await close()
    server.close(() => database.end())
  })
}
