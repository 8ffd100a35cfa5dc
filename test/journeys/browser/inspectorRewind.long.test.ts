/** The templates in the inspector's frames. */
import { isDeepStrictEqual } from "node:util"
import { describe, expect, test } from "vitest"
import { browsing, comes } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { desktop, drawCards, handsIn, inspectTemplate, press, startMatch } from "./inspector.ts"

describe.skipIf(findChromium() === null)("rewinding in the inspector (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  test("cards shows the hands of five moves ago in three frames, and continues differently", async () => {
    const { page } = await open(await inspectTemplate("cards"), desktop)
    const frames = await startMatch(page, ["Ada", "Bo", "Cleo"])
    const shows = (what: string, hands: unknown) =>
      comes(what, async () => isDeepStrictEqual(await handsIn(frames), hands))
    const history = await drawCards(frames, 7)
    for (let move = 6; move >= 2; move--) {
      await press(page, "Previous move")
      await shows(`the hands after move ${move}`, history[move])
    }
    await page.screenshot({ path: "test-results/inspector-cards.png" })
    const [saved] = await Promise.all([page.waitForEvent("download"), press(page, "Save the position")])

    await press(page, "Play on")
    await page.getByRole("button", { name: "Pause" }).waitFor()
    const [ada, bo, [card, ...cleo]] = history[2]
    await frames[2].getByRole("button", { name: card! }).press("Enter")
    await press(frames[2], "♥")
    for (const frame of frames) await frame.getByText("Cleo claims an eight and asks for ♥").waitFor()
    await shows("the hands after the claim", [ada, bo, cleo])

    await page.getByLabel("Load a file").setInputFiles(await saved.path())
    await shows("the saved hands", history[2])
    await page.reload()
    await shows("the same hands after a reload", history[2])
    expect(await page.locator("iframe").count()).toBe(3)
  })

  test("another dev server opens a saved position with a frame for each seat", async () => {
    const { page } = await open(await inspectTemplate("cards"), desktop)
    const [, hands] = await drawCards(await startMatch(page, ["Ada", "Bo"]), 1)
    const [saved] = await Promise.all([page.waitForEvent("download"), press(page, "Save the position")])
    const file = await saved.path()
    await page.close()
    const { page: other } = await open(await inspectTemplate("cards"), desktop)
    await other.getByLabel("Load a file").setInputFiles(file)
    await other.getByText("Vacant seats: 2").waitFor()
    for (const [at, hand] of hands.entries()) {
      const frame = other.locator("iframe").nth(at).contentFrame()
      await frame.getByRole("textbox", { name: "Your name" }).fill(`Tester ${at}`)
      await press(frame, "Play")
      await comes("a saved hand on another dev server", async () => isDeepStrictEqual(await handsIn([frame]), [hand]))
    }
  })

  test("party opens a room of its own, in which the inspector takes back a player's choice", async () => {
    const { page } = await open(await inspectTemplate("party"), desktop)
    const [tv, phone] = [0, 1].map((at) => page.locator("iframe").nth(at).contentFrame())
    await press(tv, "Start a game on this TV")
    const room = await page.getByRole("heading", { name: "code--" }).textContent()
    await press(page, "Add a player")
    await phone.getByRole("textbox", { name: "Room code" }).fill(room!.slice("code--".length))
    await phone.getByRole("textbox", { name: "Your name" }).fill("Ada")
    await press(phone, "Join")
    await press(phone, "1")
    await tv.getByText("1 round ·").waitFor()
    await page.getByRole("option", { name: "joined Ada" }).click()
    await press(page, "Rewind to here")
    await tv.getByText(/\d rounds ·/).waitFor()
    await page.getByRole("tab", { name: "Send" }).click()
    await page.screenshot({ path: "test-results/inspector-party.png" })
  })

  test("duel takes back a hit in both frames, and the fight continues", async () => {
    const { page } = await open(await inspectTemplate("duel"), desktop)
    const frames = await startMatch(page, ["Ada", "Bo"])
    const healthOf = (side: number) =>
      Promise.all(
        frames.map((frame) =>
          frame.locator(".fighter").nth(side).evaluate((bar) => parseFloat(bar.style.getPropertyValue("--health")))
        )
      )
    const hit = async (side: number, towards: string) => {
      await press(page, "Play on")
      await frames[side].locator("canvas").click()
      await page.keyboard.down(towards)
      await comes("a hit", async () => {
        await page.keyboard.press("KeyJ", { delay: 200 })
        await page.waitForTimeout(400)
        return (await healthOf(1 - side)).every((health) => health < 100)
      })
      await page.keyboard.up(towards)
    }
    await page.getByRole("treeitem", { name: `phase: "fight"` }).waitFor()
    await press(page, "Pause")
    await page.getByRole("button", { name: "Play on" }).waitFor()
    const before = await page.getByRole("slider").inputValue()
    await hit(0, "KeyD")

    await page.getByRole("slider").fill(before)
    await comes("full health", async () => isDeepStrictEqual(await healthOf(1), [100, 100]))
    await page.getByRole("button", { name: "Play on" }).waitFor()
    await page.screenshot({ path: "test-results/inspector-duel.png" })
    await hit(1, "KeyA")
    expect(await healthOf(1)).toEqual([100, 100])
  })
})
