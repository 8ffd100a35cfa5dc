/** A template that brings its own app, built and played in two pages while its nodes are killed. */
import { strict as assert } from "node:assert"
import type { BrowserContextOptions } from "playwright-core"
import { onTestFinished } from "vitest"
import { complete } from "../process/commands.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, eventually, Lan, split, untilAll } from "../process/nodes.ts"
import type { Browsing } from "./browsing.ts"
import { type AppTemplate, installScripted } from "./scriptedTemplates.ts"
import { sitDown } from "./templatePages.ts"
import { crash } from "./templateProject.ts"

export const desktop: BrowserContextOptions = { viewport: { width: 1280, height: 800 }, colorScheme: "dark" }
const phone: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

export const until = (what: string, holds: () => Promise<boolean>): Promise<true> =>
  eventually(what, async () => await holds() || null, { timeoutMs: 120_000 })

/** Runs `npm run lan` three times, and opens one page on a follower and one on the host. */
export const onThreeNodes = async ({ open }: Browsing, template: AppTemplate) => {
  const project = await installScripted(template)
  await complete(project, "npm", "run", "build")
  const lan = new Lan()
  const launcher = ["setsid", "npm", "run", "lan", "--silent", "--prefix", project, "--"] as const
  const started = lan.startAll(3, { launcher, command: ["--headless", "--no-preempt"], env: relaxed() })
  onTestFinished(async () => void await Promise.all(lan.nodes.map(crash)))
  const nodes = await started
  const { host, others: [follower, last] } = split(nodes, await untilAll("one host", nodes, agreed))
  const [ada, bo] = await Promise.all([open(follower!.page, desktop), open(host.page, phone)])
  await sitDown(ada.page, "Ada")
  await sitDown(bo.page, "Bo")

  /** Kills Ada's node and then the host. After each, `check` runs once both browsers are connected again. */
  const failOver = async (check: () => Promise<void>): Promise<void> => {
    for (const victim of [follower!, host]) {
      await crash(victim)
      const alive = nodes.filter(({ running }) => running)
      await untilAll("both players to be back on a live node", alive, (status, all) =>
        agreed(status, all) &&
        ["Ada", "Bo"].every((name) => status.players.some((player) => player.name === name && !player.away)))
      for (const { page } of [ada, bo]) {
        await page.locator("#status[data-state=connected]", { hasText: (victim === host ? last! : host).name })
          .waitFor()
      }
      await check()
    }
    assert.deepEqual([...ada.errors, ...bo.errors].filter((error) => !error.includes("net::ERR_")), [])
  }
  return { ada: ada.page, bo: bo.page, failOver, last: last! }
}
