/** Who is told to reload when a site changes under its open tabs. */
import { assert, describe, it } from "vitest"
import type { Room } from "../../../../src/browser/client/index.ts"
import type { TabStatus } from "../../../../src/browser/client/tab/TabStatus.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { gameOf, movesIn } from "../../../matrix/deployClients.ts"
import { Browser } from "./Browser.ts"
import { type Internet, internetIn, Tab } from "./Tab.ts"
import { World } from "./World.ts"

interface Page {
  readonly tab: Tab
  room?: Room
  status?: TabStatus
  rollbacks: number
}

class Site {
  private readonly pages = new Map<string, Page>()

  constructor(readonly world: World, private readonly internet: Internet, public game: AnyGame) {}

  /** Opens or reloads the player's tab. */
  load(name: string): Page {
    const [{ game, internet, pages, world }, before] = [this, this.pages.get(name)?.tab]
    if (before?.isOpen) before.close()
    const tab = new Tab(
      world,
      internet,
      before?.browser ?? new Browser(name),
      name,
      pages.get("Ada")?.tab.url,
      before?.session
    )
    tab.isPublished = () => game === this.game
    const page: Page = { tab, rollbacks: 0 }
    tab.host({ game, name, onStatus: (status) => page.status = status }).then((room) => {
      page.room = room
      room.onRollback(() => page.rollbacks++)
    }, () => {})
    pages.set(name, page)
    return page
  }

  async until(holds: () => unknown): Promise<void> {
    if (await this.world.until(() => Boolean(holds()), 20_000)) return
    assert.fail(
      `${holds}: ${JSON.stringify([...this.pages.values()].map(({ status }) => ({ ...status, routes: null })))}`
    )
  }
}

/** Ada and Bo are playing when it begins. */
const story = (game: AnyGame, tell: (site: Site, ada: Page, bo: Page) => Promise<void>) => {
  const world = new World(1, () => {})
  return world.run(async () => {
    const site = new Site(world, await internetIn(world), game)
    const ada = site.load("Ada")
    await site.until(() => ada.room)
    const bo = site.load("Bo")
    await site.until(() => bo.room)
    await bo.room!.moves.play!({ move: "old" })
    await world.sleep(1_500)
    await tell(site, ada, bo)
  })
}

/** Ada reloads, and Bo once he is told to. */
const publish = async (site: Site, game: AnyGame, stale: Page): Promise<Page> => {
  site.game = game
  const ada = site.load("Ada")
  await site.until(() => stale.room!.connection.status === "outdated")
  assert.notInclude(ada.status, { mustReload: true })
  const bo = site.load("Bo")
  await site.until(() => [ada, bo].every(({ room, status }) => room && status!.outdated === null))
  assert.deepEqual([ada.room!.seat, bo.room!.seat, movesIn(bo.room!)], [1, 2, ["old"]])
  return bo
}

describe.each(["tabs", "committed tabs"] as const)("%s", (way) => {
  const [one, two] = [gameOf(way, "one"), gameOf(way, "two", { version: 2 })]

  it("follow edited rules, a new version, and a site that undoes it", () =>
    story(one, async (site, _ada, first) => {
      const edited = await publish(site, gameOf(way, "edited"), first)
      const updated = await publish(site, two, edited)
      await updated.room!.moves.play!({ move: "new" })
      const back = await publish(site, gameOf(way, "one", { undoVersion: 2 }), updated)
      await site.until(() => back.rollbacks === 1)
      assert.equal(edited.rollbacks + updated.rollbacks, 0)
    }))

  it("a waiting tab notices that its version has been withdrawn", () =>
    story(one, async (site, _ada, bo) => {
      bo.tab.isPublished = () => null
      site.game = two
      const ada = site.load("Ada")
      await site.until(() => ada.status?.outdated === "there" && bo.status!.outdated === "unknown")
      assert.include(ada.status, { stage: "syncing", waiting: null, absent: null })
      await bo.room!.moves.play!({ move: "meanwhile" })
      site.game = one
      await site.until(() => ada.status!.mustReload)
    }))
})

it("an updated tab names the player who stayed longer", () =>
  story(gameOf("tabs", "one"), async (site, ada, bo) => {
    for (const { tab } of [ada, bo]) tab.close()
    site.game = gameOf("tabs", "two", { version: 2 })
    const back = site.load("Ada")
    await site.until(() => String(back.status?.absent) === "Bo")
  }))

it.each([0, 200, 400])(
  "the last two tabs lose no tick by reloading together (%i ms)",
  (delayMs) =>
    story(gameOf("tabs", "one"), async (site, _ada, bo) => {
      const cy = site.load("Cy")
      await site.until(() => cy.room)
      for (const { tab } of [bo, cy]) tab.isPublished = () => true
      site.game = gameOf("tabs", "two", { version: 2 })
      const pages = [site.load("Ada")]
      await site.world.sleep(4_000 + delayMs)
      pages.push(site.load("Bo"), site.load("Cy"))
      await site.until(() => pages.every(({ room }) => room))
      await site.world.sleep(3_000)
      assert.deepEqual(pages.map(({ rollbacks }) => rollbacks), [0, 0, 0])
    })
)
