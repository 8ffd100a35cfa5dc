import { defineServer, jwtAuth } from "hostless/server"

export default defineServer({
  onAuth: jwtAuth({
    jwksUrl: "https://login.example/.well-known/jwks.json",
    issuer: "https://login.example/",
    audience: "my-game",
    account: (claims) => ({ name: String(claims["nickname"] ?? "") })
  })
})
