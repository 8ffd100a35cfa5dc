/** The `duel` template in two browsers with a round trip of 200 ms. It counts frames, not milliseconds. */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import type game from "../../../program/templates/duel/game.ts"
import type { View } from "../../../program/templates/duel/schemas.ts"
import type { GameRoom } from "../../../src/browser/client/index.ts"
import { press, startBrowser, type Tab } from "../browser/tabs.ts"
import { copyTemplate, sitDown } from "../browser/templatePages.ts"
import { eventually } from "../process/nodes.ts"
import type { Internet } from "./internet.ts"

/** The first frame after a key went down. */
interface Response {
  readonly key: string
  /** How far the fighter has moved on the canvas since the previous frame. */
  readonly moved: number
  /** The velocity in the frame's view, from which the pose is drawn. */
  readonly vx: number
  readonly isConfirmed: boolean
  /** Whether the host has stalled for so long that the picture's clock may have stopped. */
  readonly waiting: boolean
}

declare const room: GameRoom<typeof game>
declare const seen: { responses: Array<Response>; states: Record<number, View>; isAtRest: boolean }

/** The template, with its room exposed and no budget, because a busy machine would otherwise count as a slow device. */
export const project = (): string => {
  const directory = copyTemplate("duel")
  const main = join(directory, "src/main.ts")
  writeFileSync(
    main,
    readFileSync(main, "utf8").replace(".then(play,", ".then((room) => play(Object.assign(window, { room }).room),")
      .replace("autoJoin: false,", "$& budgetMs: Infinity,")
  )
  return directory
}

/** Runs in the page. Its frame listener is called after the one that paints. */
const observe = (): void => {
  Object.assign(window, { seen: { responses: [], states: {}, isAtRest: false } })
  const pen = document.querySelector("canvas")!.getContext("2d")!
  const translate = pen.translate.bind(pen)
  const origins: Array<number> = []
  pen.translate = (x, y) => translate(origins[origins.push(x) - 1]!, y)
  let [key, lastX] = ["", NaN]
  addEventListener("keydown", ({ code }) => key = code)
  room.onView((view) => view && (seen.states[view.tick] = view))
  room.onFrame(({ seat, view, waiting }) => {
    const drawn = origins.splice(0)
    if (view === null || room.view === null) return
    // The camera comes first, then the fighters.
    const x = drawn[1 + Object.keys(view.fighters).indexOf(`${seat}`)]!
    const versions = [room.view, view].map(({ fighters }) => fighters[seat!])
    if (key !== "") {
      const isConfirmed = versions[0]!.held.move !== 0
      seen.responses.push({ key, moved: x - lastX, vx: versions[1]!.vx, isConfirmed, waiting })
    }
    seen.isAtRest = room.view.phase === "fight" && versions.every((own) => own?.x === x && own.held.move === 0)
    key = ""
    lastX = x
  })
}

const until = (page: Page, holds: () => boolean): Promise<true> =>
  eventually(String(holds), async () => await page.evaluate(holds) || null, { everyMs: 30, timeoutMs: 120_000 })

/** Walks to and fro, away from the opponent and the edge, and returns the response to each key. */
const walk = async (page: Page): Promise<ReadonlyArray<Response>> => {
  await until(page, () => seen.isAtRest)
  for (let step = 0; step < 10; step++) {
    const x = await page.evaluate(() => room.view!.fighters[room.seat!]!.x)
    const key = x > 220 * Math.sign(x) ? "ArrowLeft" : "ArrowRight"
    await page.keyboard.down(key)
    await until(page, () => !seen.isAtRest)
    await page.keyboard.up(key)
    await until(page, () => seen.isAtRest)
  }
  return page.evaluate(() => seen.responses)
}

/** Ada attacks until she has won. Bo jumps and hits back now and then, which her prediction cannot foresee. */
const fight = async (ada: Page, bo: Page): Promise<void> => {
  const isOver = (page: Page) => page.evaluate(() => room.result !== null)
  for (let turn = 0; !await isOver(ada); turn++) {
    const isLeft = await ada.evaluate(() => room.view!.fighters[room.seat!]!.facing === -1)
    await ada.keyboard.press(isLeft ? "ArrowLeft" : "ArrowRight", { delay: 200 })
    await ada.keyboard.press("j", { delay: 90 })
    await ada.keyboard.press("k")
    if (turn % 4 === 0) await bo.keyboard.press(turn % 8 === 0 ? "j" : "w")
  }
  await until(bo, () => room.result !== null)
}

const isDrawn = ({ key, moved, vx, waiting }: Response): boolean =>
  [vx, ...waiting ? [] : [moved]].every((value) => Math.sign(value) === (key === "ArrowLeft" ? -1 : 1))

export const play = async (tabs: ReadonlyArray<Tab>, distant: number): Promise<void> => {
  const [ada, bo] = tabs.map(({ page }) => page) as [Page, Page]
  for (const [page, name] of [[ada, "Ada"], [bo, "Bo"]] as const) await sitDown(page, name)
  for (const page of [ada, bo]) {
    await press(page, "Ready")
    await page.evaluate(observe)
  }
  const responses = await Promise.all([ada, bo].map(walk))
  const pings = await Promise.all([ada, bo].map((page) => page.evaluate(() => room.connection.pingMs!)))
  assert.ok(pings.filter((ms) => ms >= 195).length >= distant, `round trips of ${pings} ms`)
  for (const [at, all] of responses.entries()) {
    const early = all.filter(({ isConfirmed }) => !isConfirmed).length
    assert.equal(all.length, 10)
    assert.deepEqual(all.filter((response) => !isDrawn(response)), [])
    assert.ok(all.some(({ waiting }) => !waiting), "the host stalled throughout")
    assert.ok(pings[at]! < 195 || early > 0, "every move was drawn only after its confirmation")
  }

  await fight(ada, bo)
  const [first, second] = await Promise.all([ada, bo].map((page) => page.evaluate(() => JSON.stringify(seen.states))))
    .then((all) => all.map((text): typeof seen.states => JSON.parse(text)))
  const common = Object.keys(first!).map(Number).filter((tick) => tick in second!)
  for (const tick of common) assert.deepEqual(first![tick], second![tick])
  assert.ok(Object.values(first![common.at(-1)!]!.fighters).some(({ wins }) => wins === 2))
  await ada.getByRole("heading", { name: "You win" }).waitFor()
  await bo.getByRole("heading", { name: "Ada wins" }).waitFor()
  assert.deepEqual(tabs.flatMap(({ errors }) => errors), [])
}

/** Opens a page in a new home, whose line adds this delay in each direction. */
export const visit = async (internet: Internet, delayMs: number, url: string): Promise<Tab> => {
  const { machine } = await internet.addHome("port-restricted", { delayMs })
  return (await startBrowser(machine))(url, {
    isSmooth: true,
    prepare: (page) => page.setViewportSize({ width: 320, height: 320 })
  })
}
