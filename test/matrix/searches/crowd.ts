/** A seeded run in which players search, cancel and vanish through two gateways. */
import { assert } from "vitest"
import type { ClientError, Room } from "../../../src/browser/client/index.ts"
import { reservedForMs } from "../../../src/core/room/QuickMatch.ts"
import { story } from "../ways.ts"
import { hooks, lobbies } from "./stories.ts"

const [players, steps] = [12, 36]
/** A seat is held for as long as a reservation. The time that a gateway needs to notice an absence is not added. */
const settledAfterMs = reservedForMs + 5_000

export const crowd = (seed: number): Promise<void> =>
  story("runners", lobbies, hooks, async (running, world) => {
    const chance = world.chance.stream("searches")
    const below = (limit: number): number => chance.uint32() % limit
    const searches = new Map<number, { size: number; page: AbortController; room?: Room }>()
    const errors: Array<string> = []
    const report = ({ message, reason }: ClientError) => reason === "cancelled" || errors.push(message)
    const sizes = [2 + below(3), 2 + below(3)]

    const search = (player: number): void => {
      const [size, page, through] = [sizes[below(2)]!, new AbortController(), `gateway ${1 + below(2)}`]
      const entry = searches.set(player, { page, size }).get(player)!
      running.visit(`P${player}`, {
        room: undefined,
        quickMatch: true,
        options: { size },
        signal: page.signal,
        through
      })
        .then((room) => (entry.room = room).onError(report), report)
    }
    const quit = (player: number): void => {
      const { page, room } = searches.get(player)!
      searches.delete(player)
      if (below(2) === 0) room?.leave()
      page.abort()
    }
    for (let step = 0; step < steps; step++) {
      const player = step < players / 2 ? step : below(players)
      if (searches.has(player)) quit(player)
      else search(player)
      await world.sleep(below(40))
      // Some leave with only a reservation.
      if (searches.has(player) && below(8) === 0) quit(player)
      await world.sleep(below(3) === 0 ? below(600) : 0)
    }
    await world.sleep(settledAfterMs)

    assert.deepEqual(errors, [])
    const all = [...searches.values()]
    for (const { room, size } of all) {
      assert.isNumber(room?.seat, "unseated")
      assert.deepEqual(room!.match!.options, { size })
      assert.lengthOf(room!.players, all.filter((one) => one.room?.id === room!.id).length, "a seat without a player")
    }
    for (const size of sizes) {
      const waiting = all.filter((one) => one.size === size && one.room!.players.length < size)
      assert.isAtMost(new Set(waiting.map(({ room }) => room!.id)).size, 1, `partly filled rooms for ${size}`)
    }
  }, { seed, nodes: ["A", "gateway 1", "gateway 2"], limitMs: 60_000 })
