/** The relay demo in a real browser, with a real relay. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { eventually, Run } from "../process/nodes.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

interface Measured {
  readonly error: number
  readonly jump: number
  readonly received: number
}

const measured = (page: Page): Promise<Measured> =>
  page.evaluate("window.__relayDemo ?? { error: 0, jump: 0, received: 0 }") as Promise<Measured>

const turn = (page: Page, name: string, value: number): Promise<void> =>
  page.locator(`input[name=${name}]`).evaluate((input, to) => {
    const range = input as HTMLInputElement
    range.value = String(to)
    range.dispatchEvent(new Event("input", { bubbles: true }))
  }, value)

describe.skipIf(findChromium() === null)("hostless demo relay", () => {
  const { atEnd, open } = browsing()

  const start = async (): Promise<string> => {
    const demo = new Run(["demo", "relay"], { GAME_IP: "127.41.10.1" })
    atEnd(async () => {
      demo.signal("SIGTERM")
      assert.strictEqual((await demo.end()).code, 0)
    })
    return demo.firstLine()
  }

  it("shows relayed circles, with a smaller error for the better smoothing methods", async () => {
    const { errors, page } = await open(await start(), { viewport: { width: 1280, height: 900 } })
    await eventually("circles", async () => (await measured(page)).received > 60 || null)
    await turn(page, "lossPercent", 0)
    await turn(page, "jitterMs", 0)
    const settled = async (method: string): Promise<number> => {
      await page.getByText(method, { exact: true }).click()
      await page.locator("#state", { hasText: method }).waitFor()
      const from = (await measured(page)).received
      await eventually("more circles", async () => (await measured(page)).received > from + 120 || null)
      return (await measured(page)).error
    }
    const late = await settled("interpolation")
    const combined = await settled("combined")
    assert.isBelow(combined, late / 2)
    await turn(page, "lagMs", 500)
    const slow = await settled("latest")
    assert.isAbove(slow, 100)
    assert.strictEqual(await page.locator(".uplot canvas").count(), 1)
    assert.deepStrictEqual(errors, [])
  })

  it("works at its root, and keeps two windows apart", async () => {
    const root = new URL("/", await start()).href
    const first = await open(root)
    await eventually("circles", async () => (await measured(first.page)).received > 60 || null)
    const second = await open(root)
    await eventually("circles", async () => (await measured(second.page)).received > 60 || null)
    // The other window's clock would make one of the latencies negative.
    for (const { page } of [first, second]) assert.match((await page.locator("#trip").textContent())!, /^\d+ ms$/)
    // A socket that the page's server left open would keep the process from ending.
    await first.page.evaluate(() => new Promise((done) => new WebSocket("/").addEventListener("close", done)))
  })

  it("fits a phone and responds to touch", async () => {
    const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2 }
    const { errors, page } = await open(await start(), phone)
    await eventually("circles", async () => (await measured(page)).received > 30 || null)
    assert.isTrue(await page.evaluate(() => document.documentElement.scrollWidth <= 390), "wider than the phone")
    await page.getByText("history", { exact: true }).tap()
    await page.locator("#state", { hasText: "history" }).waitFor()
    assert.deepStrictEqual(errors, [])
  })
})
