/** Runs five nodes in the lab and times them from inside the page. */
import { Effect } from "effect"
import type * as Playwright from "playwright-core"
import * as StaticPage from "../../src/layers/http/assets/StaticPage.ts"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Chromium from "../Chromium.ts"

const playMs = 15_000
const pastMs = 300_000

interface Traced {
  readonly name: string
  readonly tid: number
  /** Microseconds. */
  readonly ts: number
  readonly dur?: number
}

/** The main thread's script time per frame, in milliseconds. */
const scriptByFrame = (events: ReadonlyArray<Traced>): ReadonlyArray<number> => {
  const { tid } = events.find(({ name }) => name === "FireAnimationFrame")!
  const frames = [0]
  let endedAt = 0
  for (const { dur = 0, name, ts } of events.filter((event) => event.tid === tid).sort((a, b) => a.ts - b.ts)) {
    if (name === "Commit") frames.push(0)
    if (ts < endedAt || !["FireAnimationFrame", "FunctionCall", "RunMicrotasks"].includes(name)) continue
    frames[frames.length - 1]! += dur / 1_000
    endedAt = ts + dur
  }
  return frames
}

const measure = async (browser: Playwright.Browser, address: string) => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
  const shownMs = async () => 1_000 * parseFloat((await page.getByRole("timer").textContent())!)
  const timed = async (toMs: number, go: () => Promise<unknown>) => {
    const beganMs = performance.now()
    await go()
    await page.waitForFunction(
      (ms) => Math.abs(1_000 * parseFloat(document.querySelector(".now")?.textContent ?? "") - ms) < 5,
      toMs,
      { timeout: 0, polling: toMs === pastMs ? 200 : "raf" }
    )
    await page.evaluate(() => new Promise(requestAnimationFrame))
    return Math.round(performance.now() - beganMs)
  }
  const opensMs = await timed(100, () => page.goto(`${address}#scenario=nodes+5&at=100`))
  await page.keyboard.press("Space")
  await page.waitForTimeout(2_000)
  await browser.startTracing(page, {
    categories: ["devtools.timeline", "disabled-by-default-devtools.timeline", "v8.execute"]
  })
  const fromMs = await shownMs()
  const beganMs = performance.now()
  await page.waitForTimeout(playMs)
  const pace = (await shownMs() - fromMs) / (performance.now() - beganMs)
  const frames = scriptByFrame(JSON.parse(`${await browser.stopTracing()}`).traceEvents).toSorted((a, b) => a - b)
  Figures.progress(0, 1, "computing five minutes")
  const computesMs = await timed(pastMs, () => page.goto(`${address}#scenario=nodes+5&at=${pastMs}`))
  const jumps = []
  for (let toMs = 5_000; toMs < pastMs; toMs += 30_000) {
    jumps.push(await timed(toMs, () => page.getByLabel("Time").fill(`${toMs}`)))
  }
  const playsOnFromMs = await shownMs()
  const playsOnMs = await timed(playsOnFromMs, async () => {
    await page.getByRole("button", { name: /^Kill/ }).click()
    await page.getByRole("progressbar").waitFor()
    await page.getByRole("progressbar").waitFor({ state: "hidden", timeout: 0 })
  })
  return {
    "from the address to five running nodes, ms": opensMs,
    "simulated seconds a second, at 1×": pace.toFixed(2),
    "frames a second": Math.round(1_000 * frames.length / playMs),
    "script a frame at p95, ms": frames[Math.floor(0.95 * frames.length)]!.toFixed(1),
    "the slowest of ten jumps within five minutes, ms": Math.max(...jumps),
    "playing on from a past moment, ms for each 30 s before it": Math.round(playsOnMs * 30_000 / playsOnFromMs),
    "30 simulated seconds from the seed, ms": Math.round(computesMs * 30_000 / pastMs)
  }
}

export const inBrowser = Effect.scoped(Effect.gen(function*() {
  const address = yield* StaticPage.serve("dist/lab", "index.html", "127.0.0.1", 0)
  const browser = yield* Chromium.launch()
  return yield* Effect.promise(() => measure(browser, address))
}))
