/** One evening of the `party` template, with a TV and three phones. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { eventually } from "../process/nodes.ts"
import { press } from "./tabs.ts"

export const tvSize = { width: 1280, height: 720 }
export const phoneSize = { width: 390, height: 760 }

export interface Venue {
  /** Opens the start screen for the TV or a player, or else this link. */
  readonly open: (who: string, link?: string) => Promise<Page>
  readonly needsAdmission: boolean
  /** Kills the host with this name. Resolves to the TV, which may be a new one. */
  readonly kill: (host: string, tv: Page, link: string) => Promise<Page>
  /** Runs while the TV shows the first drawing and some guesses. */
  readonly onGuesses?: (tv: Page) => Promise<unknown>
}

type Line = ReadonlyArray<readonly [x: number, y: number]>
const walls: Line = [[25, 50], [25, 85], [75, 85], [75, 50], [25, 50]]
const roof: Line = [[18, 55], [50, 18], [82, 55]]
const door: Line = [[44, 85], [44, 65], [56, 65], [56, 85]]

/** Draws a line, in per cent of the paper, with a finger or the mouse. `midway` runs while the pen is down. */
const draw = async (page: Page, tool: "finger" | "mouse", line: Line, midway = async () => {}): Promise<void> => {
  const box = (await page.locator(".easel").boundingBox())!
  const session = await page.context().newCDPSession(page)
  for (const [index, [right, down]] of line.entries()) {
    const [x, y] = [box.x + box.width * right / 100, box.y + box.height * down / 100]
    if (tool === "finger") {
      await session.send("Input.dispatchTouchEvent", {
        type: index ? "touchMove" : "touchStart",
        touchPoints: [{ x, y }]
      })
    } else await page.mouse.move(x, y).then(() => index === 0 ? page.mouse.down() : undefined)
    if (index === 1) await midway()
  }
  await (tool === "mouse"
    ? page.mouse.up()
    : session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] }))
}

/** Waits until the page shows exactly these lines. It repeats the first point of each. */
const shows = (page: Page, ...lines: ReadonlyArray<Line>) =>
  eventually(`${lines.length} lines on the paper`, async () => {
    const shown = await page.locator("polyline").evaluateAll((all: Array<SVGPolylineElement>) =>
      all.map(({ points }) => [...points].slice(1).map(({ x, y }) => [Math.round(x / 10), Math.round(y / 10)]))
    )
    return JSON.stringify(shown) === JSON.stringify(lines) || null
  }, { timeoutMs: 40_000 })

export const guess = async (page: Page, text: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Your guess" }).fill(text)
  await press(page, "Guess")
}

export const pickWord = async (page: Page): Promise<string> => {
  await page.locator(".choosing button").last().click()
  await page.locator(".easel").waitFor()
  return (await page.locator(".word").textContent())!
}

export const enter = async (page: Page, name: string, code?: string): Promise<void> => {
  if (code !== undefined) await page.getByRole("textbox", { name: "Room code" }).fill(code)
  await page.getByRole("textbox", { name: "Your name" }).fill(name)
  await press(page, "Join")
}

const joinByCode = async ({ needsAdmission }: Venue, tv: Page, phone: Page, name: string): Promise<void> => {
  await enter(phone, name, (await tv.locator(".invite .code", { hasText: "-" }).textContent())!.toLowerCase())
  if (needsAdmission) {
    const check = (await phone.locator(".check").textContent())!
    await tv.locator(".guests section", { hasText: name }).getByText(check).waitFor()
    await press(tv, "Yes, let them in")
  }
  await tv.locator(".people li", { hasText: name }).waitFor()
}

/** Ada and Bo join by code and start one round. Dev joins by the QR code's link, and Ada removes him. */
const gather = async (venue: Venue) => {
  const [tv, ada, bo] = [await venue.open("TV"), await venue.open("Ada"), await venue.open("Bo")]
  await press(tv, "Start a game on this TV")
  await enter(ada, "Ada", "K7M-4QX")
  await ada.getByRole("alert").getByText(/Check the (TV|code)/).waitFor()
  await joinByCode(venue, tv, ada, "Ada")
  await joinByCode(venue, tv, bo, "Bo")
  const link = (await tv.locator(".invite img").getAttribute("data-link"))!
  const dev = await venue.open("Dev", link)
  await enter(dev, "Dev")
  await press(bo, "Unicorn")
  await press(ada, "1")
  await tv.getByText("1 round ·").waitFor()
  await tv.locator(".roster li", { hasText: "Bo" }).getByRole("img", { name: "Unicorn" }).waitFor()
  await dev.locator(".roster").waitFor()
  await bo.reload()
  await press(bo, "Ready")
  assert.equal(await bo.getByRole("button", { name: /^Remove/ }).count(), 0)
  ada.once("dialog", (dialog) => void dialog.accept())
  await press(ada, "Remove Dev")
  await dev.getByText("You were removed from this game.").waitFor()
  await dev.close()
  return { tv, ada, bo, link }
}

/** Plays a match in which the host dies in the middle of a stroke, and starts another. Resolves to the final scores. */
export const playParty = async (venue: Venue) => {
  const { ada, bo, link, tv: firstTv } = await gather(venue)
  const cleo = await venue.open("Cleo")
  let tv = firstTv
  await press(ada, "Ready")
  await ada.locator(".choosing button").first().waitFor()
  const word = await pickWord(ada)
  await draw(ada, "finger", walls)
  await joinByCode(venue, tv, cleo, "Cleo")
  await shows(cleo, walls)
  await press(ada, "Red")
  await draw(ada, "finger", roof, async () => {
    await shows(tv, walls, roof.slice(0, 2))
    const host = (await bo.locator("#status").getAttribute("data-host"))!
    tv = await venue.kill(host, tv, link)
  })
  await draw(ada, "finger", door)
  for (const page of [tv, ada, bo, cleo]) await shows(page, walls, roof, door)

  await guess(cleo, "a shed")
  await guess(cleo, `${word}s`)
  await cleo.getByText("So close!").waitFor()
  await guess(bo, word.toUpperCase())
  await tv.locator(".guesses", { hasText: "Bo got it!Cleo a shed" }).waitFor()
  for (const page of [tv, bo, cleo]) assert.ok(!(await page.locator("main").innerText()).includes(word))
  await venue.onGuesses?.(tv)
  // Start waiting first, because the word is revealed only briefly.
  await Promise.all([tv.locator(".word", { hasText: word }).waitFor(), guess(cleo, word)])

  for (const [drawer, ...others] of [[bo, ada, cleo], [cleo, bo, ada]] as const) {
    const next = await pickWord(drawer)
    await draw(drawer, "mouse", door)
    await shows(tv, door)
    for (const page of others) await guess(page, next)
  }
  const places = tv.locator(".podium li")
  await places.nth(2).waitFor()
  const [names, scores] = [await places.locator(".name").allTextContents(), await places.locator("b").allTextContents()]
  for (const page of [ada, bo, cleo]) await press(page, "Play again")
  await tv.getByText("Ada is picking a word…").waitFor()
  assert.deepEqual(await tv.locator(".scores b").allTextContents(), ["0", "0", "0"])
  return names.map((name, index) => ({ name, points: Number(scores[index]) }))
}
