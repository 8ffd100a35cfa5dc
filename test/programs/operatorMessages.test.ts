import { Effect, Logger } from "effect"
import { assert, it } from "vitest"
import { failover } from "../../src/programs/ClusterEvents.ts"
import { logfmt } from "../../src/programs/Logging.ts"

it("a log line has one message, and its details as fields", () => {
  const lines: Array<string> = []
  const logger = Logger.replace(Logger.defaultLogger, Logger.map(logfmt, (line) => lines.push(line)))
  Effect.runSync(Effect.provide(Effect.logWarning("link refused", { reason: "game" }), logger))
  assert.match(lines[0]!, / message="link refused" reason=game$/)
})

it("a failover claims only what the node knows", () => {
  const [a, b] = ["A", "B"].map((name) => ({ peerId: name, name, self: false }))
  const told = (cause: string, from: unknown) =>
    failover({ cause, from, to: a, interregnumMs: null, nothingLost: true } as never)
  assert.equal(told("silence", a), "A is still the host after it stopped responding. Nothing was lost.")
  assert.equal(told("heal", b), "A is now the host after the network reconnected. Nothing was lost on this node.")
})
