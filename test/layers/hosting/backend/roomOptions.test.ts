/** A room opens with the options of the player who asks for it, whichever of the player's requests the host gets first. */
import { assert, it } from "vitest"
import { Pong } from "../../../../src/entries/games.ts"
import { type Guests, withGuests } from "../../../matrix/guests.ts"
import { slow } from "../../../setup/slow.ts"
import type { World } from "../../tab/evenings/World.ts"

/** Opens a room through each entrance, and returns the points that each match is played to. */
const pointsIn = (guests: Guests, world: World, entrances: ReadonlyArray<number>) =>
  Promise.all(entrances.map(async (entrance) => {
    const room = await guests.join({ entrance, room: `room-${entrance}`, options: { points: 3 }, timeoutMs: 60_000 })
    await world.until(() => room.match?.options !== undefined, 5_000)
    return room.match!.options!["points"]
  }))

for (const [way, test] of [["Raft", it], ["runners", slow(it)]] as const) {
  test(`a room gets its options while its host is replaced: ${way}`, () =>
    withGuests(way, Pong, null, async (guests, world) => {
      const host = way === "Raft" ? await guests.running.host("main") : "A"
      guests.running.kill(host)
      const entrances = [0, 1, 2, 3, 4, 5].filter((entrance) =>
        guests.entrances[entrance % guests.entrances.length] !== host
      )
      assert.deepEqual(await pointsIn(guests, world, entrances), entrances.map(() => 3))
    }))
}
