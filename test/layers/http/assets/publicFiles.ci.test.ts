/** What every file server and `hostless build` publish of a directory, and how the servers send it. */
import { CliConfig, Options } from "@effect/cli"
import { NodeContext } from "@effect/platform-node"
import { assert, describe, it } from "@effect/vitest"
import { Effect, Either, HashMap, Logger, type Scope } from "effect"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import * as Fs from "node:fs"
import { Agent, get } from "node:http"
import { connect } from "node:net"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { buffer } from "node:stream/consumers"
import { brotliDecompressSync, gunzipSync, gzipSync } from "node:zlib"
import { Gather } from "../../../../src/entries/games.ts"
import * as HashedNames from "../../../../src/layers/http/assets/HashedNames.ts"
import * as PublicFiles from "../../../../src/layers/http/assets/PublicFiles.ts"
import * as StaticPage from "../../../../src/layers/http/assets/StaticPage.ts"
import * as MeetServer from "../../../../src/layers/http/meet/MeetServer.ts"
import * as SecretOption from "../../../../src/programs/cli/SecretOption.ts"
import * as BotMatch from "../../../../src/tools/simulation/BotMatch.ts"
import * as BuiltServer from "../../../../src/tools/vite/BuiltServer.ts"
import { get as getFrom, house } from "../page/gatewayHouse.ts"

const address = "127.0.0.1"
const hashed = ["assets/a-12345678.js", "hostless-0123456789ab/node.js"]
const own = [
  "index.html",
  "deep/a.js",
  "hero-portrait.png",
  "assets/level-tutorial.json",
  ".well-known/a.json",
  ...hashed
]
const hidden = [".env.txt", "deep/.git/a.txt", "deep/.well-known/a.txt", ".well-known/.a.txt"]
const links = {
  "same.js": "deep/a.js",
  "alias": "deep",
  "out.txt": "../site2/a.txt",
  "out.html": "../site2/index.html",
  "hostless.json": "../site2/a.json",
  "away": "../site2",
  "shown.txt": ".env.txt",
  "dangling.txt": "missing",
  "loop": "."
}

/** Returns a symbolic link to the directory, as a deployment would. Each file holds its own path. */
const site = (): string => {
  const root = Fs.mkdtempSync(join(tmpdir(), "hostless-site-"))
  for (const path of [...own, ...hidden, "../site2/a.txt", "../site2/index.html"]) {
    Fs.mkdirSync(dirname(join(root, "site", path)), { recursive: true })
    Fs.writeFileSync(join(root, "site", path), path)
  }
  Fs.writeFileSync(join(root, "site2/a.json"), "{}")
  for (const [path, target] of Object.entries(links)) Fs.symlinkSync(target, join(root, "site", path))
  Fs.symlinkSync("site", join(root, "current"))
  return join(root, "current")
}

const servers: Record<string, (directory: string) => Effect.Effect<number, unknown, Scope.Scope>> = {
  "hostless meet": (directory) => MeetServer.serve({ address, port: 0, directory }),
  "a node with an app": (app) => Effect.map(house({}, { app }), ({ port }) => port),
  "a node's own page": (webRoot) => Effect.map(house({}, { webRoot }), ({ port }) => port),
  "a static page": (directory) =>
    Effect.map(StaticPage.serve(directory, "index.html", address, 0), (url) => Number(new URL(url).port))
}

/** Unlike `fetch`, this adds no headers and does not decode the body. */
const request = async (url: URL, headers: Record<string, string> = {}) => {
  const [response] = await once(get(url, { headers }), "response")
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) }
}

const encodings = [
  ["gzip, deflate, br, zstd", "br"],
  ["*", "br"],
  ["GZIP", "gzip"],
  ["br;q=0.5, gzip", "gzip"],
  ["br;q=0, *", "gzip"],
  ["gzip;q=0", undefined],
  ["identity, br;q=0.1", undefined],
  ["zebra, ;;=\"", undefined]
] as const

describe.each(Object.entries(servers))("%s", (name, serve) => {
  const serving = (test: (url: URL, directory: string) => Promise<void>) => () =>
    Effect.gen(function*() {
      const directory = site()
      const port = yield* serve(directory)
      yield* Effect.promise(() => test(new URL(`http://${address}:${port}/`), directory))
    })
  const text = async (path: string, url: URL): Promise<string | number> => {
    const response = await fetch(new URL(path, url))
    return response.ok ? response.text() : response.status
  }

  it.scopedLive(
    "follows only the links that stay among the public files",
    serving(async (url) => {
      for (const path of ["same.js", "alias/a.js"]) assert.strictEqual(await text(path, url), "deep/a.js")
      const outside = [
        "out.txt",
        "out.html",
        "hostless.json",
        "away/a.txt",
        "away/index.html",
        "shown.txt",
        "dangling.txt"
      ]
      for (const path of [...outside, ...hidden]) assert.strictEqual(await text(path, url), 404, path)
      assert.notInclude(String(await text("away/", url)), "site2")
    })
  )

  it.scopedLive(
    "sends a changed file, and large ones whole over one connection",
    serving(async (url, directory) => {
      for (const content of ["first", "second", ""]) {
        Fs.writeFileSync(join(directory, "b.js"), content)
        assert.strictEqual(await text("b.js", url), content)
      }
      const [bytes, agent] = [randomBytes(300_000), new Agent({ keepAlive: true, maxSockets: 1 })]
      Fs.writeFileSync(join(directory, "large.bin"), bytes)
      await Promise.all(Array.from({ length: 10 }, async () => {
        const [response] = await once(get(new URL("large.bin", url), { agent }), "response")
        assert.isTrue(bytes.equals(await buffer(response)))
      }))
      agent.destroy()
    })
  )

  it.scopedLive(
    "sends pages and scripts in the best encoding that the client accepts",
    serving(async (url) => {
      for (const file of [url, new URL("deep/a.js", url)]) {
        const plain = await request(file)
        for (const [accepted, encoding] of encodings) {
          const { body, headers } = await request(file, { "accept-encoding": accepted })
          assert.deepEqual([headers["content-encoding"], headers.vary], [encoding, "accept-encoding"], accepted)
          assert.deepEqual(encoding ? { br: brotliDecompressSync, gzip: gunzipSync }[encoding](body) : body, plain.body)
        }
      }
    })
  )

  it.scopedLive(
    "answers 304 only while the client has the same version in the same encoding",
    serving(async (url, directory) => {
      for (const path of ["index.html", "deep/a.js"]) {
        const ask = (tags: string, encoding = "br") =>
          request(new URL(path, url), { "accept-encoding": encoding, "if-none-match": tags })
        const { etag } = (await ask(`"other"`)).headers
        for (const tags of [etag, `"other", W/${etag}`, "*"]) {
          const { headers, status } = await ask(tags)
          assert.deepEqual([status, headers.etag, headers.vary], [304, etag, "accept-encoding"])
        }
        for (const encoding of ["gzip", "identity"]) assert.strictEqual((await ask(etag, encoding)).status, 200)
        Fs.writeFileSync(join(directory, path), "changed")
        assert.match(String(brotliDecompressSync((await ask(etag)).body)), /changed$/)
      }
    })
  )

  it.scopedLive(
    "closes a connection that pipelines requests",
    serving(async (url) => {
      const socket = connect(Number(url.port), address).on("error", () => {})
      let answer = ""
      socket.on("data", (data) => answer += data)
      socket.write(`GET /deep/a.js HTTP/1.1\r\nHost: ${url.host}\r\n\r\n`.repeat(3))
      await new Promise((resolve) => socket.once("close", resolve))
      assert.isAtMost(answer.split("HTTP/1.1").length, 2)
    })
  )

  it.scopedLive(
    "serves a game's files of any type, and compresses those that are text",
    serving(async (url, directory) => {
      const files = [
        ["Photo.JPG", "photo", "image/jpeg", undefined],
        ["jump.opus", "sound", "audio/ogg", undefined],
        ["words.csv", "a,b", "text/csv; charset=utf-8", "br"],
        ["level.tmj", "{}", "application/octet-stream", "br"],
        ["cave.map", "{\"version\":3,\"tiles\":[]}", "application/json", "br"],
        ["hero.skel", "\0\u0001", "application/octet-stream", undefined],
        ["CREDITS", "Ada", "application/octet-stream", "br"]
      ] as const
      for (const [path, contents, type, encoding] of files) {
        Fs.writeFileSync(join(directory, path), contents)
        const { headers } = await request(new URL(path, url), { "accept-encoding": "br" })
        assert.deepEqual([headers["content-type"], headers["content-encoding"]], [type, encoding], path)
        assert.strictEqual(await text(path, url), contents)
      }
    })
  )

  it.scopedLive(
    "keeps back source maps, recordings and keys, whatever they are called",
    serving(async (url, directory) => {
      const files = {
        "a.js.map": "",
        "A.CSS.MAP": "",
        "bundle.map": "{\"version\":3,\"sources\":[]}",
        "bug.hostless-recording": "",
        "bug.json": "{\n  \"hostlessRecording\": 1 }",
        "match.json": Buffer.from("\ufeff{\"hostlessRoom\":1}", "utf16le"),
        "rooms.backup": "{\"hostlessBackup\":1}",
        "rooms.backup.v1": "{\"hostlessBackup\":7,\"storage\":\"a\"}",
        "monday.gz": gzipSync(`{"hostlessBackup":2}\n${randomBytes(20_000).toString("hex")}`),
        "match.jsonl": "{\"hostless\":\"views\",\"format\":1}",
        "match.bin": BotMatch.record(Gather, { seconds: 1 }),
        "main.js": BuiltServer.format({ rules: "", server: "" }),
        "server.pem": "",
        "production.env": "KEY=secret"
      }
      for (const [path, contents] of Object.entries(files)) {
        Fs.writeFileSync(join(directory, path), contents)
        assert.strictEqual(await text(path, url), 404, path)
      }
      Fs.symlinkSync("a.js.map", join(directory, "linked.txt"))
      assert.strictEqual(await text("linked.txt", url), 404)
    })
  )

  it.scopedLive(
    "sends the range that is asked for",
    serving(async (url, directory) => {
      const bytes = randomBytes(100_000)
      for (const path of ["music.ogg", "code.wasm"]) {
        Fs.writeFileSync(join(directory, path), bytes)
        const ask = (range: string, more = {}) => request(new URL(path, url), { range, ...more })
        const parts = [
          ["0-1", 0, 1],
          ["30000-", 30_000, 99_999],
          ["-5", 99_995, 99_999],
          ["-200000", 0, 99_999],
          ["7-200000", 7, 99_999]
        ] as const
        for (const [range, start, end] of parts) {
          const { body, headers, status } = await ask(`bytes=${range}`, { "accept-encoding": "br" })
          assert.deepEqual([status, headers["content-range"]], [206, `bytes ${start}-${end}/100000`])
          assert.isTrue(body.equals(bytes.subarray(start, end + 1)), range)
        }
        const beyond = await ask("bytes=100000-")
        assert.deepEqual([beyond.status, beyond.headers["content-range"]], [416, "bytes */100000"])
        for (const range of ["bytes=a-b", "lines=1-2", "bytes=0-1,5-6"]) {
          const { body, headers, status } = await ask(range)
          assert.deepEqual([status, body.length, headers["accept-ranges"]], [200, bytes.length, "bytes"], range)
        }
        const { etag } = (await ask("bytes=0-1")).headers
        assert.strictEqual((await ask("bytes=0-1", { "if-range": etag })).status, 206)
        Fs.writeFileSync(join(directory, path), "changed")
        assert.strictEqual(String((await ask("bytes=0-1", { "if-range": etag })).body), "changed")
      }
    })
  )

  it.scopedLive("gives equal files on two servers the same ETag", () =>
    Effect.gen(function*() {
      const ports = [yield* serve(site()), yield* serve(site())]
      for (const path of ["index.html", "deep/a.js"]) {
        const [first, second] = yield* Effect.forEach(
          ports,
          (port) => Effect.promise(() => request(new URL(`http://${address}:${port}/${path}`)))
        )
        assert.isString(first!.headers.etag)
        assert.strictEqual(first!.headers.etag, second!.headers.etag)
      }
    }))

  if (name.includes("page")) return
  it.scopedLive(
    "lets browsers keep only the files that the build has hashed",
    serving(async (url, directory) => {
      assert.strictEqual((await request(new URL(hashed[0]!, url))).headers["cache-control"], "no-cache")
      HashedNames.write(directory, [hashed[0]!])
      for (const path of own) {
        const { headers } = await fetch(new URL(path, url), { method: "HEAD" })
        assert.strictEqual(headers.get("cache-control")!.includes("immutable"), hashed.includes(path), path)
      }
    })
  )
})

it.scopedLive("a node marks an app's page of any size without changing its text", () =>
  Effect.gen(function*() {
    const [app, body] = [site(), "€".repeat(50_000)]
    Fs.writeFileSync(join(app, "index.html"), `<!-- € <head> --><head></head>${body}`)
    const { port } = yield* house({}, { app })
    for (const depth of [0, 1, 9, 0]) {
      const html = yield* Effect.promise(async () =>
        (await fetch(`http://${address}:${port}/${"a/".repeat(depth)}`)).text()
      )
      const tag = `<meta name="hostless-node" content="${"../".repeat(depth) || "./"}">`
      assert.strictEqual(html, `<!-- € <head> --><head>${tag}</head>${body}`)
    }
  }))

it.scopedLive("an app's textures, scenes and well-known files are served", () =>
  Effect.gen(function*() {
    const app = site()
    const bytes = Buffer.from("86168796f6d69636000102", "hex")
    const paths = ["deep/sky.env", "scene/level.glb", "scene.js", ".well-known/assetlinks.json"]
    Fs.mkdirSync(join(app, "scene"))
    for (const path of paths) Fs.writeFileSync(join(app, path), bytes)
    const { port } = yield* house({}, { app })
    for (const path of paths) {
      const { body } = yield* Effect.promise(() => request(new URL(path, `http://${address}:${port}`)))
      assert.deepEqual(body, bytes, path)
    }
  }))

const token = "0123456789abcdef".repeat(4)
const secrets = {
  "backend-token": token,
  "token.txt": `${token}\r\n`,
  "prod.env.bak": "KEY=secret",
  "prod.env~": "KEY=secret",
  "tls.key.old.gz": "secret"
}

it.scopedLive("tokens and copies of secrets are withheld, but not a game's list of tokens", () =>
  Effect.gen(function*() {
    const app = site()
    const open = { "tokens.txt": "boot\nhat\nthimble\nwheelbarrow\n", "version.txt": token }
    const files = { ...secrets, ...open, "admin.txt": token }
    for (const [path, text] of Object.entries(files)) Fs.writeFileSync(join(app, path), text)
    const option = SecretOption.fileOnly({
      name: "pass",
      variable: "PASS",
      noun: "token",
      description: "",
      parse: Either.right
    })
    yield* Options.processCommandLine(option, ["--pass-file", join(app, "admin.txt")], CliConfig.defaultConfig).pipe(
      Effect.provide(NodeContext.layer)
    )
    const { port } = yield* house({}, { app })
    for (const [path, text] of Object.entries(files)) {
      const { body } = yield* Effect.promise(() => request(new URL(path, `http://${address}:${port}`)))
      assert.strictEqual(String(body) === text, path in open, path)
    }
  }))

it.scopedLive("a node logs each withheld file once, and no missing one", () =>
  Effect.gen(function*() {
    const app = site()
    for (const path of ["production.env", ".draft.html"]) Fs.writeFileSync(join(app, path), "KEY=secret")
    const logged: Array<unknown> = []
    const logger = Logger.make(({ annotations, message }) => {
      if (String(message) === "file withheld") logged.push(HashMap.unsafeGet(annotations, "file"))
    })
    const { port } = yield* Effect.provide(house({}, { app }), Logger.replace(Logger.defaultLogger, logger))
    const withheld = ["/production.env", "/.draft.html", "/deep/.git/a.txt", "/out.txt"]
    for (const path of [...withheld, "/missing.env", "/deep", "/deep/a.js", ...withheld]) {
      yield* Effect.promise(() => request(new URL(path, `http://${address}:${port}`)))
    }
    assert.deepEqual(logged, withheld)
  }))

it("a copy holds the public files, and no link", () => {
  const to = Fs.mkdtempSync(join(tmpdir(), "hostless-copy-"))
  const app = site()
  for (const [path, text] of Object.entries(secrets)) Fs.writeFileSync(join(app, path), text)
  assert.deepStrictEqual(PublicFiles.copy(app, to), {
    secrets: Object.keys(secrets).sort(),
    hidden: [".env.txt", ".well-known/.a.txt", "alias/.git", "alias/.well-known", "deep/.git", "deep/.well-known"],
    links: ["away", "dangling.txt", "hostless.json", "loop", "out.html", "out.txt", "shown.txt"]
  })
  const files = Fs.readdirSync(to, { recursive: true, encoding: "utf8" })
    .filter((path) => Fs.lstatSync(join(to, path)).isFile())
  assert.sameMembers(files, [...own, "same.js", "alias/a.js"])
})

it.scopedLive("a scene's assets are revalidated, even if their names look hashed", () =>
  Effect.gen(function*() {
    const directory = site()
    for (const path of ["deep.js", "deep/hero-portrait.PNG"]) Fs.writeFileSync(join(directory, path), "")
    const { owner, port } = yield* house({}, { scene: join(directory, "deep.js") })
    const { headers, status } = yield* getFrom(port, "/scene/deep/hero-portrait.PNG", owner)
    assert.deepEqual([status, headers["cache-control"]], [200, "no-cache"])
  }))
