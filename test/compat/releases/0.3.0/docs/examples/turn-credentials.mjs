import { createHmac, randomUUID } from "node:crypto"
import { createServer } from "node:http"

const { TURN_HOST, TURN_SECRET } = process.env
if (!TURN_HOST || !TURN_SECRET) throw new Error("Set TURN_HOST and TURN_SECRET.")
const ttl = 12 * 3600

createServer((_request, response) => {
  const username = `${Math.floor(Date.now() / 1000) + ttl}:${randomUUID()}`
  const password = createHmac("sha1", TURN_SECRET).update(username).digest("base64")
  const uris = [`turn:${TURN_HOST}:3478`, `turn:${TURN_HOST}:3478?transport=tcp`]
  response.writeHead(200, { "content-type": "application/json", "access-control-allow-origin": "*" })
  response.end(JSON.stringify({ username, password, ttl, uris }))
}).listen(8081, "127.0.0.1", () => console.log("Listening on port 8081"))
