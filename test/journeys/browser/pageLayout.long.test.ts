/** No state of the built-in page has clipped or overlapping text, or a serious accessibility violation. */
import { assert, describe, it } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { barriers } from "./axe.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { flaws } from "./flaws.ts"
import { inBothThemes, statesOnScreens, visitState } from "./pageStates.ts"

/** Every state on the narrowest screen, and the fullest states on every screen. */
const tightest = statesOnScreens.filter(([state, screen]) =>
  screen === "phone" || ["crowd", "lobby-de", "charge"].includes(state)
)

describe.skipIf(findChromium() === null)("the page is legible and accessible (skipped without Chromium)", () => {
  const browser = browsing({ webgl: false })

  it.each(soaked(tightest, statesOnScreens))(
    "%s, on a %s",
    (state, screen) =>
      visitState(browser, state, screen, async (page, name) => {
        const wrong: Array<string> = []
        await inBothThemes(page, async (theme) => wrong.push(...await barriers(page, `${name}, ${theme}`)))
        for (const { text, what } of await page.evaluate(flaws)) wrong.push(`${name}: “${text}” ${what}`)
        assert.isEmpty(wrong, wrong.join("\n"))
      })
  )
})
