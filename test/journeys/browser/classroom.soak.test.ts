import { test } from "vitest"
import { findChromium } from "./chromium.ts"
import { lesson } from "./classroom.ts"

/** On two cores, a replica gets no more CPU time than each of its clients. */
const timeouts = { suspectAfterMs: 8_000, stallMs: 8_000, stalledAfterMs: 30_000, abandonAfterMs: 30_000 }

test.skipIf(findChromium() === null)(
  "thirty tabs play on when their replicas close in turn, and when all are killed (skipped without Chromium)",
  () => lesson(30, 10_000, timeouts)
)
