/** Measures the traffic of a relayed player, for docs/performance.md. */
import { setTimeout as sleep } from "node:timers/promises"
import { assert, test } from "vitest"
import { figure } from "../process/nodes.ts"
import { startInternet } from "./internet.ts"
import { startCoturn, startMeet, stunUrls, turnUrls, turnUser } from "./servers.ts"
import { newLink, siteWith, startAt } from "./sites.ts"

test.each(["turn", "meet"] as const)("the traffic of a player on the route %s", async (route) => {
  const internet = await startInternet()
  await startCoturn(internet)
  const iceServers = route === "turn" ? [{ urls: stunUrls }, { urls: turnUrls[0], ...turnUser }] : []
  const link = newLink((await startMeet(internet, siteWith({ iceServers, relayOnly: true }))).url)
  // The usual timeouts, since heartbeats are much of the traffic.
  const start = async (...args: ReadonlyArray<string>) =>
    startAt(
      await internet.addHome("port-restricted"),
      ["play", "--headless", "--bots", "1", "--join", link, ...args],
      {}
    )
  const players = [await start("--private"), await start(), await start(), await start()]
  for (const { until } of players) {
    await until(
      route,
      ({ players, routes }) => players.length === 4 && routes!.peers.every((one) => one.route === route)
    )
  }
  // Providers charge for what leaves the server.
  const sentBytes = (): number =>
    (JSON.parse(internet.core.sh("ip -json -statistics link")) as Array<
      { stats64: { tx: { bytes: number } }; ifname: string }
    >)
      .reduce((sum, { ifname, stats64 }) => ifname.startsWith("home") ? sum + stats64.tx.bytes : sum, 0)
  const [before, beganMs] = [sentBytes(), performance.now()]
  await sleep(15_000)
  const perSecond = (sentBytes() - before) / (performance.now() - beganMs) * 1_000 / players.length
  figure(`sent by the server per player of Gather, route ${route}`, perSecond * 3_600 / 2 ** 20, "MB/h")
  assert.isAbove(perSecond, 1_000, "the game's traffic passes through the server")
})
