/**
 * A minimal server that sends every tick, with 16-bit positions encoded once per room. With `--sparse` it is the floor: it
 * sends only the ticks that apply an input, and ten others a second.
 */
import { WebSocketServer } from "ws"
import { serve } from "./loop.mjs"
import { hz, Match } from "./rooms.mjs"

const silentTicksMax = process.argv.includes("--sparse") ? Math.ceil(hz / 10) - 1 : 0

const rooms = new Map()
const server = new WebSocketServer({ host: "127.0.0.1", port: 0 })

server.on("connection", (socket, { url }) => {
  if (!rooms.has(url)) rooms.set(url, { match: new Match(), sockets: [], silentTicks: 0 })
  const { match, sockets } = rooms.get(url)
  const seat = match.join()
  sockets.push(socket)
  socket.on("error", () => {}).on("message", (data) => match.input(seat, JSON.parse(data)))
  socket.send(`${seat}`)
})

const tick = (room) => {
  const { match, sockets } = room
  if (!match.hasInputs && room.silentTicks++ < silentTicksMax) return match.tick(() => {})
  room.silentTicks = 0
  const bytes = Buffer.allocUnsafe(128)
  let at = 0
  match.tick((id, x, y, score) => {
    bytes[at++] = match.applied.get(id) ?? 0
    bytes[at++] = score
    at = bytes.writeUInt16LE(x * 32 | 0, at)
    at = bytes.writeUInt16LE(y * 32 | 0, at)
  })
  const view = bytes.subarray(0, at)
  for (const socket of sockets) socket.send(view)
}

server.on("listening", () => serve(server.address().port, hz, () => rooms.forEach(tick)))
