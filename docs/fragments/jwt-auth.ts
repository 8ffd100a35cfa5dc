import { createPool } from "hostless/postgres"
import { defineServer, jwtAuth } from "hostless/server"

const database = createPool(process.env["DATABASE_URL"]!)

export default defineServer({
  onAuth: jwtAuth({
    jwksUrl: "https://login.example/.well-known/jwks.json",
    issuer: "https://login.example/",
    audience: "my-game"
  }),
  onMatchEnd: async (result, { key }) => {
    await database.query("INSERT INTO results VALUES ($1, $2) ON CONFLICT DO NOTHING", [key, JSON.stringify(result)])
  }
})
