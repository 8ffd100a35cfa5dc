/** The deterministic functions give identical bits in Node, Chromium and Firefox, also after minification. */
import { buildSync } from "esbuild"
import { fileURLToPath } from "node:url"
import { assert, it, onTestFinished } from "vitest"
import { digests } from "../../core/mathsSamples.ts"
import { findChromium, launch } from "./chromium.ts"
import { hasFirefox, launchFirefox } from "./firefox.ts"

/** Enough calls for each engine's optimising compiler to take over. */
const count = 20_000

const script = (): string => {
  const entryPoints = [fileURLToPath(new URL("../../core/mathsSamples.ts", import.meta.url))]
  const { outputFiles } = buildSync({ entryPoints, bundle: true, minify: true, globalName: "samples", write: false })
  return `(() => { ${outputFiles[0]!.text}; return samples.digests(${count}) })()`
}

it.skipIf(findChromium() === null)("Chromium computes the same bits as Node (skipped without Chromium)", async () => {
  const browser = await launch()
  onTestFinished(() => browser.close())
  assert.deepEqual(await (await browser.newPage()).evaluate(script()), digests(count))
})

it.skipIf(!hasFirefox)("Firefox computes the same bits as Node (skipped without firefox-esr)", async () => {
  const browser = await launchFirefox()
  onTestFinished(() => browser.close())
  assert.deepEqual(await (await browser.newPage()).evaluate(script()), digests(count))
})
