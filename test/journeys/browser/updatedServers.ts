/** Servers that restart with another version of a template's game, and players on its page. */
import type { Page } from "playwright-core"
import { eventually, type Lan, RealNode, temporaryDirectory } from "../process/nodes.ts"
import { enter } from "./partyTemplate.ts"
import { press } from "./tabs.ts"
import { handOf, sitDown } from "./templatePages.ts"

export const desktop = { viewport: { width: 1280, height: 720 } }
export const phone = { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true }
export const updated = ["version: 1,", "version: 2, migrations: { 1: (state) => state },"] as const

/** Returns a function that starts the server, or restarts it with the files as they are now. */
export const server = (lan: Lan, name: string, ...files: ReadonlyArray<string>) => {
  const data = temporaryDirectory()
  const address = lan.nextAddress()
  const place = ["--ip", address, "--http-port", "8080", "--cluster", lan.cluster, "--data-dir", data]
  const args = ["serve", ...files, ...place, "--discovery-port", `${lan.discoveryPort}`, "--share"]
  let running: RealNode | undefined
  return async (): Promise<RealNode> => {
    running?.signal("SIGTERM")
    await running?.end()
    return running = await new RealNode(name, address, args, {}).up()
  }
}

export const seatsAt = (at: RealNode, count: number) =>
  eventually(`${count} players`, async () => {
    const present = (await at.status()).players.filter(({ away }) => !away)
    return present.length === count ? present.map(({ name, room, seat }) => [room, seat, name]) : null
  })

/** Seats Ada and Bo. Returns a function that reads what must be the same after the update. */
type Play = (ada: Page, bo: Page, link: string) => Promise<() => Promise<unknown>>

export const plays: Record<string, Play> = {
  arena: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    return () => Promise.all([ada, bo].map((page) => page.locator("#scores .self").getAttribute("data-seat")))
  },
  cards: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    for (const page of [ada, bo]) await page.getByRole("button", { name: /ready/i }).click()
    // A player whose turn times out draws more cards.
    const dealt = await Promise.all([ada, bo].map(handOf))
    return () =>
      Promise.all([ada, bo].map(async (page, at) => (await handOf(page)).filter((card) => dealt[at]!.includes(card))))
  },
  duel: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    for (const page of [ada, bo]) await press(page, "Ready")
    return async () => {
      await bo.locator("#bars").waitFor()
      return bo.locator(".fighter b").allTextContents()
    }
  },
  party: async (ada, bo, link) => {
    const tv = await ada.context().newPage()
    await tv.goto(link)
    await press(tv, "Start a game on this TV")
    const code = () => tv.locator(".invite .code", { hasText: "-" }).textContent()
    await enter(ada, "Ada", (await code())!)
    await enter(bo, "Bo", (await code())!)
    return code
  },
  swarm: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    // A wild shoal may catch a player meanwhile.
    return () => Promise.all([ada, bo].map((page) => page.locator("#size:visible, #caught:visible").waitFor()))
  }
}
