/** A snapshot from the leader may hide a deletion, whose bytes the follower's disk still holds. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { defaults } from "../../../../src/layers/consensus/raft/RaftLogOptions.ts"
import type { StoredWrite } from "../../../../src/services/consensus/RaftStorage.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import * as Cluster from "./cluster.ts"
import { Texts } from "./machines.ts"

it("a follower scrubs its disk when it catches up from a snapshot", () =>
  VirtualTime.runSync(Effect.gen(function*() {
    const core = { ...defaults.core, trailingEntries: 0, catchUpEntriesMax: 0 }
    const options = { core, snapshotEvery: 8 }
    const cluster = yield* Cluster.make({ machine: () => new Texts(), voters: [1, 2, 3], options })
    for (const n of [1, 2]) yield* cluster.start(n)
    const leader = yield* cluster.leader()
    for (let at = 0; at < 40; at++) yield* leader.log.propose(Texts.command(`${at}`))

    const disk = cluster.diskOf(3)
    const own = disk.open()
    const writes: Array<StoredWrite> = []
    disk.open = () => ({ ...own, write: (all) => Effect.tap(own.write(all), () => writes.push(...all)) })
    const { machine } = yield* cluster.start(3)
    yield* cluster.until(() => Effect.succeed(machine.all.length === 40))
    yield* Effect.sleep(100)
    assert.isTrue(writes.find(({ snapshot }) => snapshot !== null && snapshot.index > 0)?.scrubs)
  })))
