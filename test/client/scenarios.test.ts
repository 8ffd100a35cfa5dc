/** The promises that every client makes, whichever way it reaches the game. */
import { assert, describe, it } from "vitest"
import { World } from "../evenings/World.ts"
import { clients, type Cluster, type Player } from "./clients.ts"

describe.each(Object.entries(clients))("%s", (_name, start) => {
  const scenario = (title: string, test: (players: Array<Player>, cluster: Cluster, world: World) => Promise<void>) =>
    it(title, () => {
      const world = new World(1)
      return world.run(async () => {
        const cluster = await start(world)
        const players = [await cluster.join(0), await cluster.join(1), await cluster.join(2)]
        await world.sleep(1_000)
        await Promise.race([test(players, cluster, world), world.sleep(60_000).then(() => assert.fail("timed out"))])
      })
    })
  const own = (player: Player) => player.view()[player.seat()!] ?? []

  scenario("applies actions in order, refuses a fourth player, and resumes a seat", async (players, cluster) => {
    const player = players[1]!
    assert.deepEqual(await Promise.all([6, 7, 8, 0.5].map(player.send)), [null, "refused", null, "invalid"])
    assert.equal(await cluster.join(3).catch((reason) => reason), "full")
    player.close()
    const again = await cluster.join(1)
    await again.send(9)
    assert.deepEqual([again.seat(), own(again)], [player.seat(), [6, 8, 9]])
  })

  scenario("reports each new host once, and applies the actions in flight once", async (players, cluster, world) => {
    let alive = players
    for (const round of [1, 2]) {
      const sent = alive.map((player) => player.send(round))
      const lost = players[cluster.killHost()]
      assert.notInclude(await Promise.all(sent.filter((_, at) => alive[at] !== lost)), "unknown")
      alive = alive.filter((player) => player !== lost)
      await world.sleep(1_500)
      for (const player of alive) {
        assert.deepEqual([own(player), player.heard], [[1, 2].slice(0, round), { hostChanges: round, rollbacks: 0 }])
      }
    }
  })

  scenario("reports a rollback that happened while the player was away", async (players, cluster, world) => {
    cluster.split(true)
    await world.sleep(4_000)
    assert.isNull(await players[0]!.send(1))
    players[0]!.close()
    cluster.split(false)
    await world.sleep(6_000)
    const again = await cluster.join(0)
    await world.sleep(6_000)
    assert.deepEqual([own(again), again.heard.rollbacks], [[], 1])
  })

  scenario("reports a rollback to exactly the players whose actions it undoes", async (players, cluster, world) => {
    cluster.split(true)
    await world.sleep(12_000)
    assert.deepEqual(await Promise.all(players.map((player, at) => player.send(at + 1))), [null, null, null])
    cluster.split(false)
    await world.until(() => new Set(players.map((player) => JSON.stringify(player.view()))).size === 1, 40_000)
    await world.sleep(2_000)
    assert.deepEqual(players.map(own), [[], [2], [3]])
    assert.deepEqual(players.map(({ heard }) => heard.rollbacks), [1, 0, 0])
  })
})
