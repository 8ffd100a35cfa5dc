/** Chromium shows a node's page in a frame of the sites that `--allow-embed` names, and of no other. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, test } from "vitest"
import { eventually, Run, temporaryDirectory } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { insecureHost, serveStatic, startBrowser } from "./tabs.ts"

describe.skipIf(findChromium() === null)("a node's page in a frame (skipped without Chromium)", () => {
  test("plays on a named site, and is blocked on another", async () => {
    const portal = temporaryDirectory()
    const [named, other] = [await serveStatic(portal, insecureHost), await serveStatic(portal, insecureHost)]
    const args = ["play", "gather", "--headless", "--ip", "127.0.0.1", "--http-port", "0", "--allow-embed", named]
    const url = await new Run([...args, "--cluster", `embed ${process.pid}`]).firstLine()
    writeFileSync(join(portal, "index.html"), `<iframe src="${url}" width="900" height="700"></iframe>`)
    const open = await startBrowser()

    const { page } = await open(named)
    const frame = page.frames()[1]!
    await frame.getByRole("textbox", { name: "Name" }).fill("Ada")
    await frame.getByRole("button", { name: "Play", exact: true }).click()
    await eventually("a seat", async () => await frame.evaluate(() => window.__hostless?.seat) ?? null)

    const blocked = (await open(other)).page.frames()[1]!
    assert.match(await blocked.evaluate(() => location.href), /^chrome-error:/)
  })
})
