/** A browser returns to its matches after its tabs have closed, or after it was killed. */
import { strict as assert } from "node:assert"
import type { HostOptions, Room } from "../../src/browser/client/index.ts"
import { savedIn } from "../../src/browser/client/saved/listSavedMatches.ts"
import { MatchIndex } from "../../src/browser/client/saved/MatchIndex.ts"
import type { AnyGame } from "../../src/entries/games.ts"
import { scribbling } from "../layers/hosting/actions/notebook.ts"
import { Browser, WebStorage } from "../layers/tab/evenings/Browser.ts"
import { internetIn, Tab } from "../layers/tab/evenings/Tab.ts"
import { Thread, World } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import { gameWith } from "./game.ts"
import type { JoinOptions } from "./harness/Driver.ts"
import type { Way } from "./modes.ts"
import { accounts } from "./seats.ts"
import { story } from "./ways.ts"

const dayMs = 86_400_000
const game = gameWith(["private views", "sleeping"], { lifetime: { roomMs: 90 * dayMs } })

const listOf = async (world: World, browser: Browser, aheadMs = browser.aheadMs, url?: string) => {
  const { clock } = Object.assign(new Thread(world), { aheadMs: () => aheadMs })
  return savedIn(await MatchIndex.open(browser.profile(clock, {}), undefined, url))
}

interface Stage<Options, Opened> {
  readonly world: World
  readonly browser: Browser
  /** Opens a new tab. */
  readonly open: (name: string | undefined, options?: Options) => Promise<Opened>
}

const onServers =
  (
    way: Way,
    tell: (stage: Stage<JoinOptions, Room>) => Promise<void>,
    rules = game,
    hooks: typeof accounts | null = null
  ) =>
  () =>
    story(way, rules, hooks, (running, world) => {
      const browser = new Browser("shared")
      const open = async (name: string | undefined, options?: JoinOptions) => {
        const tab = {
          name,
          storage: new WebStorage(),
          browser: browser.profile(new Thread(world).clock, {}),
          ...options
        }
        const room = await running.visit("tab", tab)
        room.onError(() => {})
        await world.sleep(200)
        return room
      }
      return tell({ world, browser, open })
    })

const closedTabs = async ({ browser, open, world }: Stage<JoinOptions, Room>) => {
  const [ada, bo, twin] = [await open("Ada"), await open("Bo"), await open("Ada")]
  assert.deepEqual([ada.seat, bo.seat, twin.seat], [1, 2, 3], "players: open tabs share a seat")
  twin.leave()
  await world.sleep(1_000)
  for (const room of [ada, bo]) room.close()
  browser.local.items.clear()
  const saved = (await listOf(world, browser)).map(({ name, others }) => `${name} with ${others}`)
  assert.deepEqual(saved.sort(), ["Ada with Bo", "Bo with Ada"], "list: a killed browser has lost its matches")
  assert.equal((await open("Cy")).seat, 4)
  const back = await Promise.all([open(undefined), open(undefined)])
  assert.deepEqual(new Set(back.map((room) => room.privateView)), new Set([ada.privateView, bo.privateView]))
}

type TabOptions = Partial<HostOptions> & { readonly browser?: Browser }

const inTabs = (rules: AnyGame, tell: (stage: Stage<TabOptions, { room: Room; tab: Tab }>) => Promise<void>) => () => {
  const world = new World(1)
  return world.run(async () => {
    const [internet, browser] = [await internetIn(world), new Browser("Ada")]
    const open = async (name: string | undefined, { browser: own = browser, ...options }: TabOptions = {}) => {
      const tab = new Tab(world, internet, own, own.name)
      const late = world.sleep(60_000).then(() => assert.fail(`stuck: ${own.name} cannot play`))
      const room = await Promise.race([tab.host({ game: rules, name, ...options }), late])
      room.onRollback(() => {})
      await world.sleep(2_000)
      return { room, tab }
    }
    await tell({ world, browser, open })
  })
}

const nextDay = (rules: AnyGame) =>
  inTabs(rules, async ({ open, world }) => {
    const all = [await open("Ada")]
    for (const name of ["Bo", "Cy"]) all.push(await open(name, { link: all[0]!.room.link, browser: new Browser(name) }))
    await all[1]!.room.moves.note!(1)
    await world.sleep(1_000)
    for (const { tab } of all) {
      tab.close("crash")
      tab.browser.local.items.clear()
      tab.browser.aheadMs = dayMs
    }
    await Promise.all(all.map(async ({ room: before, tab: { browser } }) => {
      const [match] = await listOf(world, browser)
      assert.deepEqual(match!.others, ["Ada", "Bo", "Cy"].filter((name) => name !== browser.name))
      const { room } = await open(undefined, { browser, resume: match!.id })
      assert.deepEqual([room.seat, room.privateView, room.view.notes], [before.seat, before.privateView, [1]])
    }))
  })

const botsReturn = (ordering: "tick" | "committed") =>
  inTabs(scribbling(ordering), async ({ open, world }) => {
    let { room, tab } = await open("Ada")
    room.addBot("easy")
    await world.sleep(2_000)
    const { link, players } = room
    for (const how of ["close", "crash"] as const) {
      tab.close(how)
      ;({ room, tab } = await open("Ada", { link }))
      const { length } = room.view[2]
      await world.sleep(3_000)
      assert.deepEqual([room.players, room.view[2].length > length], [players, true])
    }
  })

export const stories = {
  "servers: closed tabs leave their seats to new ones": onServers("peers", closedTabs),
  "runners: closed tabs leave their seats to new ones": onServers("runners", closedTabs),
  "committed: closed tabs leave their seats to new ones": onServers(
    "committed",
    closedTabs,
    gameWith(["private views", "committed"])
  ),
  "servers: a match is offered for its lifetime, at its own address, until it is forgotten": onServers(
    "peers",
    async ({ browser, open, world }) => {
      const first = await open("Ada", { room: undefined, unlisted: true })
      first.close()
      const lists = [
        listOf(world, browser, 89 * dayMs),
        listOf(world, browser, 91 * dayMs),
        listOf(world, browser, 0, "http://other")
      ]
      assert.deepEqual(
        (await Promise.all(lists)).map(({ length }) => length),
        [1, 0, 0],
        "list: the wrong matches are offered"
      )
      const { forget, id } = (await listOf(world, browser))[0]!
      const again = await open(undefined, { resume: id })
      assert.deepEqual([again.id, again.seat], [first.id, 1])
      await assert.rejects(forget(), /open in a tab/)
      again.close()
      const onDisk = [...browser.local.items]
      await forget()
      await world.sleep(100)
      for (const [key, value] of onDisk) browser.local.setItem(key, value)
      await assert.rejects(open(undefined, { resume: id }), { reason: "no-room" })
    }
  ),
  "servers: a restored tab has the tokens that other tabs have chosen": onServers("peers", async ({ open }) => {
    const storage = new WebStorage()
    for (const options of [{ storage, through: "A" }, { through: "B" }, { storage, through: "C" }]) {
      const room = await open("Ada", options).catch(({ message }) => assert.fail(`seat: ${message}`))
      assert.equal(room.seat, 1)
      room.close()
    }
  }),
  "servers: a guest who has signed in continues in the same seat": onServers(
    "peers",
    async ({ browser, open, world }) => {
      const guest = await open("Guest", { token: "guest:1" })
      guest.close()
      const [saved] = await listOf(world, browser)
      assert.equal((await open(undefined, { resume: saved!.id, room: undefined, token: "ada" })).seat, 1)
      assert.deepEqual((await listOf(world, browser)).map(({ name }) => name), ["ada"])
    },
    game,
    accounts
  ),
  "LAN: a room that is gone is not opened again": onServers("LAN", async ({ browser, open, world }) => {
    ;(await open("Ada")).close()
    const [match] = await listOf(world, browser)
    await world.sleep(80_000)
    await assert.rejects(open(undefined, { resume: match!.id }), { reason: "no-room" })
    assert.deepEqual(await listOf(world, browser, -80_000), [])
  }, gameWith([])),
  "tabs: three killed browsers continue the next day": nextDay(gameWith(["private views"])),
  "committed tabs: three killed browsers continue the next day": nextDay(gameWith(["private views", "committed"])),
  "tabs: bots return": botsReturn("tick"),
  "committed tabs: bots return": botsReturn("committed"),
  "tabs: a match is stored for its lifetime, until it is forgotten": inTabs(game, async ({ browser, open, world }) => {
    for (const name of ["Ada", "Bo"]) {
      ;(await open(name)).tab.close()
      browser.aheadMs += 40 * dayMs
    }
    const [newer, older] = await listOf(world, browser)
    assert.equal(older?.name, "Ada", "list: a match was deleted within its lifetime")
    assert.equal((await open(undefined, { resume: older.id })).room.seat, 1)
    await newer!.forget()
    assert.deepEqual([[...browser.databases.keys()], browser.slots], [[older.id], [older.id]])
  }),
  "tabs: a match of 0.4.0 is listed once its link has been opened": inTabs(game, async ({ browser, open, world }) => {
    const { room: { link }, tab } = await open("Ada")
    tab.close()
    browser.backup.clear()
    for (const key of browser.local.items.keys()) if (/:version:|:match$/.test(key)) browser.local.removeItem(key)
    const { room } = await open(undefined, { link })
    assert.deepEqual([room.seat, (await listOf(world, browser))[0]?.name], [1, "Ada"])
    room.leave()
    assert.deepEqual(await listOf(world, browser), [])
  }),
  "tabs: a match with a bot continues although one seat is opened twice": inTabs(
    scribbling("tick"),
    async ({ browser, open, world }) => {
      const ada = await open("Ada")
      ada.room.addBot("easy")
      await world.sleep(1_000)
      const bo = await open("Bo", { link: ada.room.link })
      for (const { tab } of [ada, bo]) tab.close("crash")
      const saved = await listOf(world, browser)
      const resume = (player: string) => open(undefined, { resume: saved.find(({ name }) => name === player)!.id })
      const back = await Promise.all([resume("Ada"), resume("Ada"), world.sleep(20_000).then(() => resume("Bo"))])
      assert.deepEqual(back.map(({ room }) => room.seat).sort(), [1, 3, 4])
      assert.deepEqual(back[0].room.players.filter(({ away }) => away), [])
    }
  ),
  "tabs: two players of one browser choose their own seats": inTabs(game, async ({ browser, open, world }) => {
    const ada = await open("Ada")
    const warnings: Array<true | undefined> = []
    const bo = await open("Bo", { link: ada.room.link, onStatus: ({ isSecondTab }) => warnings.push(isSecondTab) })
    assert.equal(warnings.at(-1), true)
    ada.tab.close()
    await world.sleep(3_000)
    assert.equal(warnings.at(-1), undefined)
    bo.tab.close()
    const back = await Promise.all((await listOf(world, browser)).map(({ id }) => open(undefined, { resume: id })))
    assert.deepEqual(back.map(({ room }) => room.seat), [1, 2])
  })
}

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = (title) => stories[title]().then(() => null, ({ message }: Error) => message)
