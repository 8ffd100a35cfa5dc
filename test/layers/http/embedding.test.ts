/** Which sites may show a page in a frame. */
import { assert, it } from "@effect/vitest"
import { Effect, Layer } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { ancestorOf } from "../../../src/layers/http/Embedding.ts"
import * as MeetServer from "../../../src/layers/http/meet/MeetServer.ts"
import * as PageServerHttp from "../../../src/layers/http/page/PageServerHttp.ts"
import { shelf } from "./assets/sceneShelf.ts"
import { house } from "./page/gatewayHouse.ts"

const ancestorsAt = (port: number): Effect.Effect<string | undefined> =>
  Effect.promise(async () => {
    const response = await fetch(`http://127.0.0.1:${port}/`)
    await response.text()
    return /frame-ancestors ([^;]*)/.exec(response.headers.get("content-security-policy") ?? "")?.[1]
  })

const folder = Effect.tap(shelf, (directory) => writeFileSync(join(directory, "index.html"), "page"))

const allowEmbed = ["HTTPS://Portal.example:443/games/1", "https://*.cdn.example"]
const allowed = "'self' https://portal.example https://*.cdn.example"

it.scoped("a node lets only itself and the named sites embed its page or its app", () =>
  Effect.gen(function*() {
    for (const app of [undefined, yield* folder]) {
      assert.strictEqual(yield* ancestorsAt((yield* house({}, { app })).port), "'self'")
      assert.strictEqual(yield* ancestorsAt((yield* house({}, { app, allowEmbed })).port), allowed)
    }
  }))

it.scoped("the meeting server restricts embedding only if sites are named", () =>
  Effect.gen(function*() {
    const options = { address: "127.0.0.1", port: 0, directory: yield* folder }
    assert.isUndefined(yield* ancestorsAt(yield* MeetServer.serve(options)))
    assert.strictEqual(yield* ancestorsAt(yield* MeetServer.serve({ ...options, allowEmbed })), allowed)
  }))

it("a site is written as browsers read it", () => {
  const written = [
    " http://localhost:5173/ ",
    "https://bücher.example",
    "http://192.168.1.7:3000",
    "https://a.example."
  ]
  assert.deepStrictEqual(
    written.map(ancestorOf),
    ["http://localhost:5173", "https://xn--bcher-kva.example", "http://192.168.1.7:3000", "https://a.example."]
  )
})

it.scoped("anything but a site is refused", () =>
  Effect.gen(function*() {
    const wrong = [
      "",
      "*",
      "https:",
      "https://*",
      "https://*.com",
      "https://a.*.example",
      "portal.example",
      "'none'",
      "wss://portal.example",
      "https://me:pw@portal.example",
      "http://[::1]:3000",
      "https://a.example https://b.example",
      "https://a.example/,https://b.example",
      "https://a.example;script-src",
      "https://a.example\nb"
    ]
    assert.deepStrictEqual(wrong.filter((text) => ancestorOf(text) !== null), [])
    const layer = PageServerHttp.layer({ address: "127.0.0.1", port: 0, allowEmbed: ["portal.example"] })
    assert.include((yield* Effect.flip(Layer.build(layer))).detail, "allowEmbed takes a site")
  }))
