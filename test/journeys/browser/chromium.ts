/**
 * The browser for tests: an installed Chromium, driven through playwright-core, which does not bundle one.
 *
 * Tests start with `describe.skipIf(findChromium() === null)`, and `setup.ts` prints why they were skipped.
 */
import { accessSync, constants, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"
import { type Browser, chromium } from "playwright-core"

const commands = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome", "chrome"]

const places = [
  "/usr/bin/chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  "/Applications/Chromium.app/Contents/MacOS/Chromium"
]

const isExecutable = (path: string): boolean => {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** The message for a missing browser. */
export const noChromium =
  "no Chromium was found. Install it (apt-get install chromium) or set CHROMIUM_PATH to its program."

/**
 * The browser's executable: `CHROMIUM_PATH` if it is set, or else the first found in the usual places or on the PATH.
 */
export const findChromium = (): string | null => {
  const given = process.env["CHROMIUM_PATH"]
  if (given !== undefined && given !== "") return isExecutable(given) ? given : null
  const directories = (process.env["PATH"] ?? "").split(delimiter).filter((directory) => directory !== "")
  const onPath = commands.flatMap((command) => directories.map((directory) => join(directory, command)))
  return [...places, ...onPath].find(isExecutable) ?? null
}

/**
 * A script that starts the browser at a lower priority, including under Linux's per-session scheduling. At 3 it gets
 * half of a normal share on a busy machine, while at 19 it would get almost none.
 */
const givingWay = (program: string): string => `#!/bin/sh
(echo 3 >/proc/self/autogroup) 2>/dev/null
exec nice -n 3 "${program}" "$@"
`

/**
 * Launches a headless browser with a temporary profile. It runs at a lower priority than the nodes, because real
 * players' browsers do not compete with them for the CPU.
 */
export const launch = async (): Promise<Browser> => {
  const program = findChromium()
  if (program === null) throw new Error(noChromium)
  const place = mkdtempSync(join(tmpdir(), "hostless-browser-"))
  const executablePath = join(place, "chromium")
  writeFileSync(executablePath, givingWay(program), { mode: 0o755 })
  return chromium.launch({
    executablePath,
    headless: true,
    args: [
      // In containers and as root the sandbox does not start.
      "--no-sandbox",
      "--disable-gpu",
      "--disable-dev-shm-usage",
      // Software WebGL has to be enabled explicitly.
      "--enable-unsafe-swiftshader",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      // Otherwise each window loads two extra pages for its address bar's suggestions.
      "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,HttpsUpgrades,PaintHolding,OptimizationHints",
      "--no-first-run"
    ]
  }).finally(() => rmSync(place, { recursive: true }))
}
