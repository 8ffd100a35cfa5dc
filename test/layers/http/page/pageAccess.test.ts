/** Access control for the page's endpoints. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, TestClock } from "effect"
import { join } from "node:path"
import * as PageServerHttp from "../../../../src/layers/http/page/PageServerHttp.ts"
import * as Tickets from "../../../../src/layers/http/page/Tickets.ts"
import { keyOf } from "../../clients/sessions/sessionClient.ts"
import { shelf } from "../assets/sceneShelf.ts"
import { administer } from "./administration.ts"
import { get, house, token, upgrade } from "./gatewayHouse.ts"

describe("access to a node's information", () => {
  const forPlayers = ["/game", "/scene.js", "/scene/coins.js", "/scene/coins/coin.png", "/api/replays"]
  const setups: Record<string, Partial<PageServerHttp.PageServerOptions>> = {
    "by default": {},
    "on a shared page": { share: true },
    "behind a proxy": { origin: "https://game.example/pong/" },
    "with another origin": { allowOrigins: ["http://localhost:5173"] }
  }

  for (const [name, options] of Object.entries(setups)) {
    it.scoped(`needs a key even from this machine, ${name}`, () =>
      Effect.gen(function*() {
        const { gateway, key, port } = yield* house({}, { ...options, scene: join(yield* shelf, "coins.js") })
        const statusOf = (path: string, given?: string) =>
          Effect.map(
            // This is also the request that nginx sends by default.
            get(port, path, { host: `127.0.0.1:${port}`, ...given && { "hostless-key": given } }),
            ({ status }) => status
          )
        for (const path of [...forPlayers, "/api/status", "/metrics"]) {
          assert.strictEqual(yield* statusOf(path), 401, path)
          assert.strictEqual(yield* statusOf(path, "0".repeat(32)), 401, path)
          assert.strictEqual(yield* statusOf(`${path}?key=${key}`), 401, path)
          assert.strictEqual(yield* statusOf(path, keyOf(gateway.playersPage)), forPlayers.includes(path) ? 200 : 401)
          assert.strictEqual(yield* statusOf(path, key), 200, path)
        }
      }))
  }

  it("never lets a player or a local user administer the node", async () => assert.isNull(await administer()))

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

  it.effect("can use its ticket again, but no other tab can", () =>
    Effect.gen(function*() {
      const { collect, keep } = Tickets.make()
      const session = { key: token(1), seat: null }
      const ticket = yield* keep(session)
      assert.strictEqual(yield* collect(ticket, token(2)), session)
      assert.isNull(yield* collect(ticket))
      assert.isNull(yield* collect(ticket, token(3)))
      assert.strictEqual(yield* collect(ticket, token(2)), session)
    }))

  it.scoped("may connect and send requests only from the origin of one of the cluster's pages, and with the key", () =>
    Effect.gen(function*() {
      const pages = [{ name: "Bo", page: `https://bo.example/pong/#key=${token(5)}` }]
      const { key, port } = yield* house({ pages })
      const host = `127.0.0.1:${port}`
      const reader = (origin: string, method: "GET" | "OPTIONS") =>
        Effect.map(
          get(port, "/api/page", { host, origin, ...method === "GET" && { "hostless-key": key } }, method),
          ({ headers }) => headers["access-control-allow-origin"]
        )
      for (const method of ["OPTIONS", "GET"] as const) {
        assert.strictEqual(yield* reader("https://bo.example", method), "https://bo.example")
        assert.isUndefined(yield* reader("https://other.example", method))
      }
      assert.strictEqual(yield* upgrade(port, "/session", { Origin: "https://bo.example", "hostless-key": key }), 101)
      assert.strictEqual(yield* upgrade(port, "/session", { Origin: "https://bo.example" }), 401)
      assert.strictEqual(yield* upgrade(port, "/session", { Origin: "http://bo.example", "hostless-key": key }), 403)
      assert.strictEqual((yield* get(port, "/api/hold", { host }, "POST")).status, 401)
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
