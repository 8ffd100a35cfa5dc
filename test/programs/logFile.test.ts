/** `--log-file` holds nothing that erasing an account would have to remove. */
import { Effect, Logger, Option } from "effect"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, it, onTestFinished } from "vitest"
import * as LogFile from "../../src/programs/cli/LogFile.ts"
import * as Redaction from "../../src/programs/cli/Redaction.ts"

it("leaves out the contents of effects and results", async () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-log-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const file = join(directory, "log")
  const notes = { key: "abc-1", effect: "1 Sample Street", result: "Ada Example" }
  await Effect.annotateLogs(Effect.logInfo("effect failed for good"), notes).pipe(
    Effect.provide(Effect.runSync(LogFile.layerOf(Option.some(file)))),
    Effect.provide(Logger.remove(Logger.defaultLogger)),
    Effect.runPromise
  )
  assert.deepEqual(JSON.parse(readFileSync(file, "utf8")).annotations, { key: "abc-1" })
})

it("hides the command's secrets, as standard error does", async () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-log-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const file = join(directory, "log")
  const url = "postgres://ada:hunter22@db/game"
  const hide = Redaction.hiding(["--storage", url], { GAME_BACKEND_TOKEN: "the-backend-token" })
  const log = Effect.annotateLogs(Effect.logInfo("a hook failed"), { detail: `${url} the-backend-token` })
  await Effect.flatMap(LogFile.layerOf(Option.some(file)), (layer) => Effect.provide(log, layer)).pipe(
    Redaction.onStandardError(hide),
    Effect.provide(Logger.remove(Logger.defaultLogger)),
    Effect.runPromise
  )
  assert.deepEqual(JSON.parse(readFileSync(file, "utf8")).annotations, { detail: "postgres://ada:***@db/game ***" })
})
