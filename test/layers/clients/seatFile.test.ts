import { Effect, Exit, Scope } from "effect"
import { spawnSync } from "node:child_process"
import { mkdtempSync, readdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, assert, beforeEach, describe, it } from "vitest"
import { positionOf } from "../../../src/core/client/session/Positions.ts"
import type { Player } from "../../../src/core/client/session/State.ts"
import { advanced } from "../../../src/core/client/session/TokenChain.ts"
import * as SeatFile from "../../../src/layers/clients/SeatFile.ts"
import type { SeatToken } from "../../../src/protocol/Ids.ts"
import { stateAfter, ticks } from "../../tools/simulation/staged.ts"

const player = (n: number): Player => ({
  token: `${n}`.repeat(32) as SeatToken,
  profile: { name: `player ${n}`, color: "#abcdef" }
})

/** The pid of a process that has exited. */
const gone = (): number => spawnSync(process.execPath, ["--version"]).pid

describe("a seat file", () => {
  let directory = ""
  beforeEach(() => {
    directory = join(mkdtempSync(join(tmpdir(), "hostless-test-")), "seats")
  })
  afterEach(() => rmSync(join(directory, ".."), { recursive: true }))

  const hold = (whose: ReadonlyArray<string>, n: number) => {
    const scope = Effect.runSync(Scope.make())
    const held = Effect.runPromise(
      Scope.extend(SeatFile.hold(directory, whose, Effect.succeed(player(n))), scope)
    )
    return {
      held: held.then(({ profile, token }) => ({ profile, token })),
      tokens: held.then(({ tokens }) => tokens!),
      positions: held.then(({ positions }) => positions!),
      end: () => Effect.runPromise(Scope.close(scope, Exit.void))
    }
  }
  /** Pretends that all files belong to a killed process with this pid. */
  const killed = (pid = gone()): void => {
    for (const name of readdirSync(directory)) {
      renameSync(join(directory, name), join(directory, name.replace(/-\d+\.json$/, `-${pid}.json`)))
    }
  }

  it("returns the seat to a process restarted after a kill, and to no other", async () => {
    assert.deepStrictEqual(await hold(["lan", "main"], 1).held, player(1))
    const [name] = readdirSync(directory)
    assert.strictEqual(statSync(join(directory, name!)).mode & 0o777, 0o600)
    killed()
    assert.deepStrictEqual(await hold(["lan", "garden"], 2).held, player(2))
    assert.deepStrictEqual(await hold(["lan", "main"], 3).held, player(1))
  })

  it("holds the position that a killed process has seen", async () => {
    const position = { ...positionOf(stateAfter(...ticks(3))), untilMs: 1 }
    ;(await hold(["lan", "main"], 1).positions).write(position)
    killed()
    assert.deepStrictEqual((await hold(["lan", "main"], 2).positions).read(), position)
  })

  it("holds the next token as soon as it has been chosen", async () => {
    const tokens = await hold(["lan", "main"], 1).tokens
    assert.isNull(tokens.read())
    const chain = advanced(null, player(1).token, "a node", player(2).token)
    tokens.write(chain)
    assert.deepStrictEqual(readdirSync(directory).map((name) => statSync(join(directory, name)).mode & 0o777), [0o600])
    killed()
    assert.deepStrictEqual((await hold(["lan", "main"], 3).tokens).read(), chain)
  })

  it("is not taken from a player who is still running", async () => {
    await hold(["lan", "main"], 1).held
    killed(process.ppid)
    assert.deepStrictEqual(await hold(["lan", "main"], 2).held, player(2))
    assert.lengthOf(readdirSync(directory), 2)
  })

  it("is free when the killed process's pid has been reused", async () => {
    await hold(["lan", "main"], 1).held
    killed(process.ppid)
    const before = new Date(Date.now() - 60_000)
    for (const name of readdirSync(directory)) utimesSync(join(directory, name), before, before)
    assert.deepStrictEqual(await hold(["lan", "main"], 2).held, player(1))
  })

  it("is removed when the player leaves, and expires after a day", async () => {
    const { end, held } = hold(["lan", "main"], 1)
    await held
    await end()
    assert.isEmpty(readdirSync(directory))
    await hold(["lan", "main"], 1).held
    killed()
    const old = new Date(Date.now() - 25 * 60 * 60 * 1_000)
    for (const name of readdirSync(directory)) utimesSync(join(directory, name), old, old)
    const next = hold(["lan", "garden"], 2)
    await next.held
    assert.lengthOf(readdirSync(directory), 1)
  })

  it("costs only the seat if it is corrupt or unwritable", async () => {
    await hold(["lan", "main"], 1).held
    for (const name of readdirSync(directory)) writeFileSync(join(directory, name), "{")
    killed()
    assert.deepStrictEqual(await hold(["lan", "main"], 2).held, player(2))
    const file = join(directory, "..", "file")
    writeFileSync(file, "")
    const nowhere = Effect.scoped(SeatFile.hold(join(file, "seats"), [], Effect.succeed(player(3))))
    assert.deepInclude(await Effect.runPromise(nowhere), player(3))
  })
})
