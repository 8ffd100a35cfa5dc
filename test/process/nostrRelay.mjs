/** A Nostr relay from another project, on loopback. It checks ids and signatures. Prints its URL. */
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
const server = new WebSocketServer({ host: "127.0.0.1", port: 0 })
server.on("listening", () => console.log(`ws://127.0.0.1:${server.address().port}/`))
server.on("connection", (socket) => {
  relay.handleConnection(socket)
  socket.on("message", (data) => relay.handleMessage(socket, JSON.parse(data)))
  socket.on("close", () => relay.handleDisconnect(socket))
  socket.on("error", () => {})
})
