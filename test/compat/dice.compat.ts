/** A game from `game` continues from a release's data with the same dice, timers and effects as in that release. */
import { describe, expect, test } from "vitest"
import { findChromium } from "../journeys/browser/chromium.ts"
import { hasPostgres } from "../journeys/process/postgres.ts"
import { deploy } from "./deployment.ts"
import { diceStories, type FrozenDice, reopen } from "./dice.ts"
import { diceFiles } from "./diceFiles.ts"
import { diceApp, diceKinds, type SavedDiceTab } from "./diceTabs.ts"
import { restore, storesIn } from "./golden.ts"
import { inItsSuite } from "./inCi.ts"
import { frozen, frozenIn, frozenJson, head, releases } from "./releases.ts"

/**
 * This game has had to lose its `view`, and edited rules do not apply the plain ticks after a crash's last record. One of those
 * drew a die, so the later dice differ from the release's. Everything else, including the earlier dice, must be the same.
 */
const upToLastTick = (seen: unknown, recorded: FrozenDice["recorded"]): unknown => {
  const known = new Set(Object.values(recorded.rooms).flatMap(({ view }) => view?.lines ?? []))
  const lineOf = (line: string): string => known.has(line) ? line : line.replace(/ \(\d+\)$/, "")
  const replacer = (key: string, value: unknown): unknown =>
    key === "lines"
      ? (value as ReadonlyArray<string>).filter((line) => !line.startsWith("2 holds")).map(lineOf)
      : key === "hands"
      ? Object.values(value as Record<string, ReadonlyArray<number>>).map(({ length }) => length)
      : value
  return JSON.parse(JSON.stringify(seen, replacer))
}

describe.each(releases().filter((release) => frozenIn(release, "dice").length > 0))("%s", (release) => {
  const storyOf = (title: string): FrozenDice => frozenJson(release, "dice", `${title}.json`)

  for (const { file, title } of storesIn(release, "dice")) {
    const story = diceStories[title]!
    const { playedOn, recorded } = storyOf(title)
    inItsSuite(
      release,
      `dice/${title}`,
      () =>
        test.for(Object.keys(playedOn))(`${title} is %s, and plays on as in the release`, async (opening, { skip }) => {
          if (story.isPostgres && !hasPostgres) skip("PostgreSQL is not installed")
          const game = await deploy(head, story, await restore(file), "open")
          const found = await reopen(game, story.openings[opening]!, recorded)
          const hasLostView = release === "0.6.0" && title === "predicted-runner"
          const compared = (seen: unknown): unknown => hasLostView ? upToLastTick(seen, recorded) : seen
          expect(compared(found)).toEqual(compared(playedOn[opening]))
        })
    )
  }

  for (const name of Object.keys(diceFiles)) {
    inItsSuite(
      release,
      `dice/${name.split(".")[0]}`,
      () => test(`the file ${name} gives the same result as in the release`, async () => {
        const { read, story } = diceFiles[name]!
        const found = await read(head, frozen(release, "dice", name), storyOf(story).recorded)
        expect(found).toMatchObject(frozenJson<object>(release, "dice", `${name}.json`))
      })
    )
  }

  const kinds = diceKinds.filter((kind) => frozenIn(release, "dice").includes(`tab-${kind}.json`))
  for (const kind of kinds) {
    inItsSuite(
      release,
      `dice/tab-${kind}`,
      () => test(`a tab with a ${kind} game plays on as in the release`, async ({ skip }) => {
        if (findChromium() === null) skip("Chromium is not installed")
        const saved = frozenJson<SavedDiceTab & { readonly playedOn: unknown }>(release, "dice", `tab-${kind}.json`)
        expect(await (await diceApp(head, kind)).playOn(saved)).toEqual(saved.playedOn)
      })
    )
  }
})
