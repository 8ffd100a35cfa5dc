/** Golden data of a tab that plays `programs/dice` alone. As in `dice.ts`, every version must play on in the same way. */
import type { Page } from "playwright-core"
import { expect } from "vitest"
import type { TabRoom } from "../../src/browser/client/HostOptions.ts"
import { sleep } from "../journeys/process/nodes.ts"
import { type BrowserStorage, dump, restore } from "./browserStorage.ts"
import { type DiceKind, offsetOf } from "./deployment.ts"
import type { Client } from "./dice.ts"
import { checkpointMs, serveApp } from "./tabs.ts"

export const diceKinds: ReadonlyArray<DiceKind> = ["tick", "committed", "predicted"]

export interface SavedDiceTab {
  /** The fragment of the game's link. */
  readonly fragment: string
  readonly storage: BrowserStorage
  /** Set if the time until the data is opened counts as an outage, so the tab has no timer that becomes overdue. */
  readonly isOutage?: boolean
}

declare const joined: Promise<Client & Pick<TabRoom, "link">>

const seenIn = (page: Page) =>
  page.evaluate(async () => {
    const { connection, lobby, privateView, seat, view } = await joined
    return { node: connection.node, seat, lobby: lobby ?? null, view, privateView }
  })

const shown = (page: Page, text: string): Promise<void> =>
  page.evaluate(async (wanted) => {
    const room = await joined
    const untilMs = performance.now() + 90_000
    while (!room.view?.lines.some((line: string) => line.includes(wanted))) {
      if (performance.now() > untilMs) throw new Error(`No "${wanted}" in ${JSON.stringify(room.view)}.`)
      await new Promise((done) => setTimeout(done, 20))
    }
  }, text)

const move = (page: Page, name: string, ...args: ReadonlyArray<unknown>): Promise<void> =>
  page.evaluate(async (call) => (await joined).moves[call.name]!(...call.args), { name, args })

/** Serves the app, built with the checkout at `root`, to a new browser. */
export const diceApp = async (root: string, kind: DiceKind) => {
  const { blank, clear, openTab, site } = await serveApp(root, "dice")
  const open = (version: number, phase: "record" | "open", fragment = "") =>
    openTab(`${site}?kind=${kind}&version=${version}&offsetMs=${offsetOf(phase)}${fragment}`)

  const play = async (page: Page, word: string): Promise<void> => {
    if (kind !== "committed") await move(page, "look")
    await move(page, "roll", word)
    await shown(page, `rolls ${word}`)
  }

  return {
    /** Copies the storage while the tab still runs, as a crash would leave it. */
    record: async (): Promise<SavedDiceTab> => {
      const { page } = await open(1, "record")
      if (kind !== "committed") {
        await move(page, "team", "red")
        await page.evaluate(async () => (await joined).setReady())
        await expect.poll(() => page.evaluate(async () => (await joined).match?.stage), { timeout: 120_000 }).toBe(
          "playing"
        )
        await move(page, "wind", { key: "early", hours: 100 })
        await move(page, "wind", { key: "late", hours: 700 })
      }
      await play(page, "first")
      await sleep(checkpointMs)
      const fragment = new URL(await page.evaluate(async () => (await joined).link)).hash
      const storage = await dump(blank)
      await page.close()
      return { fragment, storage, isOutage: true }
    },
    /** Opens the storage with version 1 and with version 2, and returns what the player sees after more moves. */
    playOn: async ({ fragment, isOutage, storage }: SavedDiceTab) => {
      const seen = []
      for (const version of [1, 2]) {
        await clear()
        await restore(blank, storage)
        const { errors, page } = await open(version, "open", fragment)
        await shown(page, kind === "committed" || isOutage ? "rolls first" : "early rings")
        await play(page, "again")
        seen.push(await seenIn(page))
        expect(errors).toEqual([])
        await page.close()
      }
      return seen
    }
  }
}
