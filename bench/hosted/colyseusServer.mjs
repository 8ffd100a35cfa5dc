/**
 * A Colyseus server with positions quantised to 16 bits. It sends a patch right after each tick, or with
 * `--default-patch-rate` 20 times a second.
 */
import { Room, Server } from "@colyseus/core"
import { schema, t } from "@colyseus/schema"
import { WebSocketTransport } from "@colyseus/ws-transport"
import { serve } from "./loop.mjs"
import { hz, Match } from "./rooms.mjs"

const place = () => t.quantized({ min: 0, max: 2_048 })
const Thing = schema({ x: place(), y: place(), score: t.uint8(), applied: t.uint16() }, "Thing")
const State = schema({ things: t.map(Thing) }, "State")

const rooms = new Set()
const patchesEachTick = !process.argv.includes("--default-patch-rate")

class Played extends Room {
  #match = new Match()
  #things = []

  onCreate() {
    this.state = new State()
    if (patchesEachTick) this.patchRate = null
    this.onMessage(0, (client, numbered) => this.#match.input(client.userData, numbered))
    rooms.add(this)
  }

  onJoin(client) {
    client.userData = this.#match.join()
    this.#add(client.userData, client.sessionId)
  }

  onDispose() {
    rooms.delete(this)
  }

  step() {
    this.#match.tick((id, x, y, score) => {
      const thing = this.#things[id] ?? this.#add(id, `${id}`)
      thing.x = x
      thing.y = y
      thing.score = score
      thing.applied = this.#match.applied.get(id) ?? 0
    })
    if (patchesEachTick) this.broadcastPatch()
  }

  #add(id, key) {
    this.state.things.set(key, this.#things[id] = new Thing())
    return this.#things[id]
  }
}

const transport = new WebSocketTransport()
/** Given a Redis address, this is one of several servers. The others must know its port before it listens. */
const redis = process.argv.slice(5).find((arg) => !arg.startsWith("--"))
const port = redis ? 10_000 + process.pid % 10_000 : 0
const shared = redis && {
  presence: new (await import("@colyseus/redis-presence")).RedisPresence(redis),
  driver: new (await import("@colyseus/redis-driver")).RedisDriver(redis),
  publicAddress: `127.0.0.1:${port}`,
  logger: new console.Console(process.stderr)
}
const server = new Server({ transport, greet: false, ...shared })
server.define("played", Played)
await server.listen(port, "127.0.0.1")
serve(transport.server.address().port, hz, () => rooms.forEach((room) => room.step()), rooms)
