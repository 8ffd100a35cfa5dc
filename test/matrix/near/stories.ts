/** Players who see only what is near. Every view and every frame of theirs is checked. */
import assert from "node:assert/strict"
import { type Room, simulateNetwork } from "../../../src/browser/client/index.ts"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Play } from "../../mutation/Mutant.ts"
import type { Running } from "../harness/Running.ts"
import type { Way } from "../modes.ts"
import { story } from "../ways.ts"
import { lanes, lanesMatch, movingInPlace, sight, speed, thingsAt, trackPrivate } from "./game.ts"

type Page = Room<typeof lanes>

const checkRange = ({ privateView, seat, view }: Page): void => {
  if (privateView === null) return
  const me = privateView.players[seat!]!
  const isNear = ({ x, y }: { x: number; y: number }) => (x - me.x) ** 2 + (y - me.y) ** 2 <= sight ** 2
  assert.deepEqual(privateView.things, thingsAt(view).filter(isNear), `range: the things at tick ${view}`)
  assert(Object.values(privateView.players).every(isNear), `range: the players at tick ${view}`)
}

const checkFrame = (page: Page): void => {
  const { points, privateView } = page.frame()
  const seen = privateView ? trackPrivate(privateView) : {}
  assert.equal(privateView === null, page.privateView === null)
  assert.deepEqual(Object.keys(points).sort(), Object.keys(seen).sort(), "names: the points are not those of the view")
  for (const [name, [, y]] of Object.entries(points)) {
    assert.equal(y, seen[name]![1], `glide: ${name} is drawn at ${y} instead of ${seen[name]![1]}`)
  }
}

const ownX = (page: Page): number => page.frame().points[`${page.seat}:0`]![0]!

const watched =
  (tell: (ada: Page, bo: Page, running: Running, world: World) => Promise<void>, game = lanes) => (way: Way) =>
    story(way, game, null, async (running, world) => {
      const pages = await Promise.all(["Ada", "Bo"].map((name) => running.join(name, { trackPrivate }))) as [Page, Page]
      await running.settle()
      const views: Array<Page> = []
      for (const page of pages) {
        page.onRollback(() => {})
        page.subscribe((state) => views.push(state as Page))
      }
      let isOver = false
      const draw = async (): Promise<void> => {
        views.splice(0).forEach(checkRange)
        pages.forEach(checkFrame)
        if (!isOver) return world.sleep(16).then(draw)
      }
      await Promise.all([draw(), tell(...pages, running, world).finally(() => isOver = true)])
    }, { limitMs: 60_000 })

const resumed = async (world: World, page: Page): Promise<void> => {
  const from = page.view
  assert(await world.until(() => page.view > from + 10, 30_000), "stuck: play has not resumed")
  await world.sleep(500)
}

export const stories = {
  "objects move smoothly, and one's own responds in the next frame": watched(async (ada, bo, _, world) => {
    simulateNetwork(ada, { delay: 75 })
    await world.sleep(1_000)
    ada.setInput(1)
    await world.sleep(16)
    assert(ownX(ada) > 0, "late: the input is not drawn")
    assert.equal(ada.privateView!.players[ada.seat!]!.x, 0)
    await world.sleep(400)
    const seenByBo = (): number => bo.frame().points[`${ada.seat}:0`]![0]!
    for (let frame = 0; frame < 30; frame++) {
      const before = [ownX(ada), seenByBo()]
      await world.sleep(16)
      const steps = [ownX(ada) - before[0]!, seenByBo() - before[1]!]
      assert(steps.every((step) => step > 0 && step < speed / 2), `jerk: steps of ${steps}`)
    }
    await world.sleep(1_000)
    ada.setInput(0)
    await world.sleep(800)
    assert.deepEqual(Object.keys(bo.privateView!.players), [`${bo.seat}`])
    assert.equal(ownX(ada), ada.privateView!.players[ada.seat!]!.x)
  }),

  "nothing glides after a respawn or a change of seat": watched(async (ada, bo, _, world) => {
    for (const page of [ada, bo, ada]) {
      await page.moves.respawn()
      checkFrame(page)
      await world.sleep(130)
    }
    const { seat } = ada
    await ada.watch()
    assert.deepEqual([ada.frame().privateView, ada.frame().points], [null, {}])
    await world.sleep(200)
    await ada.join()
    checkFrame(ada)
    assert.notEqual(ada.seat, seat)
    await world.sleep(300)
    ada.setInput(-1)
    await world.sleep(16)
    assert(ownX(ada) < 0, "late: the new seat is not predicted")
  }),

  "nothing glides after a lost connection or a failover": watched(async (ada, bo, running, world) => {
    const seats = [ada.seat, bo.seat]
    for (const cutMs of [700, 5_000]) {
      running.cut("Ada")
      await world.sleep(cutMs)
      running.heal()
      await running.settle()
      await resumed(world, ada)
    }
    const host = await running.killHost()
    await resumed(world, host === "Bo" ? ada : bo)
    assert.deepEqual([ada.seat, bo.seat], seats)
  }),

  "nobody is predicted to move before the match begins": watched(async (ada, bo, _, world) => {
    for (const page of [ada, bo]) page.setReady()
    assert(await world.until(() => ada.match!.stage === "countdown", 5_000))
    ada.setInput(1)
    while (ada.match!.stage === "countdown") {
      assert.equal(ownX(ada), 0, "early: the player moves in the countdown")
      await world.sleep(16)
    }
    await world.sleep(300)
    assert(ownX(ada) > ada.privateView!.players[ada.seat!]!.x, "late: the match is not predicted")
  }, lanesMatch(2)),

  "views see what step has moved in place after a search": watched(
    (_ada, _bo, _, world) => world.sleep(300),
    movingInPlace
  )
}

/** All players start a match, move, and keep their seats through a killed host. */
export const crowd = (way: Way, size: number): Promise<void> =>
  story(way, { ...lanesMatch(size), tickRate: 4 }, null, async (running, world) => {
    const pages = await Promise.all(Array.from({ length: size }, (_, at) => running.join(`P${at}`))) as Array<Page>
    const seats = pages.map(({ seat }) => seat)
    const all = async (holds: (page: Page) => boolean) =>
      assert(await world.until(() => pages.every(holds), 20_000), `stuck: ${holds}`)
    for (const page of pages) page.setReady()
    await all(({ match }) => match!.stage === "playing" && match!.players.length === size)
    await running.killHost()
    for (const page of pages) page.setInput(1)
    await all(({ privateView, seat }) => privateView !== null && privateView.players[seat!]!.x > 0)
    pages.forEach(checkRange)
    assert.deepEqual(pages.map(({ seat }) => seat), seats)
  }, { limitMs: 60_000 })

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const play: Play<Scenario> = ({ title, way }) =>
  stories[title](way).then(() => null, ({ message }: Error) => message)
