/** The choice of Pong's lag compensation in the lobby. */
import { assert, describe, it } from "vitest"
import { Lan } from "../process/nodes.ts"
import { browsing, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

describe.skipIf(findChromium() === null)("the lobby of Pong", () => {
  const { atEnd, open } = browsing({ webgl: false })

  it("opens a room with lag compensation, without it, or leaves that to the host", async () => {
    const net = new Lan()
    atEnd(() => Promise.all(net.nodes.map((node) => node.kill())))
    const [server] = await net.startAll(1, { command: ["serve"] })
    for (const [label, lagMs] of [["on", 150], ["off", 0], ["automatic", undefined]] as const) {
      const { errors, page } = await open(server!.page)
      await page.getByLabel("Name", { exact: true }).fill("Mia")
      await page.locator(".room-new").getByRole("radio").check()
      await page.getByLabel("Name of the new room").fill(label)
      const choice = page.locator(".room-options label", { hasText: "Lag compensation" }).getByRole("combobox")
      await choice.selectOption({ label: "on" })
      await choice.selectOption({ label })
      await page.getByRole("button", { name: "Play", exact: true }).click()
      const { options } = await until(page, ({ rooms }, name) => rooms.find(({ room }) => room === name), label)
      assert.strictEqual(options!["lagMs"], lagMs)
      assert.deepStrictEqual(errors, [])
      await page.close()
    }
  })
})
