import { continues } from "../../../src/core/client/session/Views.ts"
import { soaked } from "../../setup/soak.ts"
import { isPainted, join, known, until } from "./browsing.ts"
import { ada, bo, cleo, evening, everyOrder } from "./evening.ts"
import { buildSite, configure } from "./tabs.ts"

evening("the built-in page", soaked([[cleo, ada, bo]], everyOrder), {
  build: async (relay) => {
    const site = await buildSite("gather", "--relay", relay)
    configure(site, { timeouts: {} })
    return site
  },
  sit: join,
  isRunning: true,
  play: async (page) => {
    await until(page, ({ inputs }) => inputs !== null)
    // A newcomer is a light client at first, and could not take over from a friend who leaves.
    await until(
      page,
      ({ nodes, view }) =>
        Object.values(view!.seats).filter(({ away }) => !away).length <=
        nodes.filter(({ state }) => state === "up").length
    )
    await isPainted(page)
    const before = await known(page, ({ inputs }) => inputs!.acknowledged[0])
    await page.keyboard.press("ArrowLeft", { delay: 300 })
    await until(page, ({ inputs }, number) => inputs!.acknowledged[0] > number, before)
    const played = await known(page, ({ view }) => view!)
    return async (other) => {
      const view = await known(other, ({ view }) => view)
      return view !== null && continues(played, view)
    }
  },
  notice: ".banner-loss"
})
