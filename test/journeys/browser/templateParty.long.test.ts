/** The `party` template's server file. */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { eventually, node, Run } from "../process/nodes.ts"
import { hasPostgres } from "../process/postgres.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { partyBackend } from "./partyBackend.ts"
import { press } from "./tabs.ts"
import { installTemplate } from "./templateProject.ts"

describe.skipIf(findChromium() === null)("the party template (skipped without Chromium)", () => {
  const browser = browsing()

  test.skipIf(!hasPostgres)("the dev server runs the server file, and restarts when it changes", async () => {
    const project = await installTemplate("party")
    const { env, tokenOf } = await partyBackend()
    const settings = { ...env, VITE_TOKEN_URL: `data:,${tokenOf("ada")}` }
    const launcher = [node, join(project, "node_modules/.bin/vite"), project] as const
    const vite = new Run(["--host", "127.0.0.1", "--port", "0"], settings, launcher)
    const { page } = await browser.open(
      await eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null)
    )
    page.setDefaultTimeout(40_000)
    await press(page, "Start a game on this TV")
    await page.locator(".invite .code", { hasText: "-" }).waitFor()

    const file = join(project, "server.ts")
    const source = readFileSync(file, "utf8")
    const edited = source.replace("setting(\"AUTH_AUDIENCE\")", "\"another game\"")
    assert.notEqual(edited, source)
    writeFileSync(file, edited)
    await page.getByText("Please sign in to play.").waitFor()
  })
})
