/**
 * Yields to the event loop after each test. Files in virtual time never do so otherwise, and Vitest treats a worker
 * that is unresponsive for a minute as lost. The pause is longer after slow tests, because replies are also slow on a
 * busy machine.
 */
import { setImmediate, setTimeout } from "node:timers/promises"
import { afterEach, beforeEach } from "vitest"

/** As a fraction of the test's duration. */
const part = 0.01

let beganAt = 0

beforeEach(() => {
  beganAt = performance.now()
})

afterEach(async () => {
  await setTimeout((performance.now() - beganAt) * part)
  await setImmediate()
})
