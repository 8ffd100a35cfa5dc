/** A server file's routes, over real sockets. */
import { Effect, Logger } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import { connect } from "node:net"
import { setTimeout as sleep } from "node:timers/promises"
import { gzipSync } from "node:zlib"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { Accounts } from "../../../../src/services/clients/Accounts.ts"
import { Guests, Players } from "../../../../src/services/clients/Players.ts"
import { RoomsError } from "../../../../src/services/clients/RoomsError.ts"
import { Routes } from "../../../../src/services/http/Routes.ts"
import { slow } from "../../../setup/slow.ts"
import { house } from "./gatewayHouse.ts"

const serving = (routes, test, { options = {}, provide = (effect) => effect } = {}) => {
  const logs = []
  const logger = Logger.map(Logger.logfmtLogger, (line) => void logs.push(line))
  return house({}, options).pipe(
    Effect.flatMap(({ port }) => {
      const url = `http://127.0.0.1:${port}/api/game/`
      return Effect.promise(() => test({ call: (path, init) => fetch(url + path, init), logs, port, url }))
    }),
    Effect.provideService(Routes, routes),
    provide,
    Effect.provide(Logger.replace(Logger.defaultLogger, logger)),
    Effect.scoped,
    Effect.runPromise
  )
}

const bytesOf = (text) => new TextEncoder().encode(text)
const waitFor = (check) => vi.waitFor(check, 100_000)
const mebibyte = 2 ** 20

describe("a response", () => {
  async function* failing() {
    yield bytesOf("row\n")
    await sleep(20)
    throw new Error("the export has lost its database")
  }

  it.each([
    ["throws", () => new Response(ReadableStream.from(failing())), "lost its database"],
    ["is shorter than it declares", () => new Response("abc", { headers: { "content-length": "9" } }), "9 bytes"],
    ["is longer than it declares", () => new Response("abc", { headers: { "content-length": "2" } }), "2 bytes"],
    ["yields no bytes", () => new Response(ReadableStream.from([{ row: 1 }])), "Object"]
  ])(
    "whose body %s fails for the caller, and is logged once",
    (_, route, reason) =>
      serving({ "GET /export": route }, async ({ call, logs }) => {
        await expect(call("export").then((response) => response.text())).rejects.toThrow()
        await waitFor(() => expect(logs).toEqual([expect.stringMatching(`route failed.*${reason}`)]))
      })
  )

  it.each([
    ["no Response", () => ({ ok: true })],
    ["a network error", () => Response.error()],
    ["a body that has been read", async () => {
      const response = new Response("once")
      await response.text()
      return response
    }]
  ])("that is %s becomes a 500", (_, route) =>
    serving({ "GET /it": route }, async ({ call, logs }) => {
      expect((await call("it")).status).toBe(500)
      expect(logs).toHaveLength(1)
    }))

  it.each([["gzip", gzipSync], ["identity", Buffer.from]])(
    "of a fetch with the encoding %s is passed on",
    async (name, encode) => {
      const text = JSON.stringify(Array(200).fill("hat"))
      const body = encode(text)
      const headers = { "content-length": body.length, "content-encoding": name, connection: "close" }
      const upstream = createServer((_, response) => response.writeHead(200, headers).end(body)).listen(0, "127.0.0.1")
      onTestFinished(() => void upstream.close())
      await once(upstream, "listening")
      await serving({ "GET /shop": () => fetch(`http://127.0.0.1:${upstream.address().port}/`) }, async ({ call }) => {
        const response = await call("shop")
        expect([await response.text(), response.headers.get("connection")]).toEqual([text, "keep-alive"])
      })
    }
  )

  it("keeps the encoding that a route has applied itself", () =>
    serving(
      { "GET /map": () => new Response(gzipSync("a map"), { headers: { "content-encoding": "gzip" } }) },
      async ({ call }) => expect(await (await call("map")).text()).toBe("a map")
    ))

  it("has all its cookies as they were written", () => {
    const cookies = ["a=1; Expires=Wed, 21 Oct 2099 07:28:00 GMT", "a=2; Path=/shop", "b=x%20y; Partitioned; Secure"]
    const headers = cookies.map((cookie) => ["set-cookie", cookie])
    return serving(
      { "GET /in": () => new Response(null, { headers }), "GET /out": () => new Response() },
      async ({ call }) => {
        expect((await call("in")).headers.getSetCookie()).toEqual(cookies)
        expect((await call("out")).headers.has("set-cookie")).toBe(false)
      }
    )
  })

  it("varies by origin, whether or not the origin is allowed", () =>
    serving({ "GET /list": () => new Response("[]", { headers: { vary: "accept" } }) }, async ({ call }) => {
      for (
        const [origin, allowed] of [["https://app.example", "https://app.example"], ["https://other.example", null]]
      ) {
        const { headers } = await call("list", { headers: { origin } })
        expect([headers.get("access-control-allow-origin"), headers.get("vary")]).toEqual([allowed, "accept, origin"])
      }
    }, { options: { allowOrigins: ["https://app.example"] } }))
})

describe("a stream", () => {
  const streaming = (seen) => ({
    "GET /events": (request, { signal }) => {
      signal.addEventListener("abort", () => seen.push("aborted"))
      request.signal.addEventListener("abort", () => seen.push("request aborted"))
      return new Response(
        new ReadableStream({
          start: (controller) => void (seen.controller = controller),
          cancel: () => void seen.push("cancelled")
        })
      )
    }
  })

  it("sends its headers before its first chunk, and ends when the caller leaves", () => {
    const seen = []
    return serving(streaming(seen), async ({ call, logs }) => {
      const reader = (await call("events")).body.getReader()
      seen.controller.enqueue(bytesOf("hello"))
      expect((await reader.read()).value).toEqual(bytesOf("hello"))
      expect([...seen]).toEqual([])
      await reader.cancel()
      await waitFor(() => expect(seen.toSorted()).toEqual(["aborted", "cancelled", "request aborted"]))
      expect(logs).toEqual([])
    })
  })

  it("is ended at once for HEAD", () => {
    const seen = []
    return serving(streaming(seen), async ({ call }) => {
      expect((await call("events", { method: "HEAD" })).status).toBe(200)
      await waitFor(() => expect(seen.toSorted()).toEqual(["aborted", "cancelled", "request aborted"]))
      expect((await call("events", { method: "PUT" })).headers.get("allow")).toBe("GET, HEAD")
    })
  })

  slow(it)("outlasts the time limits of a silent connection and of a route", () => {
    const seen = []
    return serving(streaming(seen), async ({ call }) => {
      const response = await call("events")
      await sleep(32_000)
      seen.controller.enqueue(bytesOf("late"))
      seen.controller.close()
      expect([await response.text(), [...seen]]).toEqual(["late", []])
    })
  })
})

describe("a request", () => {
  const where = { "GET /login": ({ url }) => new Response(url) }
  const options = { origin: "https://game.example/pong/", originAliases: ["https://old.example/"] }

  it.each([
    [undefined, "https://game.example/pong/"],
    ["old.example", "https://old.example/"],
    ["stranger.example", "https://game.example/pong/"]
  ])("that a proxy forwards for the host %s has a public URL", (host, base) =>
    serving(where, async ({ call }) => {
      const headers = { "hostless-dev-origin": "https://stranger.example", ...host && { "x-forwarded-host": host } }
      expect(await (await call("login?next=%2F", { headers })).text()).toBe(`${base}api/game/login?next=%2F`)
    }, { options }))

  it("without a proxy has the URL that was called", () =>
    serving(where, async ({ call, url }) => {
      const response = await call("login", { headers: { "x-forwarded-host": "stranger.example" } })
      expect(await response.text()).toBe(`${url}login`)
    }))

  it("of a guest over a limit is told so, and not asked to sign in", () => {
    const detail = "Too many new guests have come from your address."
    const provide = (effect) =>
      effect.pipe(
        Effect.provideService(Accounts, { authenticate: () => Effect.die("a guest needs no onAuth") }),
        Effect.provideService(Guests, {}),
        Effect.provideService(Players, { guestOf: () => new RoomsError({ reason: "limit", detail }) })
      )
    const route = async (_, { account }) => new Response("Please sign in.", { status: await account() ? 200 : 401 })
    return serving({ "GET /wins": route }, async ({ call, logs }) => {
      const response = await call("wins", { headers: { authorization: `Bearer guest:${"0".repeat(32)}` } })
      expect([response.status, await response.text(), logs]).toEqual([429, `${detail}\n`, []])
    }, { provide })
  })
})

describe("an upload", () => {
  const counting = { "POST /level": async (request) => Response.json((await request.arrayBuffer()).byteLength) }
  const post = async (call, body, headers) => {
    const response = await call("level", { method: "POST", body, duplex: "half", headers })
    return `${response.status} ${(await response.text()).trim()}`
  }

  it("of 1 MiB arrives, from ten callers at once", () =>
    serving(counting, async ({ call }) => {
      const answers = await Promise.all(Array.from({ length: 10 }, () => post(call, Buffer.alloc(mebibyte))))
      expect(new Set(answers)).toEqual(new Set([`200 ${mebibyte}`]))
    }))

  it("of one byte more is refused by name", () =>
    serving(
      counting,
      async ({ call }) =>
        expect(await post(call, Buffer.alloc(mebibyte + 1))).toBe("413 The body is larger than 1 MiB.")
    ))

  slow(it)("of unknown length has the same limit", () =>
    serving(counting, async ({ call }) => {
      expect(await post(call, ReadableStream.from([Buffer.alloc(mebibyte)]))).toBe(`200 ${mebibyte}`)
      expect(await post(call, ReadableStream.from([Buffer.alloc(mebibyte + 1)]))).toBe(
        "413 The body is larger than 1 MiB."
      )
    }))

  it("is refused while its address or the server holds too many, and small ones still pass", () => {
    const waiting = []
    const routes = {
      ...counting,
      "POST /slow": () => new Promise((resolve) => waiting.push(() => resolve(new Response())))
    }
    const from = (number) => ({ "x-forwarded-for": `192.0.2.${number}` })
    return serving(routes, async ({ call }) => {
      const held = []
      const hold = async (number) => {
        const init = { method: "POST", body: Buffer.alloc(mebibyte), headers: from(number) }
        for (let count = 0; count < 16; count++) held.push(call("slow", init))
        await waitFor(() => expect(waiting).toHaveLength(held.length))
      }
      await hold(1)
      expect(await post(call, Buffer.alloc(20_000), from(1))).toMatch(/^429 .*16 MiB/)
      for (const number of [2, 3, 4]) await hold(number)
      expect(await post(call, Buffer.alloc(20_000), from(5))).toMatch(/^503 .*64 MiB/)
      expect(await post(call, Buffer.alloc(1_000), from(1))).toBe("200 1000")
      for (const finish of waiting) finish()
      await Promise.all(held)
      expect(await post(call, Buffer.alloc(20_000), from(1))).toBe("200 20000")
    }, { options: { proxyHops: 1 } })
  })

  /** Sends a body of this many pieces, one each half second, and returns the response. */
  const sendSlowly = async (port, pieces, bytes) => {
    const socket = connect(port, "127.0.0.1").on("error", () => {})
    const received = socket.toArray().then((chunks) => chunks.join(""), () => "")
    const headers = `host: 127.0.0.1:${port}\r\nconnection: close\r\ncontent-length: ${pieces * bytes}`
    socket.write(`POST /api/game/level HTTP/1.1\r\n${headers}\r\n\r\n`)
    for (let count = 0; count < pieces && socket.writable; count++) await sleep(500, socket.write(Buffer.alloc(bytes)))
    return await received
  }

  slow(it)("may take long on a narrow link, but may not trickle", () =>
    serving(counting, async ({ port }) => {
      const [narrow, trickled] = await Promise.all([sendSlowly(port, 24, 16_000), sendSlowly(port, 24, 10)])
      expect([narrow.slice(0, 12), trickled]).toEqual(["HTTP/1.1 200", ""])
    }))
})
