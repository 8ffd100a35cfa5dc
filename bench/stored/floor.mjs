// The least that a server can do: it appends each move to PostgreSQL with group commit, and passes it on. It has no rules or state.
import { once } from "node:events"
import pg from "pg"
import { WebSocketServer } from "ws"

const [url, table] = process.argv.slice(2)
const database = new pg.Client(url)
await database.connect()
await database.query(`CREATE TABLE ${table} (room text, seq int, bytes bytea, PRIMARY KEY (room, seq))`)
const insert = `INSERT INTO ${table} SELECT * FROM unnest($1::text[], $2::int[], $3::bytea[])`

const rooms = new Map()
const waiting = []
let isWriting = false

const write = async () => {
  isWriting = true
  while (waiting.length > 0) {
    const rows = waiting.splice(0)
    await database.query(insert, [0, 1, 2].map((column) => rows.map((row) => row[column])))
    for (const [name, , bytes] of rows) for (const socket of rooms.get(name).sockets) socket.send(bytes)
  }
  isWriting = false
}

const server = new WebSocketServer({ host: "127.0.0.1", port: 0 }).on("connection", (socket, { url: name }) => {
  const room = rooms.get(name) ?? { moves: 0, sockets: [] }
  rooms.set(name, room)
  room.sockets.push(socket)
  socket.on("message", (bytes) => {
    waiting.push([name, ++room.moves, bytes])
    if (!isWriting) void write()
  })
})
await once(server, "listening")
console.log(`ws://127.0.0.1:${server.address().port}/`)
