/** Runners of the previous release are upgraded one at a time, while players play. */
import { Effect, Exit, Scope } from "effect"
import { assert, onTestFinished, test } from "vitest"
import * as Crowd from "../../../src/programs/measure/bench/cluster/Crowd.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { previousCommand, whyNoPrevious } from "../../compat/previous.ts"
import { relaxed } from "./machine.ts"
import { eventually, Lan, type Launcher, Run, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const start = async (address: string, args: ReadonlyArray<string>, launcher?: Launcher) => {
  const process = new Run([...args, "--ip", address, "--http-port", "0"], relaxed(), launcher)
  const page = await process.firstLine()
  const ready = () =>
    eventually(`${address} to be ready`, async () => {
      const { sharding } = await (await fetch(new URL("api/status", page))).json() as Status
      return sharding!.isReady && sharding!.runners.length === 3 && !sharding!.voters?.isChanging ? sharding! : null
    }, { timeoutMs: 60_000 })
  return { page, process, ready }
}

test.skipIf(whyNoPrevious() !== null || !hasPostgres).each(["Raft", "PostgreSQL"])(
  "with %s, no player notices (skipped without the previous release and PostgreSQL)",
  async (kind) => {
    const [lan, previous] = [new Lan(), await previousCommand()]
    const addresses = [1, 2, 3].map(() => lan.nextAddress())
    const storage = kind === "Raft" ? `raft:${addresses}` : (await postgres()).url
    const args = addresses.map(() => ["runner", "--storage", storage, "--data-dir", temporaryDirectory()])
    const runners = await Promise.all(addresses.map((address, at) => start(address, args[at]!, previous)))
    const gateway = await start(lan.nextAddress(), ["gateway", "--peer", addresses[0]!], previous)
    for (const one of runners) await one.ready()
    const votersOf = async () => (await gateway.ready()).voters?.members.map(({ id }) => id)
    const before = await votersOf()
    const scope = Effect.runSync(Scope.make())
    onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
    const { account } = await Effect.runPromise(Scope.extend(Crowd.make([gateway.page], 3, 1), scope))

    for (const [at, signal] of (["SIGTERM", "SIGKILL", "SIGTERM"] as const).entries()) {
      runners[at]!.process.signal(signal)
      await runners[at]!.process.end(60_000)
      runners[at] = await start(addresses[at]!, args[at]!)
      for (const one of [runners[at], ...runners]) await one.ready()
      const { acknowledged } = account
      await eventually("more play", async () => account.acknowledged > acknowledged + 10 || null)
    }
    assert.deepStrictEqual(await votersOf(), before)
    assert.deepInclude(account, { undone: 0, disputed: 0, disconnected: 0 })
  },
  300_000
)
