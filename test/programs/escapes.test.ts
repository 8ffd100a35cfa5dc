import { Console, Effect } from "effect"
import { assert, it, vi } from "vitest"
import * as Logging from "../../src/programs/cli/Logging.ts"

it("a player's text cannot reverse a line of a command's results or log", async () => {
  const lines: Array<unknown> = []
  const spies = (["log", "error"] as const).map((name) =>
    vi.spyOn(console, name).mockImplementation((line) => lines.push(line))
  )
  const text = "a\u202eb\u2067c\u200fd\u009b"
  const print = Effect.all([
    Console.log(JSON.stringify(text)),
    Effect.annotateLogs(Effect.logError("failed"), { text })
  ])
  await Effect.runPromise(Effect.provide(print, Logging.layerOf(null)!))
  for (const spy of spies) spy.mockRestore()
  assert.equal(JSON.parse(lines[0] as string), text)
  assert.lengthOf(lines, 2)
  for (const line of lines) assert.match(line as string, /^[ -~]*a\\u202eb\\u2067c\\u200fd\\u009b"?$/)
})
