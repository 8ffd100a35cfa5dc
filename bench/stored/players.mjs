// Seats two players in each room, of whom one moves. The parent sends how long and how fast to play, and gets the number of moves.
import { once } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"

const [url, socketModule, boardgameModule, rooms] = process.argv.slice(2)
const { WebSocket } = await import(socketModule)

const enterFloor = async (room) => {
  const socket = new WebSocket(`${url}${room}`)
  await once(socket, "open")
  return (move) => new Promise((answered) => socket.once("message", answered).send(JSON.stringify(move)))
}

const enterHostless = async (room) => {
  const [{ connect }, { default: game }] = await Promise.all([import("hostless/client"), import("./game.mjs")])
  return (await connect({ game, url, WebSocket, room, roomList: false })).moves.go
}

const enterBoardgame = async (room, player) => (await import(boardgameModule)).enter(url, room, player)

const enter = { "ws:": enterFloor, "http:": enterHostless, "boardgame:": enterBoardgame }[new URL(url).protocol]
const movers = []
for (let room = 0; room < Number(rooms); room++) {
  await enter(`room-${room}`, "1")
  movers.push(await enter(`room-${room}`, "0"))
}

const below = (limit) => Math.floor(limit * Math.random())

process.on("message", async ({ ms, rate }) => {
  const endMs = performance.now() + ms
  let moves = 0
  await Promise.all(movers.map(async (go) => {
    for (; performance.now() < endMs; moves++) {
      if (rate > 0) await sleep(2_000 * Math.random() * movers.length / rate)
      await go({ piece: below(Number(process.env.PIECES)), x: below(1_000) })
    }
  }))
  process.send(moves)
})
process.send("seated")
