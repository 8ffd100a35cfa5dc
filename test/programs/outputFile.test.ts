import { assert, it } from "@effect/vitest"
import { Effect, Either } from "effect"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { devNull, tmpdir } from "node:os"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import * as OutputFile from "../../src/programs/cli/OutputFile.ts"

const directoryWith = (files: Readonly<Record<string, string>>): string => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text)
  return directory
}

it("a command may write to a new or empty file, a device, or its own earlier output, but to no other file", () => {
  const directory = directoryWith({ empty: "", earlier: "<svg/>", thesis: "Chapter 1" })
  const check = (path: string) =>
    Effect.runSync(Effect.either(
      OutputFile.check(path, { kind: "a chart", option: "--chart", startsLike: (start) => start.includes("<svg") })
    ))
  for (const path of [devNull, ...["new", "empty", "earlier"].map((name) => join(directory, name))]) {
    assert.isTrue(Either.isRight(check(path)), path)
  }
  assert.match(Either.getOrThrow(Either.flip(check(join(directory, "thesis")))), /thesis already exists.*--chart/)
})

it("a backup gets the first unused number", () => {
  const directory = directoryWith({ "a.replay": "x", "a.1.replay": "x" })
  assert.strictEqual(OutputFile.backupOf(join(directory, "a.replay")), join(directory, "a.2.replay"))
})
