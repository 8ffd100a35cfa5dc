/** A published game continues from the data that a release left after a crash, or in the middle of an update. */
import { test } from "vitest"
import { hasPostgres } from "../journeys/process/postgres.ts"
import { deploy } from "./deployment.ts"
import { restore, storesIn } from "./golden.ts"
import { inItsSuite } from "./inCi.ts"
import { expectKept } from "./promised.ts"
import { frozenJson, head, releases } from "./releases.ts"
import { stories } from "./stories.ts"

/** Servers and runners have a test file each, so that they run at the same time. */
export const testStoriesOf = (kind: "servers" | "runners"): void => {
  for (const release of releases()) {
    for (const { file, title } of storesIn(release, "stories")) {
      const story = stories[title]!
      if (kind !== (story.runnerAt === undefined ? "servers" : "runners")) continue
      inItsSuite(
        release,
        `stories/${title}`,
        () =>
          test(`${title} of ${release} continues with its seats, moves, deadlines and effects`, async ({ skip }) => {
            if (story.isPostgres && !hasPostgres) skip("PostgreSQL is not installed")
            const game = await deploy(head, story, await restore(file), "open")
            await expectKept(game, story, frozenJson(release, "stories", `${title}.json`))
          })
      )
    }
  }
}
