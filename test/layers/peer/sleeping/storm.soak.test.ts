/** Sleeping rooms under random faults. */
import { assert, test } from "vitest"
import { freshSeeds } from "../../../setup/soak.ts"
import { storm } from "./storm.ts"

const seeds = freshSeeds(3)

test.each((["bully", "quorum", "raft"] as const).flatMap((mode) => seeds.map((seed) => [mode, seed] as const)))(
  "%s, seed %i: no move is lost, and each deadline fires once",
  async (mode, seed) => assert.isAbove(await storm(mode, seed, 100_000), 15)
)
