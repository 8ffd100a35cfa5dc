/**
 * The world on Colyseus. It changes its objects in place, keeps them in a grid, and gives each client a `StateView` of
 * those in range. It sends a patch right after each tick.
 */
import { Room, Server } from "@colyseus/core"
import { Encoder, schema, StateView, t } from "@colyseus/schema"
import { WebSocketTransport } from "@colyseus/ws-transport"
import { isInRange, range, rulesOf, tickRate } from "../world/rules.mjs"
import { serve } from "./loop.mjs"

const row = JSON.parse(process.argv[2])
const rules = rulesOf(row)

Encoder.BUFFER_SIZE = 2 ** 21
const mapOf = (Entry) => row.hasRange ? t.map(Entry).view() : t.map(Entry)
const Thing = schema({ x: t.uint16(), y: t.uint16(), kind: t.uint8() }, "Thing")
const Player = schema({ x: t.uint16(), y: t.uint16(), dx: t.int8(), dy: t.int8() }, "Player")
const State = schema({ tick: t.uint32(), players: mapOf(Player), things: mapOf(Thing) }, "State")

/** An entity is moved only when it crosses into another cell. */
class Grid {
  #cellSize = range / 2
  #side = Math.floor(rules.size / this.#cellSize) + 1
  #cells = Array.from({ length: this.#side ** 2 }, () => [])

  place(entity) {
    const cell = this.#cells[this.#line(entity.y) * this.#side + this.#line(entity.x)]
    if (cell === entity.cell) return
    this.remove(entity)
    cell.push(entity)
    entity.cell = cell
  }

  remove(entity) {
    entity.cell?.splice(entity.cell.indexOf(entity), 1)
    entity.cell = null
  }

  near(centre) {
    const found = []
    for (let y = this.#line(centre.y - range); y <= this.#line(centre.y + range); y++) {
      for (let x = this.#line(centre.x - range); x <= this.#line(centre.x + range); x++) {
        for (const entity of this.#cells[y * this.#side + x]) if (isInRange(entity, centre)) found.push(entity)
      }
    }
    return found
  }

  #line(position) {
    return Math.max(0, Math.min(this.#side - 1, Math.floor(position / this.#cellSize)))
  }
}

const rooms = new Set()

class World extends Room {
  #grid = row.hasRange ? new Grid() : null
  #things = []
  #joins = 0
  #mark = 0

  onCreate() {
    this.state = new State({ tick: 0 })
    this.patchRate = null
    for (const thing of rules.initial()) this.#addThing(thing)
    this.onMessage(0, (client, { dx, dy }) => client.userData.self.synced.assign({ dx, dy }))
    rooms.add(this)
  }

  onJoin(client) {
    const player = rules.spawn(this.#joins++)
    client.userData = { self: this.#entity(player, new Player(player)), seen: [] }
    this.state.players.set(client.sessionId, client.userData.self.synced)
    if (!row.hasRange) return
    client.view = new StateView()
    this.#updateView(client)
  }

  onLeave(client) {
    this.#grid?.remove(client.userData.self)
    this.state.players.delete(client.sessionId)
    client.view?.dispose()
  }

  onDispose() {
    rooms.delete(this)
  }

  step() {
    const tick = this.state.tick++
    for (const thing of this.#things) {
      if (rules.moves(thing)) this.#move(thing, rules.nextX(thing, tick), rules.nextY(thing, tick))
    }
    for (const at of rules.deaths(tick)) {
      const [thing] = this.#things.splice(at, 1)
      this.#grid?.remove(thing)
      this.state.things.delete(`${thing.id}`)
    }
    for (const thing of rules.births(tick)) this.#addThing(thing)
    const joined = this.clients.filter(({ userData }) => userData)
    for (const { userData: { self } } of joined) {
      this.#move(self, rules.walk(self.x, self.synced.dx), rules.walk(self.y, self.synced.dy))
    }
    if (row.hasRange) joined.forEach((client) => this.#updateView(client))
    this.broadcastPatch()
  }

  /** The rules and the grid read plain fields, which is faster than a schema's getters. */
  #entity({ id = 0, kind = 0, x, y }, synced) {
    const entity = { id, x, y, kind, synced, cell: null, mark: 0 }
    this.#grid?.place(entity)
    return entity
  }

  #addThing(thing) {
    const synced = new Thing({ x: thing.x, y: thing.y, kind: thing.kind })
    this.#things.push(this.#entity(thing, synced))
    this.state.things.set(`${thing.id}`, synced)
  }

  #move(entity, x, y) {
    entity.synced.x = entity.x = x
    entity.synced.y = entity.y = y
    this.#grid?.place(entity)
  }

  #updateView({ userData, view }) {
    const [wasSeen, isSeen] = [++this.#mark, ++this.#mark]
    const near = this.#grid.near(userData.self)
    for (const entity of userData.seen) entity.mark = wasSeen
    for (const entity of near) {
      if (entity.mark !== wasSeen) view.add(entity.synced)
      entity.mark = isSeen
    }
    for (const entity of userData.seen) if (entity.mark === wasSeen && entity.cell !== null) view.remove(entity.synced)
    userData.seen = near
  }
}

const transport = new WebSocketTransport()
const server = new Server({ transport, greet: false, logger: new console.Console(process.stderr) })
server.define("world", World)
await server.listen(0, "127.0.0.1")
serve(transport.server.address().port, tickRate, () => rooms.forEach((room) => room.step()), rooms)
