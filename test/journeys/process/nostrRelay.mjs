/** A Nostr relay from another project, on loopback or the given address. It checks ids and signatures. Prints its URL. */
import { EventRepository } from "@nostr-relay/common"
import { NostrRelay } from "@nostr-relay/core"
import { WebSocketServer } from "ws"

class NoEvents extends EventRepository {
  isSearchSupported = () => false
  upsert = () => ({ isDuplicate: false })
  find = () => []
  destroy = async () => {}
}

const relay = new NostrRelay(new NoEvents())
const host = process.argv[2] ?? "127.0.0.1"
const server = new WebSocketServer({ host, port: 0 })
server.on("listening", () => console.log(`ws://${host}:${server.address().port}/`))
server.on("connection", (socket) => {
  relay.handleConnection(socket)
  socket.on("message", (data) => relay.handleMessage(socket, JSON.parse(data)))
  socket.on("close", () => relay.handleDisconnect(socket))
  socket.on("error", () => {})
})
