/** A node that diverges from its host finds out where. */
import { Effect, Logger, LogLevel } from "effect"
import { assert, it } from "vitest"
import { ofDesync } from "../../../../src/core/diagnosis/replay/Diff.ts"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { DesyncReports } from "../../../../src/services/storage/DesyncReports.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, differentStates, makeCluster, statusOf } from "./cluster.ts"
import { slippingTally, tallyOf } from "./tally.ts"

it("writes both states of the diverging tick to a file, logs it, and adopts the host's state", () =>
  VirtualTime.runSync(Effect.gen(function*() {
    const tally = tallyOf()
    const files: Array<Uint8Array> = []
    const cluster = yield* makeCluster()
    yield* cluster.start(2, { bots: 1 })
    const odd = yield* cluster.start(1, { rules: slippingTally(137) }).pipe(
      Effect.provideService(DesyncReports, {
        retain: () => Effect.void,
        keep: (file) => Effect.sync(() => `file-${files.push(file)}`)
      }),
      Logger.withMinimumLogLevel(LogLevel.None)
    )
    yield* advance(13_000)
    assert.match(
      (yield* statusOf(odd)).trouble!.detail,
      /at tick 137, in \/game\/mark. See: hostless replay diff file-1$/
    )
    const { events, fields, tick } = ofDesync((Replay.decode(tally, files[0]!) as Replay.Replay).desync!)
    assert.deepEqual([tick, events[0]._tag, fields.map(({ path }) => path)], [137, "tick", ["/game/mark"]])
    assert.deepEqual((yield* differentStates(cluster.live())).map(([, many]) => many), [1])
  })))
