/** Third-party histories with known verdicts. */
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { check } from "./check.ts"
import * as KeyValue from "./KeyValue.ts"
import { readJepsenLog, readKeyValueLog } from "./logs.ts"
import * as Register from "./Register.ts"

/** The histories in a file. Register logs are read with both interpretations of failed operations. */
const verdictsOf = (directory: string, file: string): ReadonlyArray<string> => {
  const log = readFileSync(join(directory, file), "utf8")
  return file.startsWith("jepsen/")
    ? [
      check(Register.model, readJepsenLog(log, "absent"))._tag,
      check(Register.model, readJepsenLog(log, "unmatched"))._tag
    ]
    : [check(KeyValue.model, readKeyValueLog(log))._tag]
}

describe("third-party histories", () => {
  const directory = join(process.env["TEST_CONFORMANCE"]!, "porcupine")
  const expected: Record<string, boolean> = JSON.parse(readFileSync(join(directory, "expected.json"), "utf8"))

  it("are all present", () => {
    const files = ["jepsen", "kv"].flatMap((kind) =>
      readdirSync(join(directory, kind)).map((file) => `${kind}/${file}`)
    )
    assert.sameMembers(files, Object.keys(expected))
    assert.isAbove(files.length, 30)
  })

  for (const [file, linearizable] of Object.entries(expected)) {
    it(`${file} is ${linearizable ? "" : "not "}linearizable`, () => {
      const verdict = linearizable ? "linearizable" : "not-linearizable"
      for (const found of verdictsOf(directory, file)) assert.strictEqual(found, verdict)
    })
  }
})
