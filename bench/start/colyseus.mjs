/** An empty Colyseus server with one kind of room. It runs in a project that has the packages of bench/hosted. */
import { Room, Server } from "@colyseus/core"
import { schema, t } from "@colyseus/schema"
import { WebSocketTransport } from "@colyseus/ws-transport"

const State = schema({ count: t.uint8() }, "State")

class Counter extends Room {
  onCreate() {
    this.state = new State({ count: 0 })
  }
}

const server = new Server({ transport: new WebSocketTransport(), greet: false })
server.define("counter", Counter)
await server.listen(Number(process.argv[3]), process.argv[2])
