/** The meeting server hands out credentials for coturn, and names it to the site that it serves. */
import { assert, it } from "@effect/vitest"
import { Effect, Redacted, TestClock } from "effect"
import { createHmac } from "node:crypto"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parse } from "../../../../src/browser/webrtc/TurnCredentials.ts"
import * as MeetServer from "../../../../src/layers/http/meet/MeetServer.ts"

const address = "127.0.0.1"
const secret = "0123456789abcdef"
const turn = { urls: ["turn:game.example", "turn:game.example?transport=tcp"], secret: Redacted.make(secret) }

const get = (port: number, path: string) =>
  Effect.promise(async () => {
    const response = await fetch(`http://${address}:${port}/${path}`)
    return { status: response.status, headers: response.headers, text: await response.text() }
  })

it.scoped("hands pages of any origin a login that lasts twelve hours", () =>
  Effect.gen(function*() {
    const nowMs = 1_800_000_000_000
    yield* TestClock.setTime(nowMs)
    const port = yield* MeetServer.serve({ address, port: 0, turn })
    const { headers, text } = yield* get(port, "turn")
    const { iceServers: [server], problems, ttlMs } = parse(JSON.parse(text), nowMs)
    assert.deepStrictEqual([server!.urls, problems, ttlMs], [turn.urls, [], 12 * 3_600_000])
    assert.match(server!.username!, /^1800043200:./)
    assert.strictEqual(server!.credential, createHmac("sha1", secret).update(server!.username!).digest("base64"))
    assert.deepStrictEqual(
      [headers.get("access-control-allow-origin"), headers.get("cache-control")],
      ["*", "no-store"]
    )
    assert.notInclude(text, secret)
    assert.notStrictEqual((yield* get(port, "turn")).text, text, "coturn's quotas apply per user name")
  }))

it.scoped("says that it has no TURN server", () =>
  Effect.gen(function*() {
    const { status, text } = yield* get(yield* MeetServer.serve({ address, port: 0 }), "turn")
    assert.deepStrictEqual([status, text.includes("--turn")], [404, true])
  }))

it.scoped("adds its servers to the site's settings", () =>
  Effect.gen(function*() {
    const directory = mkdtempSync(join(tmpdir(), "hostless-site-"))
    const own = { game: "pong", iceServers: { urls: "stun:own.example" }, turnCredentials: "https://own.example/" }
    writeFileSync(join(directory, "hostless.json"), JSON.stringify(own))
    const settings = Effect.fnUntraced(function*(options: Partial<MeetServer.Options>) {
      const port = yield* MeetServer.serve({ address, port: 0, directory, ...options })
      return JSON.parse((yield* get(port, "hostless.json")).text)
    })
    assert.deepStrictEqual(yield* settings({}), { ...own, relays: ["./meet"] })
    assert.deepStrictEqual(yield* settings({ turn, stun: ["stun:game.example"] }), {
      game: "pong",
      relays: ["./meet"],
      iceServers: [{ urls: "stun:game.example" }, own.iceServers],
      turnCredentials: "./turn"
    })
  }))
