/**
 * Seeded randomness for tests. The suites always use the same seed, so they never block a change for an old bug.
 * `npm run soak` sets TEST_SEED to fresh ones.
 */
import * as FastCheck from "effect/FastCheck"
import * as fc from "fast-check"
import { source } from "../../src/core/data/Random.ts"

export const testSeed = Number(process.env["TEST_SEED"] ?? 1)

/** Returns numbers with 0 ≤ x < 1. Each name has its own sequence. */
export const chanceOf = (name: string): () => number =>
  source([...name].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) | 0, testSeed))

// Effect has its own copy of fast-check, which generates values from schemas.
fc.configureGlobal({ seed: testSeed })
FastCheck.configureGlobal({ seed: testSeed })
export { FastCheck, fc }
