/** The promises that every client makes, whichever way it reaches the game. */
import { assert, describe, it } from "vitest"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Running } from "../../matrix/harness/Running.ts"
import { type Join, kinds, nodes, type Player, withClient } from "./clients.ts"

interface Stage {
  readonly players: Array<Player>
  readonly join: Join
  readonly running: Running
  readonly world: World
}

describe.each(kinds)("%s", (kind) => {
  const scenario = (title: string, test: (stage: Stage) => Promise<void>) =>
    it(title, () =>
      withClient(kind, async (join, running, world) => {
        const players = [await join(0), await join(1), await join(2)]
        await world.sleep(1_000)
        await test({ players, join, running, world })
      }))
  const own = (player: Player) => player.view()[player.seat()!] ?? []

  scenario("applies actions in order, refuses a fourth player, and resumes a seat", async ({ join, players }) => {
    const player = players[1]!
    assert.deepEqual(await Promise.all([6, 7, 8, 0.5].map(player.send)), [null, "refused", null, "invalid"])
    assert.equal(await join(3).catch((reason) => reason), "full")
    player.close()
    const again = await join(1)
    await again.send(9)
    assert.deepEqual([again.seat(), own(again)], [player.seat(), [6, 8, 9]])
  })

  scenario(
    "reports each new host once, and applies the actions in flight once",
    async ({ players, running, world }) => {
      let alive = players
      for (const round of [1, 2]) {
        const host = await running.host("main")
        const sent = alive.map((player) => player.send(round))
        running.kill(host)
        const lost = players[nodes.indexOf(host)]
        assert.notInclude(await Promise.all(sent.filter((_, at) => alive[at] !== lost)), "unknown")
        alive = alive.filter((player) => player !== lost)
        await world.sleep(1_500)
        for (const player of alive) {
          assert.deepEqual([own(player), player.heard], [[1, 2].slice(0, round), { hostChanges: round, rollbacks: 0 }])
        }
      }
    }
  )

  scenario("reports a rollback that happened while the player was away", async ({ join, players, running, world }) => {
    running.cut("A")
    await world.sleep(4_000)
    // Between tabs, a side on which nobody has played would yield.
    assert.deepEqual(await Promise.all([players[0]!.send(1), players[1]!.send(2)]), [null, null])
    players[0]!.close()
    running.heal()
    await world.sleep(6_000)
    const again = await join(0)
    await world.sleep(6_000)
    assert.deepEqual([own(again), again.heard.rollbacks], [[], 1])
  })

  scenario("reports a rollback to exactly the players whose actions it undoes", async ({ players, running, world }) => {
    running.cut("A")
    await world.sleep(12_000)
    assert.deepEqual(await Promise.all(players.map((player, at) => player.send(at + 1))), [null, null, null])
    running.heal()
    await world.until(() => new Set(players.map((player) => JSON.stringify(player.view()))).size === 1, 40_000)
    await world.sleep(2_000)
    assert.deepEqual(players.map(own), [[], [2], [3]])
    assert.deepEqual(players.map(({ heard }) => heard.rollbacks), [1, 0, 0])
  })
})
