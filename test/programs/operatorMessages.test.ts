import { Effect, Logger, Option } from "effect"
import { assert, it } from "vitest"
import { Pong } from "../../src/entries/games.ts"
import { logfmt } from "../../src/programs/cli/Logging.ts"
import { failoverLine } from "../../src/programs/node/Commentary.ts"
import { check } from "../../src/programs/node/NodeProgram.ts"

it("a log line has one message, and its details as fields", () => {
  const lines: Array<string> = []
  const logger = Logger.replace(Logger.defaultLogger, Logger.map(logfmt, (line) => lines.push(line)))
  Effect.runSync(Effect.provide(Effect.logWarning("link refused", { reason: "game" }), logger))
  assert.match(lines[0]!, / message="link refused" reason=game$/)
})

it("a failover claims only what the node knows", () => {
  const [a, b] = ["A", "B"].map((name) => ({ peerId: name, name, self: false }))
  const told = (cause: string, from: unknown, self?: string) =>
    failoverLine({ cause, from, to: a, failoverMs: null, nothingLost: true } as never, self as never)
  assert.include(told("silence", a), "A is still the host after it lost contact with the other nodes.")
  assert.include(told("silence", b, "B"), "A is now the host after B lost contact with the other nodes.")
  assert.include(told("silence", b), "A is now the host after B stopped responding.")
  assert.equal(told("heal", b), "A is now the host after the network reconnected. Nothing was lost on this node.")
})

it("--journal-sync needs either --data-dir or --storage", () => {
  const none = Option.none()
  const unset = { app: none, dataDir: none, journalKeep: none, roomsMax: none, scene: none, undoVersion: none }
  const start = (storage: Option.Option<string>) =>
    Effect.runSync(check({ ...unset, journalSync: Option.some("actions"), storage } as never, Pong))
  assert.throws(() => start(none), /Add --data-dir/)
  assert.doesNotThrow(() => start(Option.some("postgres://db/game")))
})

it("more than 1,024 rooms need --storage", () => {
  const none = Option.none()
  const unset = { app: none, dataDir: none, journalKeep: none, journalSync: none, scene: none, undoVersion: none }
  const start = (rooms: number, storage: Option.Option<string>) =>
    Effect.runSync(check({ ...unset, roomsMax: Option.some(rooms), storage } as never, Pong))
  assert.throws(() => start(1_025, none), /--max-rooms above 1024 needs "hostless serve --storage"/)
  assert.doesNotThrow(() => start(1_024, none))
  assert.doesNotThrow(() => start(10_000, Option.some("raft")))
})
