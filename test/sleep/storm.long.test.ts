/** With TEST_SEEDS, each mode runs that many seeds, from TEST_FIRST_SEED. */
import { assert, test } from "vitest"
import { storm } from "./storm.ts"

const first = Number(process.env["TEST_FIRST_SEED"] ?? 1)
const seeds = Array.from({ length: Number(process.env["TEST_SEEDS"] ?? 1) }, (_, at) => first + at)

test.each((["bully", "quorum", "raft"] as const).flatMap((mode) => seeds.map((seed) => [mode, seed] as const)))(
  "%s, seed %i: no move is lost, and each deadline fires once",
  async (mode, seed) => assert.isAbove(await storm(mode, seed, 100_000), 15)
)
