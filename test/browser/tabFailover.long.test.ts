/** The hosting tab is closed or reloaded. */
import { describe, test } from "vitest"
import { findChromium } from "./chromium.ts"
import { loseHost } from "./tabFaults.ts"

describe.skipIf(findChromium() === null)("tabs (skipped without Chromium)", () => {
  test.each(["closed", "reloaded"] as const)("lose nothing when the host is %s", (fault) => loseHost(fault))
})
