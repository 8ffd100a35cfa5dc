/** An identity provider and the app's `/token`, on port 3000. The cookie `user` names the account. */
import { exportJWK, generateKeyPair, SignJWT } from "jose"
import { randomUUID } from "node:crypto"
import { createServer } from "node:http"

const [issuer, audience] = process.argv.slice(2)
const keys = []
let sign

/** Signs with a new key at once, without having published it in advance. */
const rotate = async () => {
  const [{ privateKey, publicKey }, header] = [await generateKeyPair("RS256"), { alg: "RS256", kid: randomUUID() }]
  keys.push({ ...await exportJWK(publicKey), ...header })
  sign = (user) =>
    new SignJWT({ sub: user, iss: issuer, aud: audience }).setProtectedHeader(header).setIssuedAt()
      .setExpirationTime("60s").sign(privateKey)
}
await rotate()

createServer(async ({ headers, url }, response) => {
  const user = /user=(\w+)/.exec(headers.cookie ?? "")?.[1]
  if (url === "/.well-known/jwks.json") return response.end(JSON.stringify({ keys }))
  if (url === "/rotate") return response.end(await rotate())
  if (url === "/retire") return response.end(void keys.shift())
  return user === undefined ? response.writeHead(401).end() : response.end(await sign(user))
}).listen(3000, () => console.log("listening"))
