import { join } from "node:path"
import { describe, test } from "vitest"
import { buildSite, configure, entered, startGame } from "../browser/tabs.ts"
import { play, project, visit } from "./duels.ts"
import { missing } from "./game.ts"
import { startInternet } from "./internet.ts"
import { startCoturn, startMeet, stunUrls } from "./servers.ts"

describe.skipIf(missing !== null)(`a duel at 200 ms (needs ${missing ?? "nothing more"})`, () => {
  test("between tabs, a move is drawn in the next frame, and both players end with the same state", async () => {
    const [site, internet] = [await buildSite(join(project(), "game.ts")), await startInternet()]
    configure(site, { relays: [], iceServers: [{ urls: stunUrls }] })
    await startCoturn(internet)
    const ada = await visit(internet, 50, (await startMeet(internet, site)).url)
    const bo = await visit(internet, 50, await startGame(ada.page))
    await entered(bo.page)
    await play([ada, bo], 1)
  })
})
