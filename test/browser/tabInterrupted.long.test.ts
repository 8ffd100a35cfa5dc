/** The hosting tab is hidden on a phone, or its process is killed. */
import { describe, test } from "vitest"
import { findChromium } from "./chromium.ts"
import { loseHost } from "./tabFaults.ts"

describe.skipIf(findChromium() === null)("tabs (skipped without Chromium)", () => {
  test.each(["hidden", "killed"] as const)("lose nothing when the host is %s", (fault) => loseHost(fault))
})
