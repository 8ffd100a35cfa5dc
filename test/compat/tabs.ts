/** Golden data of browser tabs: `programs/tab` is bundled with a checkout, and plays in Chromium. */
import { build } from "esbuild"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { expect } from "vitest"
import type { TabRoom } from "../../src/browser/client/HostOptions.ts"
import { serveStatic, startBrowser } from "../journeys/browser/tabs.ts"
import { sleep } from "../journeys/process/nodes.ts"
import { type BrowserStorage, dump, restore } from "./browserStorage.ts"
import { programsFor } from "./golden.ts"

export const orderings = ["tick", "committed"] as const
export type Ordering = typeof orderings[number]

/** Long enough for a checkpoint, which the journal writes every 10 s. */
export const checkpointMs = 12_000

declare const joined: Promise<TabRoom>

/** What must survive. The node's name contains the start of its id. */
const essentials = (page: Page) =>
  page.evaluate(async () => {
    const { connection, players, seat, view } = await joined
    return { node: connection.node, seat, players: players.map((player) => `${player.seat} ${player.name}`), view }
  })

export interface SavedTab {
  /** The game's link, relative to the site. */
  readonly link: string
  readonly expected: Awaited<ReturnType<typeof essentials>>
  readonly storage: BrowserStorage
}

/** Two tabs of one game, each of which has stored that the other was present. */
export interface SavedPair extends Omit<SavedTab, "expected"> {
  readonly expected: ReadonlyArray<SavedTab["expected"]>
}

const essentialsBySeat = async (pages: ReadonlyArray<Page>) =>
  (await Promise.all(pages.map(essentials))).sort((a, b) => a.seat! - b.seat!)

/** Adds more points than the player has so far, and waits until the tab shows them. */
const score = (page: Page, points: number): Promise<void> =>
  page.evaluate(async (more) => {
    const room = await joined
    await room.moves["add"]!(more)
    while (!(room.view.scores[room.seat!] >= more)) await new Promise((done) => setTimeout(done, 20))
  }, points)

/** Serves an app in `programs/`, built with the checkout at `root`, to a new browser. `blank` is an empty page of its site. */
export const serveApp = async (root: string, app: "dice" | "tab") => {
  const project = programsFor(root)
  const outdir = join(project, "site")
  const entryPoints = ["page.js", "worker.js"].map((name) => join(project, app, name))
  await build({ entryPoints, outdir, bundle: true, format: "esm", logLevel: "error" })
  writeFileSync(join(outdir, "index.html"), `<script type="module" src="page.js"></script>`)
  writeFileSync(join(outdir, "blank.html"), "")
  const [site, openTab] = await Promise.all([serveStatic(outdir), startBrowser()])
  const { page: blank } = await openTab(`${site}blank.html`)

  const clear = () =>
    blank.evaluate(async () => {
      localStorage.clear()
      for (const { name } of await indexedDB.databases()) {
        await new Promise((done) => indexedDB.deleteDatabase(name!).addEventListener("success", done))
      }
    })
  return { blank, clear, openTab, site }
}

export const tabApp = async (root: string) => {
  const { blank, clear, openTab, site } = await serveApp(root, "tab")

  const begin = async (ordering: Ordering) => {
    await clear()
    const { page } = await openTab(`${site}?${ordering}`)
    for (const points of [1, 20, 300]) await score(page, points)
    return { page, link: (await page.evaluate(async () => (await joined).link)).slice(site.length) }
  }

  return {
    /**
     * Plays a few moves in a new game. Returns a function that copies the storage while the tab still runs, as a crash
     * would leave it.
     */
    play: async (ordering: Ordering): Promise<() => Promise<SavedTab>> => {
      const { link, page } = await begin(ordering)
      return async () => ({ link, expected: await essentials(page), storage: await dump(blank) })
    },
    /** Follows the link in a browser that has the storage, and checks that one more move adds to the stored game. */
    expectKept: async ({ expected, link, storage }: SavedTab, variant: string): Promise<void> => {
      await clear()
      await restore(blank, storage)
      // A link of 0.4.0 does not keep the page's query.
      const what = `?${variant}${new URL(link, site).hash}`
      const { errors, page } = await openTab(site + what)
      expect(await essentials(page), what).toEqual(expected)
      await score(page, 4_000)
      const scores = { [expected.seat!]: expected.view.scores[expected.seat!] + 4_000 }
      expect({ errors, ...await essentials(page) }, what).toEqual({ errors: [], ...expected, view: { scores } })
      await page.close()
    },
    playPair: async (): Promise<SavedPair> => {
      const { link, page } = await begin("tick")
      const { page: second } = await openTab(site + link)
      await score(second, 50_000)
      await sleep(checkpointMs)
      return { link, expected: await essentialsBySeat([page, second]), storage: await dump(blank) }
    },
    openPair: async ({ link, storage }: SavedPair): Promise<SavedPair["expected"]> => {
      await clear()
      await restore(blank, storage)
      return essentialsBySeat([(await openTab(site + link)).page, (await openTab(site + link)).page])
    }
  }
}
