import { test } from "vitest"
import { findChromium } from "./chromium.ts"
import { lesson } from "./classroom.ts"

test.skipIf(findChromium() === null)(
  "nine tabs play on when their replicas close in turn, and when all are killed (skipped without Chromium)",
  () => lesson(9, 10_000)
)
