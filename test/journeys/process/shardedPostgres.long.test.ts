/** Runners and gateways on a real PostgreSQL that is paused and restarted. */
import { NodeContext } from "@effect/platform-node"
import { Effect } from "effect"
import { assert, describe, test } from "vitest"
import * as Crowd from "../../../bench/cluster/Crowd.ts"
import * as Machines from "../../../bench/cluster/Machines.ts"
import * as Rounds from "../../../bench/cluster/Rounds.ts"
import { until } from "../../layers/server/fleet.ts"
import { stopwatch } from "./machine.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const playing = Effect.gen(function*() {
  const database = yield* Effect.promise(() => postgres())
  const machines = yield* Machines.make({ runners: 3, gateways: 2, storage: database.url })
  const crowd = yield* Crowd.make(machines.gateways.map(({ page }) => page), 12, 2)
  const [{ epoch }] = yield* Effect.delay(machines.settle, "2 seconds")
  yield* crowd.forget
  return { ...crowd, crowd, database, machines, epoch }
})

const whilePlaying = (
  name: string,
  body: (given: Effect.Effect.Success<typeof playing>) => Effect.Effect<unknown, unknown>
) =>
  test(
    name,
    () => Effect.flatMap(playing, body).pipe(Effect.scoped, Effect.provide(NodeContext.layer), Effect.runPromise)
  )

const nothingLost = { undone: 0, disputed: 0, disconnected: 0, ticksLost: [] }

describe.skipIf(!hasPostgres)("a storage in PostgreSQL (skipped where none is installed)", () => {
  whilePlaying(
    "can pause for 30 s while play continues and no room moves",
    Effect.fnUntraced(function*({ account, database, epoch, machines, witnesses }) {
      const watch = stopwatch()
      database.signal("SIGSTOP")
      yield* Effect.sleep("30 seconds")
      database.signal("SIGCONT")
      const [after] = yield* until(
        Effect.delay(machines.settle, "3 seconds"),
        (all) => all.every(({ waitsFor }) => waitsFor === null)
      )
      const longestMs = Math.max(...witnesses.map((one) => one.longestMs))
      watch.within("the longest pause", longestMs, 1_000)
      assert.deepEqual([after.epoch, witnesses.flatMap(({ failoversMs }) => failoversMs)], [epoch, []])
      assert.deepInclude(account, nothingLost)
    })
  )

  whilePlaying(
    "can crash while a runner dies, without forking any room's log",
    Effect.fnUntraced(function*({ account, database, machines, witnesses }) {
      yield* Effect.promise(database.crash)
      machines.runners[0].child.kill("SIGKILL")
      yield* Effect.sleep("3 seconds")
      assert.isEmpty(witnesses.flatMap(({ failoversMs }) => failoversMs))
      yield* Effect.promise(database.start)
      const backMs = performance.now()
      yield* until(Effect.succeed(witnesses), (all) => all.every(({ atMs }) => atMs > backMs))
      yield* machines.restart(machines.runners[0])
      assert.sameMembers(
        (yield* machines.settle).flatMap(({ rooms }) => rooms.map(({ room }): string => room)),
        witnesses.map(({ room }) => room)
      )
      // Both gateways apply every log, so a fork would show as a loss or a hash mismatch.
      assert.equal(yield* Rounds.metric([...machines.gateways, ...machines.runners], "hostless_desyncs_total"), 0)
      assert.deepInclude(account, nothingLost)
    })
  )

  whilePlaying(
    "restores rooms whose owner and standby die together",
    Effect.fnUntraced(function*({ account, crowd, machines }) {
      const watch = stopwatch()
      yield* Rounds.round(machines, crowd, "both", 0)
      watch.within("play that was lost", Math.max(0, ...account.ticksLost) * 1_000 / 60, 250)
      assert.equal(account.disconnected, 0)
    })
  )
})
