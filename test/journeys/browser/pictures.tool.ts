/** `npm run pictures`: screenshots of every page state, on desktops and phones, light and dark. */
import { rmSync } from "node:fs"
import { beforeAll, describe, it } from "vitest"
import { type Browsing, browsing } from "./browsing.ts"
import { inBothThemes, statesOnScreens, visitState } from "./pageStates.ts"

const directory = "test-results/pictures"

describe(directory, () => {
  const { atEnd, open } = browsing()
  beforeAll(() => rmSync(directory, { recursive: true, force: true }))

  /** Also keeps the image that the page's "Save as image" button draws. */
  const openAndSave: Browsing["open"] = async (address, options) => {
    const opened = await open(address, options)
    opened.page.on("download", (image) => atEnd(() => image.saveAs(`${directory}/evening.png`)))
    return opened
  }

  it.each(statesOnScreens)(
    "%s, on a %s",
    (state, screen) =>
      visitState({ atEnd, open: openAndSave }, state, screen, async (page, name) => {
        await inBothThemes(page, (theme) => page.screenshot({ path: `${directory}/${name}-${theme}.png` }))
      })
  )
})
