/** Opens rooms on `colyseusWaitingServer.mjs`, for `../waiting/crowd.mjs`. */
import { Client } from "@colyseus/sdk"

export const roomsAt = (url, onTrouble) => {
  const client = new Client(url)
  return async () => {
    const first = await client.create("waiting")
    const players = [first, await client.joinById(first.roomId)]
    const lost = () => onTrouble("a player was disconnected")
    for (const room of players) room.onLeave(lost)
    const send = (cell, signal) =>
      new Promise((done) => {
        signal.once(done)
        first.send("move", { cell })
      })
    return {
      move: (cell) => send(cell, first.onStateChange),
      close: () => {
        for (const room of players) room.onLeave.remove(lost)
        return send(null, first.onLeave)
      }
    }
  }
}
