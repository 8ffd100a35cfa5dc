import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, Metric, Schema } from "effect"
import { mkdtemp, rm, writeFile } from "node:fs/promises"
import { connect, createServer } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { WebSocket } from "ws"
import * as PageServerHttp from "../../../../src/layers/http/page/PageServerHttp.ts"
import { Status } from "../../../../src/protocol/Status.ts"
import { SharedPage } from "../../../../src/services/http/SharedPage.ts"
import { keyOf, sessionOf } from "../../clients/sessions/sessionClient.ts"
import { get, house, upgrade } from "./gatewayHouse.ts"

describe("WebGateway: access", () => {
  it.scoped("requests for other hosts are refused", () =>
    Effect.gen(function*() {
      const { owner, port } = yield* house()
      for (const host of ["evil.example", `evil.example:${port}`, "127.0.0.1", `127.0.0.2:${port}`]) {
        assert.strictEqual((yield* get(port, "/api/status", { ...owner, host })).status, 403, host)
      }
      for (const host of [`127.0.0.1:${port}`, `localhost:${port}`, `LOCALHOST:${port}`]) {
        assert.strictEqual((yield* get(port, "/api/status", { ...owner, host })).status, 200, host)
      }
    }))

  it.scoped("a WebSocket needs the node's origin, its host and the key", () =>
    Effect.gen(function*() {
      const { gateway, key, port } = yield* house()
      const own = `http://127.0.0.1:${port}`
      const opened = (headers: Record<string, string>, path = "/session") =>
        upgrade(port, path, { "hostless-key": key, ...headers })
      assert.strictEqual(yield* opened({ Origin: own }), 101)
      assert.strictEqual(yield* opened({ Origin: `http://localhost:${port}` }), 101)
      assert.strictEqual(yield* opened({}), 101, "not from a browser")
      assert.strictEqual(yield* opened({ Origin: "http://evil.example" }), 403)
      assert.strictEqual(yield* opened({ Origin: "null" }), 403)
      assert.strictEqual(yield* opened({ Origin: `https://127.0.0.1:${port}` }), 403)
      assert.strictEqual(yield* opened({ Origin: own, Host: `evil.example:${port}` }), 403)
      assert.strictEqual(yield* opened({ Origin: own }, "/"), 404)
      const asBrowsersDo = (key: string, path = "/session") =>
        upgrade(port, path, { Origin: own, "Sec-WebSocket-Protocol": `hostless, key.${key}` })
      assert.strictEqual(yield* asBrowsersDo(key), 101)
      for (const wrong of ["", `${key}0`, key.replace(/^./, "x"), "é".repeat(32), "é".repeat(16)]) {
        assert.strictEqual(yield* opened({ Origin: own, "hostless-key": wrong }), 401, wrong)
        assert.strictEqual(yield* asBrowsersDo(wrong), 401, wrong)
      }
      assert.strictEqual(yield* upgrade(port, `/session?key=${key}`, { Origin: own }), 401, "in the address")
      yield* Effect.yieldNow()
      assert.strictEqual(yield* gateway.rejected, 0)
    }))

  it.scoped("only the owner can decide to continue without missing nodes", () =>
    Effect.gen(function*() {
      const { game, owner, port } = yield* house()
      const decide = (headers: Record<string, string>) =>
        Effect.map(get(port, "/api/recover", { host: `127.0.0.1:${port}`, ...headers }, "POST"), ({ status }) => status)
      game.misses(["Cleo"])
      for (const origin of ["http://evil.example", "null", `https://127.0.0.1:${port}`]) {
        assert.strictEqual(yield* decide({ origin }), 403, origin)
      }
      assert.strictEqual(yield* decide({ "x-forwarded-for": "203.0.113.5" }), 403, "by way of a proxy")
      assert.strictEqual(yield* decide({ ...owner, host: "evil.example" }), 403)
      assert.strictEqual(yield* decide({}), 403, "from this machine")
      assert.deepStrictEqual(game.missing, ["Cleo"])
      assert.strictEqual(yield* decide({ ...owner, origin: `http://127.0.0.1:${port}` }), 204, "its own page")
      assert.strictEqual(yield* decide(owner), 409, "nobody is waited for")
      assert.strictEqual((yield* get(port, "/api/recover", { host: `127.0.0.1:${port}` })).status, 404)
    }))

  it.scoped("only the owner can invite others", () =>
    Effect.gen(function*() {
      const { gateway, key, port } = yield* house()
      const host = `127.0.0.1:${port}`
      const invite = (headers: Readonly<Record<string, string>>) =>
        Effect.promise(async () => (await fetch(`http://${host}/api/share`, { method: "POST", headers })).status)
      const pages = Effect.map(
        get(port, "/api/page", { host, "hostless-key": key }),
        ({ body }) => JSON.parse(body).pages
      )
      assert.strictEqual(yield* invite({ origin: `http://${host}` }), 403)
      assert.deepStrictEqual(yield* pages, [])
      assert.strictEqual(yield* invite({ "hostless-key": key }), 204)
      assert.deepStrictEqual(yield* pages, gateway.sharedPages)
      assert.lengthOf(gateway.sharedPages, 1)
      assert.strictEqual(yield* invite({ "hostless-key": key }), 204, "again")
      assert.deepStrictEqual(JSON.parse((yield* get(port, "/api/page", { host })).body), { shared: true, pages: [] })
    }))

  it.scoped("a page can find out why its WebSocket is refused", () =>
    Effect.gen(function*() {
      const { key, port } = yield* house()
      const door = (given: string) =>
        Effect.map(
          get(port, "/api/door", { host: `127.0.0.1:${port}`, "hostless-key": given }),
          ({ body }) => JSON.parse(body).door
        )
      assert.deepStrictEqual([yield* door(key), yield* door("old")], ["open", "key"])
    }))

  it.scoped("a proxy's address is accepted as the node's own, with or without its path", () =>
    Effect.gen(function*() {
      const { gateway, port } = yield* house({}, { origin: "https://game.example/pong" })
      const key = keyOf(gateway.sharedPages[0]!)
      assert.strictEqual(gateway.sharedPages[0], `https://game.example/pong/#key=${key}`)
      const host = "game.example"
      for (const path of ["/alive", "/pong/alive"]) assert.strictEqual((yield* get(port, path, { host })).status, 204)
      const opened = (origin: string) =>
        upgrade(port, "/pong/session", { Origin: origin, Host: host, "hostless-key": key })
      assert.strictEqual(yield* opened("https://game.example"), 101)
      assert.strictEqual(yield* opened("http://game.example"), 403)
      const none = yield* house()
      assert.include((yield* get(none.port, "/", { host })).body, "--origin")
    }))

  it.scoped("behind a trusted proxy each client has its own address, and none is local", () =>
    Effect.gen(function*() {
      const opened = (page: string, forwarded: string) =>
        Effect.acquireRelease(
          Effect.promise(() => {
            const [url, { headers }] = sessionOf(page)
            const socket = new WebSocket(url, { headers: { ...headers, "x-forwarded-for": forwarded } })
            return new Promise<WebSocket | null>((resolve) => {
              socket.once("open", () => resolve(socket)).once("error", () => resolve(null))
            })
          }),
          (socket) => Effect.sync(() => socket?.terminate())
        )
      const letIn = (page: string, ...forwarded: ReadonlyArray<string>) =>
        Effect.map(
          Effect.forEach(forwarded, (one) => opened(page, one)),
          (all) => all.filter((one) => one !== null).length
        )
      const { page, port } = yield* house({}, { proxies: ["10.0.0.2"] })
      assert.strictEqual(yield* letIn(page, ...Array.from({ length: 30 }, (_, i) => `192.0.2.${i + 1}`)), 30, "a class")
      // Addresses supplied by the client come before those added by proxies.
      const invented = Array.from({ length: 20 }, (_, i) => `198.51.100.${i}, 203.0.113.5, 10.0.0.2, 127.0.0.1`)
      assert.strictEqual(yield* letIn(page, ...invented), 16, "one address")
      assert.strictEqual(yield* letIn(page, "203.0.113.5:4711"), 0, "the same with its port")
      const host = `127.0.0.1:${port}`
      assert.strictEqual((yield* get(port, "/api/recover", { host }, "POST")).status, 403)
      const none = yield* house()
      assert.strictEqual(yield* letIn(none.page, ...invented), 20, "without the option nobody reads that")
    }))

  it.scoped("a thousand pipelined requests get four responses, and delay no other client", () =>
    Effect.gen(function*() {
      const { port } = yield* house()
      const answers = yield* Effect.promise(() =>
        new Promise<number>((resolve) => {
          let text = ""
          const socket = connect(port, "127.0.0.1")
          socket.on("data", (chunk) => text += chunk.toString())
          socket.on("error", () => {})
          socket.on("close", () => resolve(text.split(" 204 ").length - 1))
          socket.write(`GET /alive HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\n\r\n`.repeat(1_000))
        })
      )
      assert.isAtMost(answers, 4)
      assert.strictEqual((yield* get(port, "/alive", { host: `127.0.0.1:${port}` })).status, 204)
    }))

  it.effect("a port in use is reported, with advice", () =>
    Effect.gen(function*() {
      const taken = createServer()
      yield* Effect.promise(() => new Promise<void>((resolve) => taken.listen(0, "127.0.0.1", resolve)))
      const { port } = taken.address() as { port: number }
      const error = yield* Effect.flip(
        Effect.scoped(Layer.build(PageServerHttp.layer({ address: "127.0.0.1", port })))
      )
      taken.close()
      assert.strictEqual(error.reason, "port")
      assert.include(error.detail, String(port))
      assert.include(error.detail, "Choose another")
    }))

  it.scoped("PORT is used if it is free and no port is given, and otherwise the default", () =>
    Effect.gen(function*() {
      const options = { port: undefined, platformPort: 18433, address: "127.0.0.78" }
      assert.notStrictEqual((yield* house({}, { ...options, port: 0 })).port, 18433)
      assert.strictEqual((yield* house({}, options)).port, 18433)
      assert.closeTo((yield* house({}, options)).port, 8180, 100)
    }))

  it.scoped("by default the first free port from 8080 is used, so a second server gets another", () =>
    Effect.gen(function*() {
      const first = yield* house({}, { port: undefined, address: "127.0.0.77" })
      const second = yield* house({}, { port: undefined, address: "127.0.0.77" })
      assert.isTrue(first.port >= 8080)
      assert.isTrue(second.port > first.port)
      assert.match(first.page, /^http:\/\/127\.0\.0\.77:\d+\/#key=[0-9a-f]{32}$/)
      assert.notStrictEqual(first.key, second.key)
    }))

  it.scoped("a page is advertised to peers only if it is shared", () =>
    Effect.gen(function*() {
      const pageOf = (share: boolean) =>
        Effect.provide(SharedPage, PageServerHttp.layer({ address: "127.0.0.78", port: 0, share }))
      assert.isNull(yield* pageOf(false))
      assert.match((yield* pageOf(true)) ?? "", /^http:\/\/127\.0\.0\.78:\d+\/#key=[0-9a-f]{32}$/)
    }).pipe(Effect.orDie))
})

describe("WebGateway: HTTP", () => {
  it.scoped("the status matches its schema", () =>
    Effect.gen(function*() {
      const { owner, port } = yield* house()
      const { body, headers } = yield* get(port, "/api/status", owner)
      assert.include(headers["content-type"] as string, "application/json")
      const status = yield* Schema.decode(Schema.parseJson(Status))(body)
      assert.strictEqual(status.name, "Ada")
    }))

  it.scoped("the metrics are in Prometheus format", () =>
    Effect.gen(function*() {
      const { owner, port } = yield* house()
      const { MetricBoundaries } = yield* Effect.promise(() => import("effect"))
      yield* Metric.increment(
        Metric.counter("test_counter", { description: "A counter\nof two lines" })
      ).pipe(Effect.tagMetrics("kind", "a\"b\\"))
      yield* Metric.update(Metric.histogram("test_ms", MetricBoundaries.fromIterable([1, 10])), 5)
      yield* Metric.update(
        Metric.summary({ name: "test_summary", maxAge: "1 minute", maxSize: 10, error: 0.01, quantiles: [0.5, 0.9] }),
        3
      )
      yield* Metric.update(Metric.frequency("test-frequency"), "word")
      const { body, headers } = yield* get(port, "/metrics", owner)
      assert.include(headers["content-type"] as string, "version=0.0.4")
      const line =
        /^(# (HELP [a-zA-Z_:][\w:]* [^\n]*|TYPE [a-zA-Z_:][\w:]* (counter|gauge|histogram|summary|untyped))|[a-zA-Z_:][\w:]*(\{([a-zA-Z_]\w*="([^"\\\n]|\\.)*",?)*\})? (NaN|[+-]Inf|-?\d+(\.\d+)?(e[+-]?\d+)?))$/
      for (const text of body.trimEnd().split("\n")) assert.match(text, line)
      assert.include(body, "test_counter{kind=\"a\\\"b\\\\\"} 1")
      assert.include(body, "# HELP test_counter A counter\\nof two lines")
      assert.include(body, "test_ms_bucket{le=\"1\"} 0\ntest_ms_bucket{le=\"10\"} 1\ntest_ms_bucket{le=\"+Inf\"} 1")
      assert.include(body, "test_summary{quantile=\"0.5\"} 3")
      assert.include(body, "test_frequency{key=\"word\"} 1")
      assert.include(body, "# TYPE hostless_screens gauge")
    }))

  it.scoped("a response is never older than its request, however quickly requests repeat", () =>
    Effect.gen(function*() {
      const { owner, port } = yield* house()
      const asked = Metric.counter("test_asked")
      const ask = Effect.map(
        get(port, "/metrics", owner),
        ({ body }) => Number(/^test_asked (\d+)$/m.exec(body)?.[1])
      )
      for (let times = 1; times <= 5; times++) {
        yield* Metric.increment(asked)
        assert.deepStrictEqual(yield* Effect.all([ask, ask], { concurrency: 2 }), [times, times])
      }
    }))

  it.scoped("pages cannot load from other origins, and files outside the root are not served", () =>
    Effect.gen(function*() {
      const webRoot = yield* Effect.acquireRelease(
        Effect.promise(() => mkdtemp(join(tmpdir(), "hostless-web-"))),
        (directory) => Effect.promise(() => rm(directory, { recursive: true }))
      )
      yield* Effect.promise(() => writeFile(join(webRoot, "index.html"), "<!doctype html>"))
      yield* Effect.promise(() => writeFile(join(webRoot, ".built"), ""))
      yield* Effect.promise(() => writeFile(join(webRoot, "main-abcd1234.js"), "export {}"))
      const { port } = yield* house({}, { webRoot })
      const host = `127.0.0.1:${port}`
      const hashed = yield* get(port, "/main-abcd1234.js", { host, "accept-encoding": "gzip" })
      assert.include(hashed.headers["cache-control"] as string, "immutable")
      assert.strictEqual(hashed.headers["content-encoding"], "gzip")
      const policy = (yield* get(port, "/", { host })).headers["content-security-policy"] as string
      assert.include(policy, "default-src 'none'")
      assert.include(policy, `connect-src 'self' ws://${host}`)
      assert.deepEqual(policy.match(/[\w-]*unsafe[\w-]*/g), ["wasm-unsafe-eval"])
      const outside = ["/../package.json", "/..%2f..%2fpackage.json", "/.built", "/%00", "/%ff", "/assets/../../.built"]
      for (const path of outside) assert.strictEqual((yield* get(port, path, { host })).status, 404, path)
    }))

  it.scoped("the shared page's QR code needs the key", () =>
    Effect.gen(function*() {
      const { key, port } = yield* house({}, { share: true })
      const host = `127.0.0.1:${port}`
      assert.strictEqual((yield* get(port, "/qr.svg", { host })).status, 401)
      const code = yield* get(port, "/qr.svg", { host, "hostless-key": key })
      assert.strictEqual(code.status, 200)
      assert.include(code.body, "<svg")
    }))
})
