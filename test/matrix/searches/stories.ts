/** Stories about players who wait for a quick match. */
import assert from "node:assert/strict"
import type { Room } from "../../../src/browser/client/index.ts"
import { market, shopWith } from "../../layers/hosting/backend/shop.ts"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Play } from "../../mutation/Mutant.ts"
import type { JoinOptions } from "../harness/Driver.ts"
import type { Running } from "../harness/Running.ts"
import { modes, type Way } from "../modes.ts"
import { story } from "../ways.ts"

export const lobbies = shopWith({ tickRate: 4, lateJoin: false })
const lasting = shopWith({ tickRate: 4, lateJoin: false, lifetime: { roomMs: 90 * 86_400_000 } })
export const hooks = { onEffect: () => 0 }
const accounts = { ...hooks, onAuth: ({ token }: { token: string | null }) => ({ id: token! }) }

interface Stage {
  readonly running: Running
  readonly world: World
  readonly search: (player: string, more?: JoinOptions) => Promise<Room>
  readonly start: (...rooms: ReadonlyArray<Room>) => Promise<void>
}

const told = (tell: (stage: Stage) => Promise<void>, game = lobbies, server = hooks) => (way: Way): Promise<void> => {
  const rules = way.includes("committed") ? market("committed", { players: { max: 2 } }) : game
  return story(way, rules, server, async (running, world) => {
    const errors: Array<string> = []
    const search: Stage["search"] = async (player, more) => {
      const room = await running.join(player, { room: undefined, quickMatch: true, ...more })
      room.onError(({ reason }) => errors.push(reason))
      room.onRollback(() => errors.push("rollback"))
      return room
    }
    const start: Stage["start"] = async (...rooms) => {
      if (rules.match === undefined) return rooms[0]!.moves.team("red")
      for (const room of rooms) room.setReady()
      await world.until(() => rooms[0]!.match!.stage === "playing", 10_000)
    }
    await tell({ running, search, start, world })
    assert.deepEqual(errors.filter((reason) => reason !== "token" && reason !== "removed"), [])
  })
}

const together = (...rooms: ReadonlyArray<Room>): void => {
  for (const { id, players, seat } of rooms) {
    assert.deepEqual([id, players.length, seat !== null], [rooms[0]!.id, rooms.length, true])
  }
}

const merging = async ({ search, world }: Stage): Promise<void> => {
  const [ada, bo, cy] = [await search("Ada"), await search("Bo"), await search("Cy")]
  for (const room of [ada, cy]) room.setReady()
  bo.leave()
  await world.sleep(2_000)
  together(ada, cy)
  assert.equal(cy.match?.stage ?? "countdown", "countdown")
}

export const stories = {
  "a player who cancels and searches again meets the other": told(async ({ search, world }) => {
    ;(await search("Ada")).leave()
    await world.sleep(500)
    const [bo, ada] = [await search("Bo"), await search("Ada")]
    await world.sleep(3_000)
    together(bo, ada)
  }),

  "waiting guests are brought together, and stay ready": told(merging),
  "waiting accounts are brought together, and stay ready": told(merging, lobbies, accounts),

  "a player whose match has begun is never moved": told(async ({ search, start, world }) => {
    const [ada, bo, cy, di] = [await search("Ada"), await search("Bo"), await search("Cy"), await search("Di")]
    const { id } = cy
    await start(cy, di)
    if (cy.match !== null) await cy.moves.win()
    for (const room of [bo, di]) room.leave()
    if (cy.match !== null) {
      // The room is offered again only once Cy asks for another match.
      await world.until(() => cy.match!.stage === "over", 5_000)
      cy.setReady()
    }
    await world.sleep(6_000)
    assert.equal(cy.id, id, "moved")
    together(cy, ada)
  }),

  "an account gets its live match, and can give it up": told(
    async ({ search, start }) => {
      const [phone, bo] = [await search("Ada"), await search("Bo")]
      await start(phone, bo)
      const laptop = await search("laptop", { token: "Ada", ...bo.match && { options: { size: 3 } } })
      assert.deepEqual([laptop.id, laptop.seat], [bo.id, 1])
      await laptop.join({ quickMatch: true })
      assert.notEqual(laptop.id, bo.id)
    },
    lobbies,
    accounts
  ),

  "lobby: a player who loses the seat while offline searches again": told(async ({ running, search, world }) => {
    const [ada, bo] = [await search("Ada"), await search("Bo")]
    running.cut("Ada")
    await world.until(() => bo.players.length === 1, 40_000)
    await world.sleep(500)
    const [cy, di] = [await search("Cy"), await search("Di")]
    running.heal()
    await world.sleep(8_000)
    together(bo, cy)
    together(di, ada)
  }),

  "the search survives the main room's host": told(async ({ running, search, world }) => {
    const [ada, bo, cy] = [await search("Ada"), await search("Bo"), await search("Cy")]
    await running.killHost("main")
    await running.settle()
    await world.sleep(2_000)
    bo.leave()
    await world.sleep(3_000)
    together(ada, cy)
  }),

  "lobby: a reload resumes only a search with equal options": told(async ({ search, world }) => {
    const { id } = await search("Ada")
    const same = await search("Ada", { options: { size: 2 } })
    assert.deepEqual([same.id, same.seat], [id, 1])
    const [other, bo] = [await search("Ada", { options: { size: 3 } }), await search("Bo", { options: { size: 4 } })]
    await world.sleep(2_000)
    assert.deepEqual([other.match!.options, bo.match!.options], [{ size: 3 }, { size: 4 }], "options")
  }),

  "lobby: a removed player and the others stay apart": told(async ({ search, world }) => {
    const [ada, bo] = [await search("Ada"), await search("Bo")]
    await ada.moves.expel(2)
    await world.sleep(1_000)
    await bo.join({ quickMatch: true })
    const places = () => [ada.id, ada.seat, bo.id, bo.seat]
    const before = places()
    await world.sleep(5_000)
    assert.deepEqual(places(), before, "moved")
    assert.notEqual(ada.id, bo.id)
  }),

  "lobby: a seat that is kept for months holds nobody up": told(async ({ running, search, world }) => {
    const [{ id }, bo, cy] = [await search("Ada"), await search("Bo"), await search("Cy")]
    running.close("Ada")
    await world.sleep(18_000)
    together(bo, cy)
    const ada = await search("Ada")
    assert.deepEqual([ada.id, ada.seat], [id, 1])
  }, lasting),

  "lobby: a cancelled search leaves no room behind": told(async ({ running, search, world }) => {
    const ada = await search("Ada")
    ada.leave()
    await world.sleep(75_000)
    assert.equal(await running.join("Bo", { room: ada.id }).then(() => "kept", ({ reason }) => reason), "no-room")
  }, lasting)
}

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

/** A committed game has no lobby. */
export const scenariosOf = (way: Way): ReadonlyArray<Scenario> =>
  (Object.keys(stories) as Array<Scenario["title"]>)
    .filter((title) => modes[way].engine !== "tabs" && !(way.includes("committed") && title.startsWith("lobby")))
    .map((title) => ({ title, way }))

export const play: Play<Scenario> = ({ title, way }) =>
  stories[title](way).then(() => null, ({ message }: Error) => message)
