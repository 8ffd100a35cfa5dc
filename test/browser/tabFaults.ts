/** Gathers tabs, and removes the hosting one in every way that a tab can go. `TAB_TRIALS` sets the trials of each kind. */
import { strict as assert } from "node:assert"
import { soaked } from "../setup/soak.ts"
import { buildLedger, checkHistory, hostOf, latest, type Player, playing, startPlayers, until } from "./ledger.ts"
import { configure, serveStatic, startRelay } from "./tabs.ts"

const trials = Number(process.env["TAB_TRIALS"] ?? soaked(2, 20))

/** Starts a game in one tab, and joins it with `count - 1` more. */
export const gather = async (
  count: number,
  { host = "127.0.0.1", isPhone = false, settings = {}, viewsPerLog = 1 } = {}
) => {
  const site = await buildLedger((await startRelay()).url)
  configure(site, settings)
  const open = await startPlayers()
  const players = [await open(await serveStatic(site, host), { isPhone, viewsPerLog })]
  await playing(players)
  const link = players[0]!.tab.page.url()
  while (players.length < count) {
    players.push(await open(link, { isPhone, viewsPerLog }))
    await playing(players)
  }
  return { players, link, open }
}

/** The host and its process. Finding a process is slow, and a busy host may hand over meanwhile. */
const hostProcessOf = async (players: ReadonlyArray<Player>): Promise<readonly [Player, number]> => {
  const host = await hostOf(players)
  const pid = await host.tab.pid()
  return latest(host).hosts ? [host, pid] : hostProcessOf(players)
}

/** `settings` go into the site's `hostless.json`. */
export const loseHost = async (fault: "closed" | "reloaded" | "hidden" | "killed", settings = {}): Promise<void> => {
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
