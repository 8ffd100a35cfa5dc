/** Decides who may play. Every visitor is a guest whom the servers remember. It never runs in a browser. */
import { defineServer, jwtAuth } from "hostless/server"
import type game from "./game.ts"

const setting = (name: string): string => {
  const value = process.env[name]
  if (!value) throw new Error(`server.ts needs the environment variable ${name}. See README.md.`)
  return value
}

/** Optional: lets players sign in with a JWT, so that their wins follow them to other devices. */
const signIn = (jwksUrl: string) => {
  // Some providers' tokens have no `aud`, and name your app in `client_id` instead.
  const clientId = process.env["AUTH_CLIENT_ID"]
  return jwtAuth({
    jwksUrl,
    issuer: setting("AUTH_ISSUER"),
    audience: clientId ? process.env["AUTH_AUDIENCE"] || undefined : setting("AUTH_AUDIENCE"),
    claims: clientId ? { client_id: clientId } : {}
  })
}

const jwksUrl = process.env["AUTH_JWKS_URL"]

export default defineServer<typeof game>({ guests: true, ...jwksUrl && { onAuth: signIn(jwksUrl) } })
