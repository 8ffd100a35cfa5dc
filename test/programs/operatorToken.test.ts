/** Where commands find the operator token. */
import { CliConfig, Options } from "@effect/cli"
import { NodeContext } from "@effect/platform-node"
import { ConfigProvider, Effect } from "effect"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, assert, it } from "vitest"
import * as OperatorToken from "../../src/programs/node/OperatorToken.ts"
import { lenientProvider } from "../../src/services/node/LayerConfig.ts"

const directory = mkdtempSync(join(tmpdir(), "token-"))
afterAll(() => rmSync(directory, { recursive: true }))

const fileOf = (name: string, text: string): string => {
  writeFileSync(join(directory, name), text)
  return join(directory, name)
}

const [first, second] = ["1".repeat(16), "2".repeat(16)]

/** The token, or the error as JSON. */
const parse = (args: ReadonlyArray<string>, env: Record<string, string> = {}): Promise<string | undefined> =>
  Options.processCommandLine(OperatorToken.ofNode, args, CliConfig.defaultConfig).pipe(
    Effect.match({ onSuccess: ([, , token]) => token, onFailure: (error) => JSON.stringify(error) }),
    Effect.withConfigProvider(lenientProvider(ConfigProvider.fromMap(new Map(Object.entries(env))))),
    Effect.provide(NodeContext.layer),
    Effect.runPromise
  )

it("reads the token from an option, a variable or a file, and options win", async () => {
  const file = fileOf("windows", `\uFEFF${second}\r\n`)
  assert.isUndefined(await parse([], { GAME_OPERATOR_TOKEN: "" }))
  assert.strictEqual(await parse([], { GAME_OPERATOR_TOKEN: first }), first)
  assert.strictEqual(await parse([], { GAME_OPERATOR_TOKEN_FILE: file }), second)
  assert.strictEqual(await parse(["--operator-token", first], { GAME_OPERATOR_TOKEN_FILE: file }), first)
  assert.strictEqual(await parse(["--operator-token-file", file], { GAME_OPERATOR_TOKEN: first }), second)
})

it("refuses an unusable token without echoing it, rather than running unprotected", async () => {
  const short = (await parse([], { GAME_OPERATOR_TOKEN: "hunter2" }))!
  assert.include(short, "GAME_OPERATOR_TOKEN must have 16 to 512")
  assert.notInclude(short, "hunter2")
  assert.include((await parse(["--operator-token-file", fileOf("empty", "\n")]))!, "empty must have 16")
  assert.include((await parse([], { GAME_OPERATOR_TOKEN_FILE: join(directory, "absent") }))!, "Cannot read")
  assert.include((await parse(["--operator-token", first, "--operator-token-file", "x"]))!, "Remove one of them")
})
