/** What surrounds the `party` template in production: an identity provider, a database and a load balancer. */
import { generateKeyPairSync, type KeyObject, sign } from "node:crypto"
import { once } from "node:events"
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http"
import { type AddressInfo, connect } from "node:net"
import { onTestFinished } from "vitest"
import type { RealNode } from "../process/nodes.ts"
import { postgres, session } from "../process/postgres.ts"

const keyPair = () => generateKeyPairSync("ec", { namedCurve: "P-256" })

const jwt = (key: KeyObject, claims: object): string => {
  const body = [{ alg: "ES256" }, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(
    "."
  )
  return `${body}.${sign("sha256", Buffer.from(body), { key, dsaEncoding: "ieee-p1363" }).toString("base64url")}`
}

/** `/token` signs in the account in the cookie `user`, but signs the token of `forger` with an unknown key. */
export const partyBackend = async () => {
  const [{ privateKey, publicKey }, database] = [keyPair(), await postgres()]
  const sql = await session(database.url)
  const nodes: Array<RealNode> = []
  let turn = 0
  const nextNode = () => {
    const running = nodes.filter((node) => node.running)
    return { host: running[turn++ % running.length]!.address, port: 8080 }
  }
  const tokenOf = (user: string): string =>
    jwt(user === "forger" ? keyPair().privateKey : privateKey, {
      sub: user,
      iss: url,
      aud: "party",
      exp: Math.round(Date.now() / 1000) + 600
    })
  const answer = (asked: IncomingMessage, response: ServerResponse): unknown => {
    const { headers, method, url: path } = asked
    const user = /user=(\w+)/.exec(headers.cookie ?? "")?.[1]
    if (path === "/jwks") return response.end(JSON.stringify({ keys: [publicKey.export({ format: "jwk" })] }))
    if (path === "/token") return user === undefined ? response.writeHead(401).end() : response.end(tokenOf(user))
    const onward = request({ ...nextNode(), headers, method, path, agent: false }, (given) => {
      given.pipe(response.writeHead(given.statusCode!, given.headers))
    })
    return asked.pipe(onward.on("error", () => response.destroy()))
  }
  const server = createServer(answer).on("upgrade", ({ headers, url: path }, client) => {
    const onward = connect(nextNode())
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
    onward.write(`GET ${path} HTTP/1.1\r\n${lines.join("")}\r\n`)
    client.on("error", () => onward.destroy()).pipe(onward.on("error", () => client.destroy())).pipe(client)
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => void server.close().closeAllConnections())
  const url = `http://localhost:${(server.address() as AddressInfo).port}/`
  const env = { AUTH_JWKS_URL: `${url}jwks`, AUTH_ISSUER: url, AUTH_AUDIENCE: "party" }
  return { database: database.url, env, nodes, sql, tokenOf, url }
}
