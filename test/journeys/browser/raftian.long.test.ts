/** Raftian in a real browser, on a real gateway, over an in-memory game that commits every input at once. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { Raftian, type RaftianState, type RaftianView } from "../../../src/entries/games.ts"
import { attack, commit, fell } from "../../showcase/games/raftianScenes.ts"
import { browsing, isDrawn, join, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { type Fixture, nodes, start } from "./fixture/server.ts"

describe.skipIf(findChromium() === null)("the scene of Raftian", () => {
  const { atEnd, open } = browsing()

  const { bot: _bot, ...withoutBot } = Raftian

  const opened = async (viewport = { width: 1280, height: 800 }, others = 4) => {
    const fixture = await start({ game: withoutBot, bots: others })
    atEnd(fixture.stop)
    const { errors, page } = await open(fixture.page, { viewport, colorScheme: "dark", hasTouch: viewport.width < 600 })
    const seat = await join(page)
    await page.locator(".canvas canvas").waitFor()
    await until(page, ({ view }, seat) => (view!.game as RaftianView).cities[seat] !== undefined, seat)
    await isDrawn(page)
    return { errors, fixture, page, seat }
  }

  const room = ({ game }: Fixture) => game.rooms.get("main")!
  const state = (fixture: Fixture): RaftianState => room(fixture).state as RaftianState
  const change = (fixture: Fixture, to: (state: RaftianState) => RaftianState): void => {
    room(fixture).state = to(state(fixture))
    fixture.game.happened(room(fixture))
  }
  const hp = (page: Page, seat: number, to: number) =>
    until(page, ({ view }, [of, hp]) => (view!.game as RaftianView).cities[of!]!.hp === hp, [seat, to])

  /** Clicks a point given in field units. */
  const press = async (page: Page, x: number, y: number): Promise<void> => {
    const box = (await page.locator(".canvas canvas").boundingBox())!
    const scale = box.width / (box.width > box.height ? 960 : 600)
    await page.mouse.click(box.x + x * scale, box.y + y * scale)
  }

  it("has its title on one line in the lobby, on a desktop and on a phone", async () => {
    const fixture = await start({ game: withoutBot, bots: 1 })
    atEnd(fixture.stop)
    for (const width of [1280, 320]) {
      const { page } = await open(fixture.page, { viewport: { width, height: 800 } })
      await page.locator("h1", { hasText: "raftian" }).waitFor()
      const lines = await page.evaluate(`(() => {
        const title = document.querySelector("h1")
        return title.getBoundingClientRect().height / Number.parseFloat(getComputedStyle(title).lineHeight)
      })()`)
      assert.approximately(Number(lines), 1, 0.1, `${width} pixels wide`)
    }
  })

  it("attacks a city once on a click or its number, and ignores cities that are out of the game", async () => {
    const { errors, fixture, page, seat } = await opened()
    // Place 1 is on the left.
    await press(page, 88, 370)
    await hp(page, 1, 70)
    await page.keyboard.press("Digit2")
    await hp(page, 2, 70)
    change(fixture, (state) => fell(state, 1, 2))
    await hp(page, 2, 0)
    await isDrawn(page)
    const { happened } = state(fixture)
    await page.keyboard.press("Digit2")
    await page.keyboard.press("Digit7")
    await page.waitForTimeout(300)
    assert.strictEqual(state(fixture).happened, happened)
    assert.strictEqual(room(fixture).seats.get(seat)!.lastInput, 2)
    assert.deepStrictEqual(fixture.game.disputes, [])
    assert.deepStrictEqual(errors, [])
    // D steers nothing in this game, so it opens the debug panel.
    await page.keyboard.press("KeyD")
    await page.getByRole("complementary", { name: "Debug panel" }).waitFor()
  })

  it("commits an attack made without a leader exactly once, under the next leader", async () => {
    const { errors, fixture, page, seat } = await opened()
    await page.waitForTimeout(800)
    assert.isNull(await page.evaluate(() => window.__hostless!.banner))
    fixture.game.interrupt()
    await page.keyboard.press("Digit3")
    await page.keyboard.press("Digit3")
    await page.waitForTimeout(300)
    assert.strictEqual(state(fixture).cities[3]!.hp, 100)
    fixture.game.succeed(nodes[1].peerId, { cause: "crash", nothingLost: true, failoverMs: 700 }, nodes[0])
    await hp(page, 3, 70)
    await page.waitForTimeout(300)
    assert.strictEqual(room(fixture).seats.get(seat)!.lastInput, 1)
    assert.strictEqual(state(fixture).cities[3]!.hp, 70)
    assert.deepStrictEqual(errors, [])
  })

  it("shows the winner until a player starts the next round", async () => {
    const { errors, fixture, page, seat } = await opened(undefined, 1)
    change(fixture, (state) => fell(state, seat, 1))
    await page.waitForTimeout(5000)
    await page.keyboard.press("Enter")
    await until(page, ({ view }) => (view!.game as RaftianView).round === 2)
    assert.deepStrictEqual(errors, [])
  })

  it("fits a phone, held upright", async () => {
    const { errors, fixture, page, seat } = await opened({ width: 390, height: 844 }, 7)
    const box = (await page.locator(".canvas canvas").boundingBox())!
    assert.approximately(box.width / box.height, 5 / 7, 0.02)
    change(fixture, (state) => commit(state, attack(1, 2), attack(1, 2), attack(3, 2), attack(seat, 4)))
    await press(page, 88, 376)
    await hp(page, 1, 70)
    assert.deepStrictEqual(errors, [])
  })
})
