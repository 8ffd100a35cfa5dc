/** Access control for the page's endpoints. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, TestClock } from "effect"
import { join } from "node:path"
import * as PageServerHttp from "../../../../src/layers/http/page/PageServerHttp.ts"
import * as Tickets from "../../../../src/layers/http/page/Tickets.ts"
import { keyOf } from "../../clients/sessions/sessionClient.ts"
import { shelf } from "../assets/sceneShelf.ts"
import { get, house, token } from "./gatewayHouse.ts"

describe("access to a node's information", () => {
  const paths = ["/api/status", "/metrics", "/game", "/scene.js", "/scene/coins.js", "/scene/coins/coin.png"]

  it.scoped("needs the key, or a request from the same machine", () =>
    Effect.gen(function*() {
      const { gateway, key, port } = yield* house({}, { share: true, scene: join(yield* shelf, "coins.js") })
      const host = `127.0.0.1:${port}`
      const strangers: ReadonlyArray<Record<string, string>> = [
        { "x-forwarded-for": "203.0.113.5" },
        { origin: "http://evil.example" },
        { "x-forwarded-for": "203.0.113.5", "hostless-key": "0".repeat(32) }
      ]
      for (const path of paths) {
        for (const headers of strangers) {
          assert.strictEqual((yield* get(port, path, { host, ...headers })).status, 401, path)
        }
        const guest = { host, ...strangers[0], "hostless-key": keyOf(gateway.sharedPages[0]!) }
        assert.strictEqual((yield* get(port, path, guest)).status, 200, path)
        assert.strictEqual((yield* get(port, `${path}?key=${key}`, { host, ...strangers[0] })).status, 401, path)
        assert.strictEqual((yield* get(port, path, { host })).status, 200, path)
      }
    }))

  it.scoped("always needs the key behind a proxy that makes all requests look local, as do actions", () =>
    Effect.gen(function*() {
      const origin = "https://game.example/pong/"
      const { gateway, key, port } = yield* house({}, { origin, scene: join(yield* shelf, "coins.js") })
      const guest = keyOf(gateway.sharedPages[0]!)
      assert.notStrictEqual(guest, key)
      // The request that nginx sends by default.
      const host = `127.0.0.1:${port}`
      for (const path of paths) {
        assert.strictEqual((yield* get(port, path, { host })).status, 401, path)
        assert.strictEqual((yield* get(port, path, { host, "hostless-key": guest })).status, 200, path)
      }
      const recover = (headers: Record<string, string>) =>
        Effect.map(get(port, "/api/recover", { host, ...headers }, "POST"), ({ status }) => status)
      assert.strictEqual(yield* recover({}), 403)
      assert.strictEqual(yield* recover({ "hostless-key": guest }), 403)
      assert.strictEqual(yield* recover({ "hostless-key": key }), 409, "nobody is waited for")
    }))

  const origins = {
    "https://game.example": 403,
    "http://192.168.1.7:3000": 403,
    "*": 403,
    "http://localhost:5173": 409
  }
  for (const [origin, expected] of Object.entries(origins)) {
    it.scoped(`${expected === 403 ? "needs" : "needs no"} key on this machine if pages of ${origin} may connect`, () =>
      Effect.gen(function*() {
        const { key, port } = yield* house({}, { allowOrigins: ["http://127.0.0.1:1", origin] })
        const host = `127.0.0.1:${port}`
        assert.strictEqual((yield* get(port, "/api/recover", { host }, "POST")).status, expected)
        assert.strictEqual((yield* get(port, "/api/status", { host })).status, expected === 403 ? 401 : 200)
        assert.strictEqual((yield* get(port, "/api/recover", { host, "hostless-key": key }, "POST")).status, 409)
      }))
  }

  it.scoped("needs the key from any proxy that identifies itself", () =>
    Effect.gen(function*() {
      const { port } = yield* house({}, {})
      for (const name of ["via", "x-real-ip", "x-forwarded-proto", "x-forwarded-host", "cf-connecting-ip"]) {
        const headers = { host: `127.0.0.1:${port}`, [name]: "x" }
        assert.strictEqual((yield* get(port, "/api/recover", headers, "POST")).status, 403, name)
      }
    }))

  it.scoped("lets an admitted browser load a scene's files, and nothing more", () =>
    Effect.gen(function*() {
      const { key, port } = yield* house({}, { share: true, scene: join(yield* shelf, "coins.js") })
      const away = { host: `127.0.0.1:${port}`, "x-forwarded-for": "203.0.113.5" }
      const { headers } = yield* get(port, "/game", { ...away, "hostless-key": key })
      const [given] = headers["set-cookie"] as ReadonlyArray<string>
      assert.match(given!, /; HttpOnly; SameSite=Strict$/)
      assert.notInclude(given!, key)
      const cookie = `other=1; ${given!.split(";")[0]}`
      assert.strictEqual((yield* get(port, "/scene/coins.js", { ...away, cookie })).status, 200)
      assert.strictEqual((yield* get(port, "/scene/coins.js", { ...away, cookie: `${cookie}0` })).status, 401)
      assert.strictEqual((yield* get(port, "/api/status", { ...away, cookie })).status, 401)
    }))
})

describe("with an operator token", () => {
  const operatorToken = "an-Operator.token/0123"
  const routes = [
    ["GET", "/api/status", 401, 200],
    ["GET", "/metrics", 401, 200],
    ["GET", "/api/trace", 401, 404],
    ["POST", "/api/drain", 403, 409],
    ["POST", "/api/rooms", 403, 409],
    ["DELETE", "/api/rooms/main", 403, 409],
    ["POST", "/api/recover", 403, 409]
  ] as const

  it.scoped("only the token and the owner's key inspect or administer a node", () =>
    Effect.gen(function*() {
      const { gateway, key, port } = yield* house({}, { share: true, operatorToken })
      const [host, guest] = [`127.0.0.1:${port}`, keyOf(gateway.sharedPages[0]!)]
      const refused: ReadonlyArray<Record<string, string>> = [
        {},
        { "hostless-key": guest },
        { authorization: `Bearer ${guest}` },
        { authorization: `Bearer ${operatorToken.toLowerCase()}` },
        { authorization: `Basic ${operatorToken}` }
      ]
      const accepted: ReadonlyArray<Record<string, string>> = [
        { authorization: `Bearer ${operatorToken}` },
        { authorization: `bearer ${operatorToken}`, "x-forwarded-for": "203.0.113.5", host: "runner-1.internal" },
        { "hostless-key": operatorToken },
        { "hostless-key": key }
      ]
      for (const [method, path, no, yes] of routes) {
        for (const headers of refused) {
          const { body, status } = yield* get(port, path, { host, ...headers }, method)
          assert.strictEqual(status, no, path)
          assert.include(body, "operator token")
        }
        for (const headers of accepted) {
          assert.strictEqual((yield* get(port, path, { host, ...headers }, method)).status, yes, path)
        }
      }
      assert.strictEqual((yield* get(port, "/game", { host, "hostless-key": guest })).status, 200)
      assert.strictEqual((yield* get(port, "/alive", { host })).status, 204)
      assert.strictEqual((yield* get(port, "/metrics", { host: "runner-1.internal" })).status, 403)
    }))

  it.scoped("a node does not start if the token is short or is the players' key", () =>
    Effect.gen(function*() {
      const key = "ab".repeat(16)
      for (
        const [given, problem] of [["short", /16 to 512/], [key.toUpperCase(), /same as the players' key/]] as const
      ) {
        const server = PageServerHttp.layer({ address: "127.0.0.1", port: 0, key, operatorToken: given })
        assert.match((yield* Effect.flip(Layer.build(server))).detail, problem)
      }
    }))
})

describe("a page that moves from another node", () => {
  const seat = { room: "main", token: token(7), profile: { name: "Mia", color: "#3355aa" } }

  it.scoped("deposits its seat in advance, and retrieves it once with a ticket", () =>
    Effect.gen(function*() {
      const { gateway, port } = yield* house({}, { share: true })
      const post = (path: string, said: unknown) =>
        Effect.promise(() =>
          fetch(`http://127.0.0.1:${port}/${path}`, {
            method: "POST",
            body: JSON.stringify(said),
            headers: { origin: "http://127.0.0.2:8080" }
          })
        )
      const key = keyOf(gateway.sharedPages[0]!)
      const moved = yield* post("move", { key, seat })
      assert.strictEqual(moved.headers.get("access-control-allow-origin"), "*")
      const said = yield* Effect.promise(() => moved.json())
      assert.match(said.ticket, /^[0-9a-f]{32}$/)
      assert.deepStrictEqual(
        yield* Effect.promise(async () => (await Effect.runPromise(post("arrive", said))).json()),
        { key, seat }
      )
      assert.strictEqual((yield* post("arrive", said)).status, 404)
      // An oversized body is not read to its end.
      const long = post("move", { key, seat, more: "x".repeat(10_000) })
      assert.notStrictEqual(
        yield* Effect.catchAllCause(Effect.map(long, ({ status }) => status), () => Effect.succeed(0)),
        200
      )
      for (const wrong of [{ key: "0".repeat(32), seat }, { seat }, { key, seat: 1 }, null]) {
        assert.strictEqual((yield* post("move", wrong)).status, 401)
      }
    }))

  it.effect("gets a ticket that expires, from a limited supply", () =>
    Effect.gen(function*() {
      const { collect, keep } = Tickets.make()
      const session = { key: token(1), seat: null }
      const first = yield* keep(session)
      yield* TestClock.adjust(Tickets.keptMs)
      assert.isNull(yield* collect(first))
      const given = yield* Effect.replicateEffect(keep(session), Tickets.ticketsMax + 1)
      assert.isNull(yield* collect(given[0]!))
      assert.strictEqual(yield* collect(given[1]!), session)
      assert.isNull(yield* collect(given[1]!))
    }))
})
