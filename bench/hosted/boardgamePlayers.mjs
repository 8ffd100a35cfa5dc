/** Enters a room of `boardgameServer.mjs`, for `../stored/players.mjs`. */
import { createRequire } from "node:module"
import { pieces } from "./boardgamePieces.mjs"

const require = createRequire(import.meta.url)
const { Client } = require("boardgame.io/client")
const { SocketIO } = require("boardgame.io/multiplayer")

/** Resolves to a function that makes a move, and waits until the server has sent it back. */
export const enter = async (url, room, playerID) => {
  const socketOpts = { forceNew: true, transports: ["websocket"] }
  const multiplayer = SocketIO({ server: url.replace("boardgame:", "http:"), socketOpts })
  const client = Client({ game: pieces, multiplayer, matchID: `${process.pid}-${room}`, playerID, debug: false })
  const until = (holds) =>
    new Promise((done) => {
      const unsubscribe = client.subscribe((state) => state !== null && holds(state) && done(() => unsubscribe()))
    }).then((unsubscribe) => unsubscribe())
  client.start()
  await until(() => true)
  return (move) => {
    const { moves } = client.getState().G
    client.moves.go(move)
    return until(({ G }) => G.moves > moves)
  }
}
