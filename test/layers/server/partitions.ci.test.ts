/** Runners and gateways under partial partitions, in virtual time. */
import { Context, Effect, Logger, LogLevel } from "effect"
import { assert, it } from "vitest"
import type { CutChange } from "../../../src/core/cluster/Cuts.ts"
import { Routes } from "../../../src/layers/server/placement/Routes.ts"
import { between } from "../../../src/tools/simulation/sharded/Partition.ts"
import * as ShardedSimulation from "../../../src/tools/simulation/sharded/ShardedSimulation.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { bot, fleet, settle, until } from "./fleet.ts"

it("a player keeps playing while the gateway is cut off from the room's runner, and the cut is reported", () =>
  Effect.gen(function*() {
    const { gateway, lan, runner } = yield* fleet()
    const [runners, door] = [yield* Effect.replicateEffect(runner(), 2), yield* gateway()]
    const routes = Context.get(door.services, Routes)
    const changes: Array<CutChange> = []
    routes.watch((change) => changes.push(change))
    yield* settle(runners)
    yield* Effect.fork(door.run(bot("north")))
    const { players: [before] } = yield* until(door.status, ({ players }) => players[0]?.lastInput > 0)
    const statuses = yield* settle(runners)
    const at = statuses.findIndex(({ rooms }) => rooms.length > 0)
    const [owner, other] = [statuses[at], statuses[1 - at]]

    yield* lan.cut(owner.peerId, door.peerId)
    yield* Effect.sleep("2 seconds")
    assert.deepInclude(routes.cuts()[0], { peerId: owner.peerId, isRunner: true, via: [other.name] })
    const { epoch, players } = yield* until(door.status, (now) => now.players[0].lastInput > before.lastInput + 10)
    assert.deepEqual(players.map(({ seat }) => seat), [before.seat])
    assert.equal(epoch, owner.epoch)

    yield* lan.heal(owner.peerId, door.peerId)
    yield* until(Effect.sync(routes.cuts), (cuts) => cuts.length === 0)
    assert.deepEqual(changes.map(({ _tag }) => _tag), ["cut", "healed"])
  }).pipe(Logger.withMinimumLogLevel(LogLevel.Fatal), (body) => VirtualTime.runSync(body)))

it("the registry settles while two of three runners cannot reach each other", () => {
  const partition = { directions: between(0, [1]) }
  const script = { startsMs: [0, 0, 0], rooms: 3, journalSync: 500, faults: [], partition, settlesWithinMs: 5_000 }
  assert.isNull(ShardedSimulation.runScript(1, script).finding)
})
