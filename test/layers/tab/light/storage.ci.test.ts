/** What a tab stores before it shows it, and what it leaves for later. */
import { Effect, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { type AnyGame, game } from "../../../../src/entries/games.ts"
import { Browser } from "../evenings/Browser.ts"
import { internetIn, Tab } from "../evenings/Tab.ts"
import { World } from "../evenings/World.ts"

const tickRate = 30

const gameOf = (isMoving: boolean): AnyGame =>
  game({
    name: "stopwatch",
    tickRate,
    players: { max: 3 },
    State: Schema.Struct({ ticks: Schema.Int, moves: Schema.Int }),
    setup: () => ({ ticks: 0, moves: 0 }),
    step: (state) => isMoving && state.ticks++,
    moves: { count: (state) => state.moves++ }
  })

const start = async (world: World, rules: AnyGame, count: number) => {
  const internet = await internetIn(world)
  const disk = { writes: 0, delayMs: 0 }
  const undone: Array<number> = []
  const browserOf = (name: string) => {
    const browser = new Browser(name)
    const { open } = browser
    browser.open = (slot) =>
      Effect.map(open(slot), (database) => ({
        ...database,
        write: (...write) => {
          disk.writes++
          return Effect.delay(database.write(...write), disk.delayMs)
        }
      }))
    return browser
  }
  const open = async (browser: Browser, url?: string) => {
    const tab = new Tab(world, internet, browser, browser.name, url)
    const room = await tab.host({ game: rules, name: browser.name })
    room.onRollback(({ ticks }) => undone.push(ticks))
    return {
      tab,
      room,
      view: () => room.view as { ticks: number; moves: number },
      reopen: () => open(browser, tab.url)
    }
  }
  const players = [await open(browserOf("Player 1"))]
  while (players.length < count) {
    players.push(await open(browserOf(`Player ${players.length + 1}`), players[0]!.tab.url))
  }
  await world.sleep(3_000)
  const blackout = async () => {
    for (const { tab } of players) tab.close("crash")
    disk.delayMs = 0
    const back = await Promise.all(players.map(({ reopen }) => reopen()))
    await world.sleep(2_000)
    return back
  }
  return { world, players, disk, undone, blackout }
}

const story = (isMoving: boolean, count: number, tell: (party: Awaited<ReturnType<typeof start>>) => Promise<void>) => {
  const world = new World(1, process.env["TRACE"] ? console.log : undefined)
  const limit = () => world.sleep(60_000).then(() => assert.fail("The story has not ended within a minute."))
  return world.run(() => Promise.race([start(world, gameOf(isMoving), count).then(tell), limit()]))
}

describe("a tab's storage", () => {
  it("takes plain ticks about once a second, and no view waits for it", () =>
    story(true, 2, async ({ disk, players, world }) => {
      Object.assign(disk, { writes: 0, delayMs: 200 })
      let views = 0
      players[1]!.room.onView(() => views++)
      await world.sleep(10_000)
      assert.isAtLeast(views, 9.8 * tickRate)
      // A checkpoint adds a few writes.
      assert.closeTo(disk.writes / 2, 14, 6)
    }))

  it.each([[2, 0], [2, 600], [1, 600]])(
    "has an action before it is acknowledged (%i tabs, %i ms a write)",
    (count, delayMs) =>
      story(true, count, async ({ blackout, disk, players }) => {
        disk.delayMs = delayMs
        for (let moves = 0; moves < 3; moves++) await players.at(-1)!.room.moves.count!()
        for (const { room, view } of await blackout()) assert.deepEqual([view().moves, room.players.length], [3, count])
      })
  )

  it("loses at most a second if all tabs die together, and says so", async () => {
    const losses: Array<number> = []
    for (const waitMs of [0, 500]) {
      await story(true, 2, async ({ blackout, undone, world }) => {
        await world.sleep(waitMs)
        await blackout()
        losses.push(...undone)
      })
    }
    assert.isNotEmpty(losses)
    assert.isAtMost(Math.max(...losses), tickRate + 1)
  })

  it.each([400, 900])(
    "reports no loss if nothing has happened in the last %i ms",
    (waitMs) =>
      story(false, 2, async ({ blackout, players, undone, world }) => {
        await players[0]!.room.moves.count!()
        await world.sleep(waitMs)
        await blackout()
        assert.deepEqual(undone, [])
      })
  )

  it.each([200, 600])(
    "loses nothing when the last tab closes %i ms after the other",
    (waitMs) =>
      story(true, 2, async ({ players: [host, guest], undone, world }) => {
        guest!.tab.close()
        await world.sleep(waitMs)
        const { ticks } = host!.view()
        host!.tab.close()
        const [again] = await Promise.all([host!.reopen(), guest!.reopen()])
        assert.isAtLeast(again.view().ticks, ticks)
        await world.sleep(2_000)
        assert.deepEqual(undone, [])
      })
  )
})
