/** A replay in the page of a real node. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import * as Replay from "../../../src/core/diagnosis/replay/Replay.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import { history } from "../../../src/tools/simulation/BotMatch.ts"
import { Run, temporaryDirectory } from "../process/nodes.ts"
import { browsing, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const fileOf = (players: number) => Replay.encode(Gather, Replay.of(Gather, history(Gather, players, 1_800)))

describe.skipIf(findChromium() === null)("a replay", () => {
  const { open } = browsing()

  it("is controlled by keys, can be played from any point, and is replaced by a dropped file", async () => {
    const path = join(temporaryDirectory(), "match")
    writeFileSync(path, fileOf(3))
    const address = await new Run(["replay", "watch", path, "--headless", "--http-port", "0"]).ownerLink()
    const { errors, page } = await open(address, { viewport: { width: 390, height: 700 } })
    await page.locator(".replay-mark-host").waitFor()
    for (const [key, tick] of [["End", 1_800], [",", 1_799], ["ArrowLeft", 1_499], ["p", 1_200]] as const) {
      await page.keyboard.press(key)
      await until(page, ({ view }, at) => view?.clock === at, tick)
    }
    await page.getByText("The host crashes and another node takes over").waitFor()

    await page.getByLabel("Play from here").selectOption("as Bo")
    const { acknowledged: [before] } = await until(page, ({ inputs }) => inputs)
    await page.keyboard.down("ArrowDown")
    await until(page, ({ inputs }, number) => inputs!.acknowledged[0] > number, before)
    assert.deepEqual(await known(page, ({ inputs, seat }) => [seat, inputs!.disputed]), [2, 0])
    await page.getByRole("button", { name: "Back to the replay" }).click()
    await until(page, ({ seat, view }) => seat === null && view?.clock === 1_200)
    assert.isEmpty(errors)

    const drop = (bytes: Iterable<number>) =>
      page.evaluate((all) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File([Uint8Array.from(all)], "match"))
        dispatchEvent(new DragEvent("drop", { dataTransfer }))
      }, [...bytes])
    await drop([1, 2, 3])
    await page.getByText("The file is not a peer's replay").waitFor()
    await drop(fileOf(1))
    await until(page, ({ view }) => Object.keys(view!.seats).length === 1)
  })
})
