/**
 * A template that brings its own app, as a user gets it: created outside the checkout, installed, built and played in
 * two browsers while nodes are killed. `npm run illustrations` also takes the templates' pictures with it.
 */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { BrowserContextOptions } from "playwright-core"
import { beforeAll, onTestFinished, test } from "vitest"
import { complete, quietly, root, sharedDirectory } from "../process/commands.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, eventually, Lan, node, program, Run, split, untilAll } from "../process/nodes.ts"
import { browsing, type Opened } from "./browsing.ts"
import { sitDown } from "./templatePages.ts"

export const pictures = join(root, process.env["npm_lifecycle_event"] === "illustrations" ? "" : "test-results")
const desktop: BrowserContextOptions = { viewport: { width: 1280, height: 800 }, colorScheme: "dark" }
const phone: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

export const until = (what: string, holds: () => Promise<boolean>): Promise<true> =>
  eventually(what, async () => await holds() || null, { timeoutMs: 120_000 })

/** Kills npm and everything that it started. */
const crash = async (victim: Run): Promise<void> => {
  if (victim.running) process.kill(-victim.child.pid!, "SIGKILL")
  await victim.ended
}

/** Call this inside `describe`. It installs the template, and adds a test that runs the template's own checks. */
export const templateApp = (template: string) => {
  const [first, second] = [browsing(), browsing()]
  const directory = sharedDirectory()

  beforeAll(async () => {
    await complete(directory, node, program, "new", template, "--template", template)
    for (const args of [quietly, ["run", "build"]]) await complete(join(directory, template), "npm", ...args)
  }, 600_000)

  test(`${template} passes its tests and a simulation`, async () => {
    assert.match(await complete(join(directory, template), "npm", "test"), /[1-9]\d* passed/)
    await complete(join(directory, template), "npm", "run", "simulate", "--", "--seed", "1", "--duration", "15s")
  })

  /** Starts `npm run dev`, and takes a seat on its page. */
  const develop = async (): Promise<Opened> => {
    const launcher = ["setsid", "npm", "run", "dev", "--prefix", join(directory, template), "--"] as const
    const vite = new Run(["--host", "127.0.0.1", "--port", "0"], {}, launcher)
    onTestFinished(() => crash(vite))
    const url = await eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null)
    const opened = await first.open(url, desktop)
    await sitDown(opened.page, "Ada")
    return opened
  }

  /** Runs `npm start` three times, and opens one browser on a follower and one on the host. */
  const start = async () => {
    const project = join(directory, template)
    const lan = new Lan()
    const launcher = ["setsid", "npm", "start", "--silent", "--prefix", project, "--"] as const
    const started = lan.startAll(3, { launcher, command: ["--headless", "--no-preempt"], env: relaxed() })
    onTestFinished(async () => void await Promise.all(lan.nodes.map(crash)))
    const nodes = await started
    const { host, others: [follower, last] } = split(nodes, await untilAll("one host", nodes, agreed))
    const [ada, bo] = await Promise.all([first.open(follower!.page, desktop), second.open(host.page, phone)])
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

  return { develop, first, start }
}
