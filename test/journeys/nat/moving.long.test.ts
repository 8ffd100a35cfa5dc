/** A player's network changes during a game. */
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { checkHistory, hostOf, longestGapMs, playing } from "../browser/ledger.ts"
import { stopwatch } from "../process/machine.ts"
import { sleep } from "../process/nodes.ts"
import { gather, missing, publish, type Service } from "./game.ts"
import { type Home, startInternet } from "./internet.ts"
import { kinds, residentOf, untilRoutes } from "./players.ts"

const setups: ReadonlyArray<ReadonlyArray<Service>> = [["stun", "meet"], ["stun"]]
const cases = kinds.flatMap((kind) => setups.map((services) => [kind, services.join(" and "), services] as const))
/** Each kind of player and each setup once. */
const scripted = cases.filter(([kind, , services]) => (kind === "tab") === services.includes("meet"))

const changes: Readonly<Record<string, (home: Home) => void>> = {
  "has a new address": (home) => home.move(),
  "is behind a NAT that rebinds": (home) => home.rebind()
}

describe.skipIf(missing !== null)(`a changed network (needs ${missing ?? "nothing more"})`, () => {
  test.each(soaked(scripted, cases))("a %s keeps its seat, with %s", async (kind, _name, services) => {
    const internet = await startInternet()
    const site = await publish(internet, services)
    const resident = async () => residentOf(kind, await internet.addHome("port-restricted", { delayMs: 15 }))
    const players = [await resident(), await resident(), await resident()]
    await gather(site, players)

    for (const [change, apply] of Object.entries(changes)) {
      for (const role of ["follower", "host"]) {
        for (const player of players) await untilRoutes(player, "direct direct")
        const host = await hostOf(players)
        const mover = role === "host" ? host : players.find((one) => one !== host)!
        const [watch, sinceMs] = [stopwatch(), Date.now()]
        apply(mover.home)
        // Packets that were already past the router still arrive.
        await sleep(500)
        await playing(players)
        watch.within(`the pause of a ${role} that ${change}`, longestGapMs(mover, sinceMs), 5_000)
        checkHistory(players)
      }
    }
  })
})
