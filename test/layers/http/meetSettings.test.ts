/** What `hostless meet` and a page make of a `hostless.json` that somebody has edited. */
import { assert, it } from "@effect/vitest"
import { Effect, Logger } from "effect"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { readSite } from "../../../src/browser/client/tab/SiteSettings.ts"
import * as MeetServer from "../../../src/layers/http/meet/MeetServer.ts"

const served = Effect.fnUntraced(function*(contents: string | Buffer) {
  const directory = mkdtempSync(join(tmpdir(), "hostless-settings-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  writeFileSync(join(directory, "hostless.json"), contents)
  const logged: Array<string> = []
  const warned: Array<string> = []
  const port = yield* MeetServer.serve({ address: "127.0.0.1", port: 0, directory }).pipe(
    Effect.provide(
      Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => void logged.push(String(message))))
    )
  )
  const reading = readSite(`http://127.0.0.1:${port}/node/`, null, (text) => warned.push(text))
  const page = yield* Effect.promise(() => reading.then(({ game, relays }) => ({ game, relays }), String))
  return { logged: logged.join(), warned: warned.join(), page }
})

const text = "{ \"game\": \"café\" }\r\n"

for (const encoding of ["utf8", "utf16le"] as const) {
  it.scopedLive(`a file in ${encoding} with a byte order mark gets the meeting server`, () =>
    Effect.map(served(Buffer.from(`\ufeff${text}`, encoding)), (seen) => {
      assert.deepEqual(seen, { logged: "", warned: "", page: { game: "café", relays: ["./meet"] } })
    }))
}

it.scopedLive("both warn of an unknown key", () =>
  Effect.map(served("{ \"relay\": [] }"), ({ logged, warned }) => {
    for (const warning of [logged, warned]) assert.match(warning, /hostless\.json has unknown .*"relay"/)
  }))

const unreadable = { "UTF-8": Buffer.from(text, "latin1"), "not JSON": "{ relays: [] }", "an object": "[]" }
for (const [cause, contents] of Object.entries(unreadable)) {
  it.scopedLive(`both name the cause "${cause}"`, () =>
    Effect.map(served(contents), ({ logged, page }) => {
      for (const problem of [logged, String(page)]) assert.match(problem, new RegExp(`hostless\\.json.*${cause}`))
    }))
}
