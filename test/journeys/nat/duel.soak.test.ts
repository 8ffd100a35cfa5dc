import { join } from "node:path"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { relaxed } from "../process/machine.ts"
import { node } from "../process/nodes.ts"
import { play, project, visit } from "./duels.ts"
import { missing } from "./game.ts"
import { serverAddresses, startInternet } from "./internet.ts"

describe.skipIf(missing !== null)(`a duel at 200 ms (needs ${missing ?? "nothing more"})`, () => {
  test("against a server, a move is drawn in the next frame, and both players end with the same state", async () => {
    const [directory, internet] = [project(), await startInternet()]
    await complete(directory, node, "node_modules/vite/bin/vite.js", "build")
    const files = ["--game", join(directory, "game.ts"), "--app", join(directory, "dist")]
    const server = internet.core.hostless([
      "serve",
      ...files,
      "--ip",
      serverAddresses[0],
      "--share",
      "--data-dir",
      join(directory, "data")
    ], relaxed())
    const url = (await server.firstLine()).replace("127.0.0.1", serverAddresses[0])
    await play([await visit(internet, 100, url), await visit(internet, 100, url)], 2)
  })
})
