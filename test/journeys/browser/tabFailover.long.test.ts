/** Removes the hosting tab in every way that a tab can go. `TAB_TRIALS` sets the trials of each kind. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { findChromium } from "./chromium.ts"
import { checkHistory, hostOf, latest, type Player, playing, until } from "./ledger.ts"
import { gather } from "./ledgerTabs.ts"

const trials = Number(process.env["TAB_TRIALS"] ?? soaked(1, 20))

/** The host and its process. Finding a process is slow, and a busy host may hand over meanwhile. */
const hostProcessOf = async (players: ReadonlyArray<Player>): Promise<readonly [Player, number]> => {
  const host = await hostOf(players)
  const pid = await host.tab.pid()
  return latest(host).hosts ? [host, pid] : hostProcessOf(players)
}

/** `settings` go into the site's `hostless.json`. */
const loseHost = async (fault: "closed" | "reloaded" | "hidden" | "killed", settings = {}): Promise<void> => {
  const { link, open, players } = await gather(3, { isPhone: fault === "hidden", settings })
  assert.ok(players[0]!.seen.every(({ hosts }, at) => hosts || at < 5), "a newcomer took over")
  for (let trial = 0; trial < trials; trial++) {
    const [victim, renderer] = fault === "killed" ? await hostProcessOf(players) : [await hostOf(players), 0]
    const others = players.filter((one) => one !== victim)
    const { page, setHidden } = victim.tab
    const { epoch } = latest(victim)
    if (fault === "closed") await page.close()
    else if (fault === "reloaded") await page.reload()
    else if (fault === "hidden") await setHidden(true)
    else process.kill(renderer, "SIGKILL")
    await until("a new host", () => others.every((one) => latest(one).epoch > epoch))
    await playing(others)
    if (fault === "hidden") await playing(players).then(() => setHidden(false))
    if (fault === "killed") await page.close()
    if (fault === "closed" || fault === "killed") await open(link, {}, victim)
    await playing(players)
    checkHistory(players)
  }
}

describe.skipIf(findChromium() === null)("tabs (skipped without Chromium)", () => {
  test.each(["reloaded", "hidden", "killed"] as const)("lose nothing when the host is %s", (fault) => loseHost(fault))

  // This needs a machine that is not overloaded.
  test("with the default timeouts lose nothing when the host is closed", () => loseHost("closed", { timeouts: {} }))
})
