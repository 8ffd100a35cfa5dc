/** Golden data of browser tabs: `programs/tab` is bundled with a checkout, and plays in Chromium. */
import { build } from "esbuild"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import type { TabRoom } from "../../src/client/host.ts"
import { serveStatic, startBrowser } from "../browser/tabs.ts"
import { type BrowserStorage, dump, restore } from "./browserStorage.ts"
import { programsFor } from "./golden.ts"

export const orderings = ["tick", "committed"] as const
export type Ordering = typeof orderings[number]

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

/** Adds to the player's score, and returns the score once the tab shows it. */
const score = (page: Page, points: number): Promise<number> =>
  page.evaluate(async (more) => {
    const room = await joined
    const total = room.view.scores[room.seat!] + more
    await room.send({ _tag: "add", points: more })
    while (room.view.scores[room.seat!] !== total) await new Promise((done) => setTimeout(done, 20))
    return total
  }, points)

/** Serves the app, built with the checkout at `root`, to a new browser. */
export const tabApp = async (root: string) => {
  const project = programsFor(root)
  const outdir = join(project, "site")
  const entryPoints = ["page.js", "worker.js"].map((name) => join(project, "tab", name))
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

  return {
    /**
     * Plays a few moves in a new game. Returns a function that copies the storage while the tab still runs, as a crash
     * would leave it.
     */
    play: async (ordering: Ordering): Promise<() => Promise<SavedTab>> => {
      await clear()
      const { page } = await openTab(`${site}?${ordering}`)
      for (const points of [1, 20, 300]) await score(page, points)
      const link = (await page.evaluate(async () => (await joined).link)).slice(site.length)
      return async () => ({ link, expected: await essentials(page), storage: await dump(blank) })
    },
    /** Follows the link in a browser that has the storage, and makes one more move. */
    open: async ({ link, storage }: SavedTab) => {
      await clear()
      await restore(blank, storage)
      const { errors, page } = await openTab(site + link)
      const found = await essentials(page)
      const laterScore = await score(page, 4_000)
      await page.close()
      return { errors, found, laterScore }
    }
  }
}
