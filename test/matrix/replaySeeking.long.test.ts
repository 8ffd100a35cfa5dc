/** A seek loads one chunk, however long the replay is. This also prints its CPU time, in the server and the client together. */
import assert from "node:assert/strict"
import { it } from "vitest"
import type { GameRoom, ReplayRoom } from "../../src/browser/client/index.ts"
import "../../src/browser/client/replay/PlayedRoom.ts"
import { until } from "./cells.ts"
import { memoryDatabase, rolling } from "./replayGames.ts"
import { story } from "./ways.ts"

const seeks = 200
const cpuMs = () => (process.threadCpuUsage().user + process.threadCpuUsage().system) / 1_000

it("a seek in an hour of play reads no more than one in a minute", () => {
  const { counts, services } = memoryDatabase()
  return story("runners", rolling({}, { tickRate: 20 }), null, async (running, world) => {
    const record = async (room: string, ms: number) => {
      const live = await running.visit("Ada", { room }) as GameRoom
      await world.sleep(ms)
      await live.moves["finish"]!()
      await until(world, () => live.result?.replay !== undefined)
      const past = await running.visit("Ada", { replay: live.result!.replay! }) as ReplayRoom
      live.close()
      past.pause()
      assert.ok(past.playback.durationMs >= ms && !past.playback.isCut)
      return past
    }
    const measure = async (past: ReplayRoom) => {
      await past.seek(0)
      const start = past.view.x
      const before = { ...counts, cpuMs: cpuMs() }
      for (let at = 1; at <= seeks; at++) {
        const ms = (at * 0.618) % 1 * past.playback.durationMs
        await past.seek(ms)
        assert.ok(Math.abs(past.view.x - start - ms / 50) <= 1)
      }
      return { rows: counts.rows - before.rows, ms: (cpuMs() - before.cpuMs) / seeks }
    }
    const [minute, hour] = [await record("minute", 60_000), await record("hour", 3_600_000)]
    for (let round = 0; round < 3; round++) {
      const [short, long] = [await measure(minute), await measure(hour)]
      console.log(`A seek takes ${short.ms.toFixed(2)} ms in a minute, and ${long.ms.toFixed(2)} ms in an hour.`)
      assert.ok(short.rows > seeks && long.rows < 1.5 * short.rows, `${short.rows} and ${long.rows} rows`)
    }
  }, { nodes: ["server"], release: { services }, limitMs: 5_000_000 })
})
