import { assert, describe, it } from "@effect/vitest"
import { Effect, Exit, Fiber, Scope } from "effect"
import { mkdirSync, readdirSync, utimesSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import * as PageArchiveFiles from "../../../../src/layers/http/assets/PageArchiveFiles.ts"
import * as Proxies from "../../../../src/layers/http/Proxies.ts"
import { temporaryDirectory } from "../../../journeys/process/nodes.ts"
import * as Forwarding from "./forwarding.ts"
import { get, house, upgrade } from "./gatewayHouse.ts"

const [origin, host] = ["https://game.example", "game.example"]
const statusOf = (...request: Parameters<typeof get>) => Effect.map(get(...request), ({ status }) => status)

/** Each file contains its own name. */
const build = (...names: ReadonlyArray<string>): string => {
  const directory = temporaryDirectory()
  for (const name of ["index.html", ...names]) {
    mkdirSync(dirname(join(directory, name)), { recursive: true })
    writeFileSync(join(directory, name), name)
  }
  return directory
}

describe("behind a platform's router", () => {
  it.scopedLive("only the health checks answer under any host name", () =>
    Effect.gen(function*() {
      const { port } = yield* house({}, { origin: `${origin}/pong/` })
      const expected = { "/alive": 204, "/ready?x": 204, "/pong/serving": 200, "/": 403, "/alive/../api/page": 403 }
      for (const [path, status] of Object.entries(expected)) {
        for (const method of ["GET", "HEAD"]) {
          assert.strictEqual(yield* statusOf(port, path, { host: "probe:80" }, method), status, path)
        }
      }
    }))

  it.scopedLive("a site has several origins, each with its own path", () =>
    Effect.gen(function*() {
      const { key, port } = yield* house({}, { origin, originAliases: ["https://b.example/api/"] })
      const opened = (name: string, path: string) =>
        upgrade(port, path, { Host: name, Origin: `https://${name}`, "hostless-key": key })
      assert.strictEqual(yield* opened(host, "/session"), 101)
      assert.strictEqual(yield* opened("b.example", "/api/session"), 101)
      assert.strictEqual(yield* opened("c.example", "/session"), 403)
      assert.strictEqual(yield* statusOf(port, "/api/page", { host }), 200)
    }))

  it.scopedLive("a scene's cookie works on every server with the same key", () =>
    Effect.gen(function*() {
      const [key, scene] = ["1".repeat(32), join(build("coins.js"), "coins.js")]
      const [a, b, other] = yield* Effect.forEach([key, key, undefined], (key) => house({}, { origin, key, scene }))
      const cookie = String((yield* get(a!.port, "/game", { "hostless-key": key })).headers["set-cookie"]).split(
        ";"
      )[0]!
      assert.strictEqual(yield* statusOf(b!.port, "/scene.js", { cookie }), 200)
      assert.strictEqual(yield* statusOf(other!.port, "/scene.js", { cookie }), 401)
    }))

  it.scopedLive("a stopping server fails its check, but still serves", () =>
    Effect.gen(function*() {
      const scope = yield* Scope.make()
      const { port } = yield* Scope.extend(house({}, { origin, app: build() }), scope)
      assert.strictEqual(yield* statusOf(port, "/serving"), 200)
      const closing = yield* Effect.fork(Scope.close(scope, Exit.void))
      yield* Effect.repeat(statusOf(port, "/serving"), { until: (status) => status === 503 })
      assert.strictEqual(yield* statusOf(port, "/"), 200)
      yield* Fiber.join(closing)
    }))
})

describe("a client's address", () => {
  it("is found behind ranges and hops, and cannot be forged", () => assert.isNull(Forwarding.play()))

  it.each(["10.0.0.0/33", "10.0.0.0/", "10/8", "0.0.0.0/0", "::/129", "proxy"])("%s is no range", (text) => {
    assert.isNull(Proxies.rangeOf(text))
  })
})

describe("the files of other builds", () => {
  const server = (archive: string, app: string) =>
    Effect.provide(house({}, { origin, app }), PageArchiveFiles.layer(archive))

  it.scopedLive("code and hashed assets outlive their server for a week, and nothing else does", () =>
    Effect.gen(function*() {
      const archive = temporaryDirectory()
      const kept = ["assets/a-B3kq9ZxA.js", "js/é 1.css", "assets/a-B3kq9ZxA.png", "media/a.0123abcd.svg"]
      const dropped = ["answers.json", "old.html", ".hidden/a.js", "assets/a-B3kq9ZxA.js.map"]
      yield* Effect.scoped(server(archive, build(...kept, ...dropped)))
      const { port } = yield* server(archive, build("new.js"))
      const answers = yield* Effect.forEach(kept, (name) => get(port, encodeURI(`/${name}`)), { concurrency: 4 })
      assert.deepStrictEqual(answers.map(({ body }) => body), kept)
      for (const name of dropped) assert.strictEqual(yield* statusOf(port, `/${name}`), 404, name)

      for (const entry of readdirSync(archive)) utimesSync(join(archive, entry), 1, 1)
      yield* server(archive, build("new.js"))
      assert.lengthOf(readdirSync(archive), 1)
      assert.strictEqual(yield* statusOf(port, `/${kept[0]}`), 404)
    }))

  it.scopedLive("a proxied request for an unknown script is redirected, but not forever", () =>
    Effect.gen(function*() {
      const { port } = yield* server(temporaryDirectory(), build())
      const { headers, status, url } = yield* Effect.promise(() =>
        fetch(`http://127.0.0.1:${port}/assets/a.js`, { headers: { "x-forwarded-for": "198.51.100.7" } })
      )
      assert.deepStrictEqual([status, headers.get("cache-control")], [404, "no-store"])
      assert.match(url, /\/assets\/a\.js\?hostless-retry=15$/)
    }))

  it.scopedLive("an unreadable archive neither stops the server nor counts as empty", () =>
    Effect.gen(function*() {
      const { port } = yield* server(join(build(), "index.html"), build("own.js"))
      assert.deepStrictEqual([yield* statusOf(port, "/own.js"), yield* statusOf(port, "/other.js")], [200, 503])
    }))
})
