/** A game from `game` continues from a release's data with the same dice, timers and effects as in that release. */
import { describe, expect, test } from "vitest"
import { findChromium } from "../journeys/browser/chromium.ts"
import { hasPostgres } from "../journeys/process/postgres.ts"
import { deploy } from "./deployment.ts"
import { diceStories, type FrozenDice, reopen } from "./dice.ts"
import { diceFiles } from "./diceFiles.ts"
import { diceApp, diceKinds, type SavedDiceTab } from "./diceTabs.ts"
import { restore, storesIn } from "./golden.ts"
import { frozen, frozenIn, frozenJson, head, releases } from "./releases.ts"

describe.each(releases().filter((release) => frozenIn(release, "dice").length > 0))("%s", (release) => {
  const storyOf = (title: string): FrozenDice => frozenJson(release, "dice", `${title}.json`)

  for (const { file, title } of storesIn(release, "dice")) {
    const story = diceStories[title]!
    const { playedOn, recorded } = storyOf(title)
    test.for(Object.keys(playedOn))(`${title} is %s, and plays on as in the release`, async (opening, { skip }) => {
      if (story.isPostgres && !hasPostgres) skip("PostgreSQL is not installed")
      const game = await deploy(head, story, await restore(file), "open")
      expect(await reopen(game, story.openings[opening]!, recorded)).toEqual(playedOn[opening])
    })
  }

  test.each(Object.keys(diceFiles))("the file %s gives the same result as in the release", async (name) => {
    const { read, story } = diceFiles[name]!
    const found = await read(head, frozen(release, "dice", name), storyOf(story).recorded)
    expect(found).toMatchObject(frozenJson<object>(release, "dice", `${name}.json`))
  })

  test.for(diceKinds)("a tab with a %s game plays on as in the release", async (kind, { skip }) => {
    if (findChromium() === null) skip("Chromium is not installed")
    const saved = frozenJson<SavedDiceTab & { readonly playedOn: unknown }>(release, "dice", `tab-${kind}.json`)
    expect(await (await diceApp(head, kind)).playOn(saved)).toEqual(saved.playedOn)
  })
})
