/** On a phone, nothing of any template is covered, and play needs no scrolling. `TEST_PICTURES=DIR` saves screenshots. */
import { strict as assert } from "node:assert"
import { join as path } from "node:path"
import type { Page } from "playwright-core"
import { describe, expect, test } from "vitest"
import { printed, runVite } from "../inspector/devProject.ts"
import { complete } from "../process/commands.ts"
import { node, program } from "../process/nodes.ts"
import { isDrawn, join } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { configure, entered, press, serveStatic, startBrowser, startGame, timeouts } from "./tabs.ts"
import { copyTemplate, handOf, sitDown } from "./templatePages.ts"
import { installTemplate } from "./templateProject.ts"

const phone = { width: 390, height: 664 }
const smallScreens = [
  { width: 360, height: 600, colorScheme: "light" },
  { width: 600, height: 360, colorScheme: "dark" }
] as const
const longNames = ["Wolfgang-Wilhelm", "Maximiliane Wurm"] as const
const pictures = process.env["TEST_PICTURES"]

/** Runs in the page. Returns the texts and controls that the shell's corner or the Network button overlaps. */
const covered = (): ReadonlyArray<string> => {
  const corner = document.getElementById("hostless-shell")?.shadowRoot!.querySelectorAll(".toast, .pinned, .notice")
  const parts = [...corner ?? [], ...document.querySelectorAll("body > details")]
  const covers = parts.map((part) => part.getBoundingClientRect())
  const isCovered = (element: Element, box: DOMRect): boolean => {
    if (element.closest(".only-heard, body > details") !== null) return false
    // Whatever is below the end of a scrolling box is out of sight anyway.
    let { bottom } = box
    for (let outer: Element | null = element; outer !== null; outer = outer.parentElement) {
      const { borderBottomWidth, overflowY, position } = getComputedStyle(outer)
      if (/auto|scroll/.test(overflowY)) {
        bottom = Math.min(bottom, outer.getBoundingClientRect().bottom - parseFloat(borderBottomWidth))
      }
      if (position === "fixed") break
    }
    return box.width > 2 && element.checkVisibility({ visibilityProperty: true }) &&
      covers.some((cover) =>
        Math.min(box.right, cover.right) > Math.max(box.left, cover.left) &&
        Math.min(bottom, cover.bottom) > Math.max(box.top, cover.top)
      )
  }
  const found: Array<string> = []
  for (const element of document.querySelectorAll("button, input, select, a, .panel, canvas")) {
    const box = element.getBoundingClientRect()
    const isBackdrop = element.tagName === "CANVAS" && box.height >= innerHeight
    if (!isBackdrop && isCovered(element, box)) found.push(element.outerHTML.slice(0, 80))
  }
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const range = document.createRange()
    range.selectNodeContents(text)
    if (isCovered(text.parentElement!, range.getBoundingClientRect())) found.push(text.textContent!)
  }
  return found
}

/** Runs in the page. Returns the pairs of panels that overlap. */
const overlapping = (): ReadonlyArray<string> => {
  const panels = Array.from(document.querySelectorAll("body > .panel, #hud > *")).filter((one) => one.checkVisibility())
  return panels.flatMap((panel, at) => {
    const box = panel.getBoundingClientRect()
    return panels.slice(at + 1).filter((other) => {
      const { bottom, left, right, top } = other.getBoundingClientRect()
      return left < box.right && right > box.left && top < box.bottom && bottom > box.top
    }).map((other) => `#${panel.id} overlaps #${other.id}`)
  })
}

/** Runs in the page. Returns the controls that are not wholly on the screen, or that something else covers. */
const outOfReach = (mayScroll: boolean): ReadonlyArray<string> =>
  Array.from(document.querySelectorAll("button, input, select, .paper")).filter((control) => {
    if (!control.checkVisibility({ visibilityProperty: true }) || control.closest("[inert]") !== null) return false
    // The list of players in party continues below the game.
    if (!mayScroll && control.closest(".people") !== null) return false
    if (mayScroll) control.scrollIntoView({ block: "center" })
    const { bottom, height, left, right, top, width } = control.getBoundingClientRect()
    // Cards overlap, but their left edge shows.
    const hit = document.elementFromPoint(left + Math.min(8, width / 2), top + height / 2)
    const isOnScreen = left >= -1 && top >= -1 && right <= innerWidth + 1 && bottom <= innerHeight + 1
    const card = control.closest(".card:has(.card-half)")?.getBoundingClientRect()
    return !isOnScreen || right > (card?.right ?? Infinity) ||
      !(control.contains(hit) || hit?.contains(control) || hit?.closest("label")?.contains(control))
  }).map((control) => control.outerHTML.slice(0, 80))

/** Forms and lobbies may scroll, and so may the built-in page's side panels. */
const mayScroll = (name: string): boolean => /-join$|-lobby$|^tick$/.test(name)

const checkSmallScreens = async (page: Page, name: string): Promise<void> => {
  const before = page.viewportSize()!
  const showNotices = (display: string) =>
    page.locator(".toasts").evaluateAll((all, to) => all.forEach((toasts) => toasts.style.display = to), display)
  await showNotices("none")
  const found: Array<string> = []
  for (const { colorScheme, ...size } of smallScreens) {
    await page.setViewportSize(size)
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" })
    await isDrawn(page)
    if (pictures !== undefined) await page.screenshot({ path: path(pictures, `${name}-${size.width}.png`) })
    const flaws = [
      ...await page.evaluate(covered),
      ...await page.evaluate(overlapping),
      ...await page.evaluate(outOfReach, mayScroll(name))
    ]
    found.push(...flaws.map((flaw) => `${name} at ${size.width} px: ${flaw}`))
  }
  expect.soft(found).toEqual([])
  await showNotices("")
  await page.setViewportSize(before)
}

const check = async (page: Page, name: string): Promise<void> => {
  if (name !== "party-tv") await checkSmallScreens(page, name)
  // A notice of three lines, which needs no real fault.
  await page.evaluate(() =>
    dispatchEvent(
      new SecurityPolicyViolationEvent("securitypolicyviolation", {
        disposition: "enforce",
        effectiveDirective: "connect-src"
      })
    )
  )
  await page.locator(".toast").first().waitFor()
  await page.waitForFunction(() =>
    parseFloat(document.documentElement.style.getPropertyValue("--hostless-corner-height")) > 50
  )
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme })
    if (pictures !== undefined) {
      await page.waitForTimeout(1_000).then(() =>
        page.screenshot({ path: path(pictures, `${name}-${colorScheme}.png`) })
      )
    }
    assert.deepEqual(await page.evaluate(covered), [], name)
  }
}

/** Builds the site, and returns a function that opens it, or a link, on a phone. */
const siteOf = async (project: string, game: string) => {
  await complete(project, node, program, "build", game)
  const site = path(project, "dist-web")
  configure(site, { timeouts })
  const [url, open] = await Promise.all([serveStatic(site), startBrowser()])
  return async (link = url): Promise<Page> =>
    (await open(link, { isPhone: true, prepare: (page) => page.setViewportSize(phone) })).page
}

const apps: Readonly<Record<string, (open: (link?: string) => Promise<Page>) => Promise<void>>> = {
  blank: async (open) => {
    const page = await open()
    await startGame(page)
    await page.getByText("0 of 21").waitFor()
    await check(page, "blank")
  },
  ...Object.fromEntries(["arena", "swarm"].map((name) => [name, async (open: () => Promise<Page>) => {
    const page = await open()
    await startGame(page)
    await page.locator("#join").waitFor()
    await check(page, `${name}-join`)
    await sitDown(page, longNames[0])
    await page.locator("#scores .self").waitFor()
    await check(page, name)
    const isScoreCut = await page.locator("#scores .self").evaluate((row) => row.scrollWidth > row.clientWidth)
    assert.ok(!isScoreCut, "a long name has pushed its score out of sight")
  }])),
  duel: async (open) => {
    const page = await open()
    await startGame(page)
    await sitDown(page, longNames[0])
    await page.locator("#bots").waitFor()
    await check(page, "duel-lobby")
    await press(page, "Easy bot")
    await page.locator("#pad").waitFor()
    await check(page, "duel")
  },
  cards: async (open) => {
    const ada = await open()
    await sitDown(ada, longNames[0])
    const bo = await open(await startGame(ada))
    await sitDown(bo, longNames[1])
    await entered(bo)
    for (let bots = 0; bots < 3; bots++) await press(ada, "Add a bot")
    await ada.locator(".roster li").nth(4).waitFor()
    await check(ada, "cards-lobby")
    for (const page of [ada, bo]) await press(page, "Ready")
    await handOf(ada)
    await check(ada, "cards")
    // The chosen card must not return when the turn has timed out.
    const bluff = ada.locator(".hand .card:enabled:not(.fits)").first()
    await bluff.click()
    await checkSmallScreens(ada, "cards-claim")
    await ada.locator(".prompt", { hasText: "Waiting for" }).waitFor()
    await press(bo, "Draw a card")
    await ada.locator(".hand .card:enabled").first().waitFor()
    assert.equal(await ada.locator(".suit").count(), 0)
  },
  party: async (open) => {
    const tv = await open()
    await tv.getByText("For 2 to 30 players").waitFor()
    await tv.setViewportSize({ width: 1280, height: 720 })
    await press(tv, "Start a game on this TV")
    await tv.locator(".tv").waitFor()
    const phones = [await open(tv.url()), await open(tv.url())]
    for (const [at, page] of phones.entries()) {
      await page.getByRole("textbox", { name: "Your name" }).fill(longNames[at]!)
      await press(page, "Join")
      await page.getByRole("button", { name: "Ready", exact: true }).waitFor()
    }
    await check(phones[0]!, "party-lobby")
    for (const page of phones) await press(page, "Ready")
    const drawer = await Promise.any(
      phones.map((page) => page.locator(".choosing button").first().click().then(() => page))
    )
    await drawer.getByRole("button", { name: "Red" }).waitFor()
    for (const page of phones) await check(page, page === drawer ? "party-drawer" : "party-guesser")
    await check(tv, "party-tv")
  }
}

/** The templates that have a Network button in development, and how their first player begins to play. */
const inDevelopment: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  arena: (page) => page.locator("#scores .self").waitFor(),
  swarm: (page) => page.locator("#scores .self").waitFor(),
  duel: (page) => press(page, "Easy bot").then(() => page.locator("#pad").waitFor()),
  cards: async (page) => {
    await press(page, "Add a bot")
    await press(page, "Ready")
    await handOf(page)
  }
}

describe.skipIf(findChromium() === null)("the shell's corner (skipped without Chromium)", () => {
  test.each(Object.keys(apps))(
    "covers nothing of %s",
    async (name) => apps[name]!(await siteOf(copyTemplate(name), "./game.ts"))
  )

  test.each(Object.keys(inDevelopment))("has a Network button that covers nothing of %s", async (name) => {
    const vite = runVite(copyTemplate(name), ["--host", "127.0.0.1", "--port", "0"])
    const open = await startBrowser()
    const prepare = (page: Page) => page.setViewportSize(phone)
    const { page } = await open(await printed(vite, "Local:"), { isPhone: true, prepare })
    await sitDown(page, longNames[0])
    await inDevelopment[name]!(page)
    await page.getByText("Network", { exact: true }).waitFor()
    await checkSmallScreens(page, `${name}-dev`)
  })

  test("covers nothing of tick", async () => {
    const project = await installTemplate("tick")
    const page = await (await siteOf(project, "./game.js"))()
    await startGame(page)
    await page.locator(".lobby").waitFor()
    await check(page, "tick-join")
    await join(page, longNames[0])
    await check(page, "tick")
  })
})
