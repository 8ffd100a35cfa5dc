import { assert, it } from "vitest"
import {
  type ConnectionOwner,
  negotiateMs,
  RtcConnection
} from "../../../../src/layers/network/webrtc/RtcConnection.ts"
import { World } from "../../tab/evenings/World.ts"

/** The seconds at which a connection that never opens sends its offer. */
const offersOf = (isLiveAt: (ms: number) => boolean, isAnswered: boolean) => {
  const [world, seconds, ignore] = [new World(1), [] as Array<number>, () => {}]
  return world.run(async () => {
    const owner: ConnectionOwner = {
      driver: (_role, emit) => {
        world.after(0, () => emit({ _tag: "description", sdp: "offer" }))
        return ignore
      },
      slackMs: 0,
      after: (ms, run) => world.after(ms, run),
      isLive: () => isLiveAt(world.nowMs),
      signal: () => seconds.push(Math.round(world.nowMs / 1_000)),
      opened: ignore,
      received: ignore,
      iceError: ignore,
      ended: ignore
    }
    const connection = new RtcConnection(owner, "offer", 1)
    await world.sleep(100)
    if (isAnswered) connection.onSignal({ sdp: "answer", candidates: [] })
    await world.sleep(negotiateMs)
    return seconds
  })
}

it("repeats an offer only while a signal may have been lost or ignored", async () => {
  assert.deepEqual(await offersOf(() => false, true), [0, 1, 3, 7])
  assert.deepEqual(await offersOf(() => true, false), [0, 1, 2, 3, 5, 9])
  assert.deepEqual(await offersOf(() => true, true), [0])
  assert.deepEqual(await offersOf((ms) => ms > 500, true), [0, 1])
  assert.deepEqual(await offersOf((ms) => ms < 2_000, true), [0, 3, 7])
})
