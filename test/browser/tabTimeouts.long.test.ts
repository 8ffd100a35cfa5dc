/** Tabs with the default timeouts. It needs a machine that is not overloaded. */
import { describe, test } from "vitest"
import { findChromium } from "./chromium.ts"
import { loseHost } from "./tabFaults.ts"

describe.skipIf(findChromium() === null)("tabs (skipped without Chromium)", () => {
  test("with the default timeouts lose nothing when the host is closed", () => loseHost("closed", { timeouts: {} }))
})
