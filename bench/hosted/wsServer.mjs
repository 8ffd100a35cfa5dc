/** A minimal server that sends every tick, with 16-bit positions encoded once per room. */
import { WebSocketServer } from "ws"
import { serve } from "./loop.mjs"
import { hz, Match } from "./rooms.mjs"

const rooms = new Map()
const server = new WebSocketServer({ host: "127.0.0.1", port: 0 })

server.on("connection", (socket, { url }) => {
  if (!rooms.has(url)) rooms.set(url, { match: new Match(), sockets: [] })
  const { match, sockets } = rooms.get(url)
  const seat = match.join()
  sockets.push(socket)
  socket.on("error", () => {}).on("message", (data) => match.input(seat, JSON.parse(data)))
  socket.send(`${seat}`)
})

const tick = ({ match, sockets }) => {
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
