import { availableParallelism } from "node:os"
import { assert, it } from "vitest"
import { failuresOf } from "../../setup/scripts.ts"
import { play, type Scenario, stories } from "./stories.ts"

const [seeds, cores] = [200, Math.min(8, availableParallelism())]

it.each(Object.keys(stories))("no promise is broken if %s", async (story) => {
  for (const variation of [0, 1, 2]) assert.isNull(await play(story as Scenario, variation))
})

it(`${seeds} evenings with up to 30 tabs break no promise`, async () => {
  const each = Math.ceil(seeds / cores)
  const run = (_: unknown, part: number) => failuresOf("classrooms", "--seed", 1 + part * each, "--seeds", each)
  const failures = (await Promise.all(Array.from({ length: cores }, run))).join("")
  assert.isEmpty(failures, failures)
}, 3_600_000)
