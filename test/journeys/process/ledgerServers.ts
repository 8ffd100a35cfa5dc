/** Real servers of a game that lists its moves. */
import { join } from "node:path"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../src/browser/client/index.ts"
import { projectWith } from "./gameFile.ts"
import { eventually, type RealNode } from "./nodes.ts"

const rules = `import { game, move, Schema } from "hostless/games"
export default game({
  name: "ledger", State: Schema.Array(Schema.String), setup: () => [],
  moves: { add: move(Schema.String, (moves, text) => void moves.push(text)) }
})`

export const ledgerFile = (): string => join(projectWith({ "game.mjs": rules }, "pg"), "game.mjs")

export const untilReady = (servers: ReadonlyArray<RealNode>): Promise<unknown> =>
  eventually("ready servers", async () => {
    const answers = await Promise.all(servers.map(({ url }) => fetch(`${url}/ready`)))
    return answers.every(({ ok }) => ok) || null
  })

export const stop = async (server: RealNode): Promise<void> => {
  server.signal("SIGTERM")
  assert.equal((await server.end(60_000)).code, 0, server.stderr)
}

/** Enters a room through any of the servers that are running. `add` makes a move, and returns all of the room's. */
export const enter = async (file: string, servers: ReadonlyArray<RealNode>) => {
  const url = (): ReadonlyArray<string> => servers.filter(({ running }) => running).map(({ page }) => page)
  const room = await connect({ game: (await import(file)).default, url, room: "table", timeoutMs: 60_000, WebSocket })
  onTestFinished(room.close)
  const add = async (text: string): Promise<string> => {
    await room.moves["add"]!(text)
    return room.view.join("")
  }
  return { add, close: room.close }
}
