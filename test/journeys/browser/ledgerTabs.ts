/** Gathers tabs that play the ledger game. */
import { buildLedger, playing, startPlayers } from "./ledger.ts"
import { configure, serveStatic, startRelay } from "./tabs.ts"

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
