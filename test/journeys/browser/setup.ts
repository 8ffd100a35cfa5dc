/** Runs before the browser tests, and warns if they will be skipped for lack of a browser. */
import { findChromium, noChromium } from "./chromium.ts"

export default function setup(): void {
  if (findChromium() === null) console.warn(`Tests with a browser are skipped: ${noChromium}`)
}
