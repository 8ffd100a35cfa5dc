/** A room opens with the options of the player who asks for it, whichever of the player's requests the host gets first. */
import { assert, it } from "vitest"
import { Pong } from "../../src/games/index.ts"
import type { World } from "../evenings/World.ts"
import { slow } from "../setup/slow.ts"
import { type Cluster, story } from "./clusters.ts"

/** Opens a room through each door, and returns the points that each match is played to. */
const pointsIn = (cluster: Cluster, world: World, doors: ReadonlyArray<number>) =>
  Promise.all(doors.map(async (door) => {
    const room = await cluster.join({ door, room: `room-${door}`, options: { points: 3 }, timeoutMs: 60_000 })
    await world.until(() => room.match?.options !== undefined, 5_000)
    return room.match!.options!["points"]
  }))

for (const [shape, test] of [["servers", it], ["runners", slow(it)]] as const) {
  test(`a room gets its options while the ${shape} replace a host`, () =>
    story(shape, Pong, null, async (cluster, world) => {
      const host = shape === "servers" ? await cluster.hostOf("main") : cluster.hosts[0]!
      host.kill()
      const doors = [0, 1, 2, 3, 4, 5].filter((door) => cluster.doors[door % cluster.doors.length] !== host)
      assert.deepEqual(await pointsIn(cluster, world, doors), doors.map(() => 3))
    }))
}
