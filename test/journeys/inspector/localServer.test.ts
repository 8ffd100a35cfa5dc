/** Who can use the local server of the inspector, the guests' proxy and a frame's pass. The nodes are stand-ins. */
import { Effect, Exit, Schema, Scope } from "effect"
import { once } from "node:events"
import { createServer, type IncomingMessage, request, type RequestListener } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"
import { assert, describe, it, onTestFinished } from "vitest"
import { WebSocket, WebSocketServer } from "ws"
import { admitting, passFor } from "../../../src/layers/hosting/backend/FrameAccounts.ts"
import { isForwarded, isLocalUser } from "../../../src/layers/network/sockets/RequestChecks.ts"
import * as Inspect from "../../../src/programs/look/Inspect.ts"
import { type AccountsService, AuthError } from "../../../src/services/clients/Accounts.ts"
import * as Guests from "../../../src/tools/vite/Guests.ts"

const token = "a-backend-token-of-sufficient-length"

const listening = async (answer: RequestListener) => {
  const server = createServer(answer).listen(0, "127.0.0.1")
  await once(server, "listening")
  onTestFinished(() => server.close().closeAllConnections())
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` }
}

const standIn = async (status = 200, headers: object = { "content-type": "application/json" }) => {
  const seen: Array<IncomingMessage> = []
  const node = await listening((incoming, response) => {
    seen.push(incoming)
    incoming.pipe(response.writeHead(status, { ...headers }))
  })
  return { ...node, seen }
}

const ask = async (url: string, headers = {}, method = "POST", body = method === "POST" ? "{}" : "") => {
  const [response] = await once(request(url, { method, headers, agent: false }).end(body), "response")
  return { status: response.statusCode, body: await text(response) }
}

describe("hostless inspect", () => {
  const consoleOf = (target: string): Promise<string> => {
    const scope = Effect.runSync(Scope.make())
    onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
    return Effect.runPromise(Scope.extend(Inspect.serve(new URL(target), token, "127.0.0.1", 0), scope))
  }

  it("adds the token to the page's calls, below the server's path", async () => {
    const { seen, url } = await standIn()
    const page = await consoleOf(`${url}game/`)
    const answer = await ask(`${page}api/backend/read`, { origin: new URL(page).origin, cookie: "a=b" })
    assert.deepEqual(answer, { status: 200, body: "{}" })
    const [{ headers, url: path }] = seen as [IncomingMessage]
    assert.deepEqual([path, headers.authorization], ["/game/api/backend/read", `Bearer ${token}`])
    assert.isUndefined(headers.cookie)
    assert.deepEqual(JSON.parse((await ask(`${page}api/local/about`)).body), { mode: "live", server: `${url}game/` })
    assert.equal((await ask(`${page}api/local/pass`)).status, 409)
  })

  it("passes nothing on for other sites, proxies, machines or users", async () => {
    const { seen, url } = await standIn()
    const page = await consoleOf(url)
    const strangers = [
      { origin: "https://other.example" },
      { origin: "http://127.0.0.1:1" },
      { origin: "null" },
      { host: "other.example", origin: "http://other.example" },
      { "x-forwarded-for": "127.0.0.1" },
      { via: "1.1 proxy" }
    ]
    for (const headers of strangers) assert.equal((await ask(`${page}api/backend/list`, headers)).status, 403)
    assert.isFalse(isLocalUser({ headers: { host: "localhost" }, socket: { remoteAddress: "10.0.0.2" } } as never))
    assert.equal((await ask(new URL(`/${"0".repeat(32)}/api/backend/list`, page).href)).status, 404)
    assert.equal((await ask(`${page}api/backend/list`, {}, "GET")).status, 404)
    assert.equal((await ask(`${page}api/status`)).status, 404)
    assert.equal((await ask(`${page}api/backend/import`, {}, "POST", " ".repeat(2 ** 24 + 1))).status, 413)
    assert.isEmpty(seen)
  })

  it("follows no redirect, and reports a server that has stopped", async () => {
    const { seen, server, url } = await standIn(307, { location: "/elsewhere" })
    const list = `${await consoleOf(url)}api/backend/list`
    assert.include((await ask(list)).body, "HTTP status 307")
    assert.lengthOf(seen, 1)
    server.close().closeAllConnections()
    assert.equal(JSON.parse((await ask(list)).body).reason, "unavailable")
  })
})

it("a guest reaches only a node's admission and session, and never as a local user", async () => {
  const { seen, server, url } = await standIn()
  new WebSocketServer({ server }).on("connection", (socket, incoming) => {
    seen.push(incoming)
    socket.on("message", (data) => socket.send(data))
  })
  const targets = () => [{ name: "a", url, guestKey: "" }]
  const proxy = await listening(Guests.make(targets))
  proxy.server.on("upgrade", Guests.upgrade(targets))
  assert.equal((await ask(`${proxy.url}a/api/admission`)).status, 200)
  for (const path of ["a/api/status", "a/api/moderate", "a/api/backend/list", "b/api/admission"]) {
    assert.equal((await ask(proxy.url + path)).status, 403)
  }
  const session = new URL(`${Guests.path}/a/session`, proxy.url)
  const [refusal] = await once(new WebSocket(session, { origin: "https://other.example" }), "error")
  assert.include(refusal.message, "403")
  const guest = new WebSocket(session, { origin: session.origin })
  await once(guest, "open")
  guest.send("hello")
  assert.equal(String((await once(guest, "message"))[0]), "hello")
  guest.terminate()
  await once(seen[1]!.socket, "close")
  assert.deepEqual(seen.map(({ headers }) => isForwarded(headers)), [true, true])
})

it("only the dev server's pass lets a frame choose its account", () => {
  const own: AccountsService = {
    authenticate: (given) =>
      given.token === "good"
        ? Effect.succeed({ id: "ada", name: "Ada", data: { level: 3 } })
        : new AuthError({ reason: "refused", detail: "Sign in." })
  }
  const resultOf = (given: string | null, Data?: Schema.Schema.AnyNoContext): unknown =>
    admitting(own, token, Data).authenticate({ token: given, room: null })
      .pipe(Effect.catchAll(({ detail }) => Effect.succeed(detail)), Effect.runSync)
  const [pass, Level] = [passFor("bö.2", token), Schema.Struct({ level: Schema.Int })]
  assert.deepEqual(resultOf(pass), { id: "bö.2" })
  assert.deepEqual(resultOf(`${pass}good`, Level), { id: "bö.2", data: { level: 3 } })
  assert.equal(resultOf(pass, Level), "Sign in.")
  assert.include(resultOf("good"), { id: "ada" })
  const altered = pass.replace(/\.[\w-]+\./, ".YWRh.")
  for (const wrong of [null, "", altered, passFor("ada", "another token")]) assert.equal(resultOf(wrong), "Sign in.")
})
