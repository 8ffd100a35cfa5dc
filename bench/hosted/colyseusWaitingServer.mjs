/** `../waiting/game.mjs` on Colyseus, at its cheapest: it sends a patch after each move and runs no timers. */
import { Room, Server } from "@colyseus/core"
import { schema, t } from "@colyseus/schema"
import { WebSocketTransport } from "@colyseus/ws-transport"

const State = schema({ board: t.array("uint16"), moves: t.uint32() }, "State")

class Waiting extends Room {
  onCreate() {
    this.state = new State({ moves: 0 })
    this.state.board.push(...Array(64).fill(0))
    // Without a simulation, a room that has no patch rate would start a timer for its clock.
    this._simulationInterval = 1
    this.patchRate = null
    this.onMessage("move", (_client, { cell }) => {
      if (cell === null) return void this.disconnect()
      this.state.board[cell] = ++this.state.moves
      this.broadcastPatch()
    })
  }
}

const transport = new WebSocketTransport()
const server = new Server({ transport, greet: false })
server.define("waiting", Waiting)
await server.listen(0, "127.0.0.1")
console.log(`http://127.0.0.1:${transport.server.address().port}`)
