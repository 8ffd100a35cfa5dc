/** `Play` without a browser, against an in-memory game that changes host and loses a partition. */
import { assert, describe, it } from "vitest"
import { Play } from "../../../src/browser/client/Play.ts"
import { defineScene } from "../../../src/browser/scene/Scene.ts"
import { withTools } from "../../../src/games/ClientTools.ts"
import { wholeGameTools } from "../../../src/games/WholeGameTools.ts"
import type { RoomId } from "../../../src/protocol/Ids.ts"
import type { Inputs } from "../../../src/protocol/Session.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import type { gatherPlay } from "../../../src/showcase/games/gather/Rules.ts"
import type { GatherInput } from "../../../src/showcase/games/gather/Schemas.ts"
import { MemoryGame, peer } from "../../layers/clients/sessions/memoryGame.ts"

const scene = defineScene<GatherInput, ReturnType<typeof gatherPlay.view>>({
  game: Gather,
  snapBeyond: 120,
  track: ({ players }) =>
    Object.fromEntries(Object.entries(players).map(([seat, { x, y }]) => [seat, [x, y] as const])),
  mount: () => ({ update: () => {}, destroy: () => {} })
})

const tickMs = 1000 / 60

/** A client and its node, advanced one tick at a time over a perfect connection that tests can interrupt. */
class Table {
  readonly game = new MemoryGame({ game: Gather, nodes: [1, 2].map((n) => ({ peerId: peer(n), name: `N${n}` })) })
  readonly room = this.game.rooms.get("main")!
  readonly sent: Array<typeof Inputs.Type> = []
  readonly seat = this.game.seat(this.room, "me", { name: "Me", color: "#112233" })!
  readonly play: Play
  now = 0
  connected = true
  /** Whether the node forwards inputs to the host. */
  forwards = true

  constructor(used = scene) {
    this.play = new Play(60, (message) => {
      if (!this.connected) return false
      this.sent.push(message)
      return true
    })
    this.play.use({ ...used, game: withTools(used.game, wholeGameTools) }, 60)
    this.view()
    this.play.seated(this.seat.seat)
  }

  /** Runs one tick on the host and delivers its view. */
  tick(lost = false): void {
    this.now += tickMs
    this.take()
    this.game.tick()
    if (this.game.running && !lost) this.view()
    this.play.flush(this.now)
  }

  view(): void {
    const shown = this.game.shown(this.room)
    this.play.viewed(shown, shown.view.acks[this.seat.seat] === undefined ? null : this.seat.seat, this.now)
  }

  /** Delivers the client's inputs to the host. */
  private take(): void {
    for (const message of this.sent.splice(0)) {
      if (!this.forwards || message.epoch < this.game.epoch) continue
      for (const [number, input] of message.inputs) {
        if (number > this.seat.lastInput) this.seat.waiting.set(number, input)
      }
    }
  }

  want(dx: -1 | 0 | 1, dy: -1 | 0 | 1 = 0): void {
    this.play.want({ dx, dy }, this.now)
  }

  run(ticks: number): void {
    for (let i = 0; i < ticks; i++) this.tick()
  }

  get place(): readonly [number, number] {
    const { x, y } = (this.room.state as ReturnType<typeof gatherPlay.initial>).players[this.seat.seat]!
    return [x, y]
  }

  get drawn(): ReadonlyArray<number> {
    return this.play.draw(this.now)!.points[this.seat.seat]!
  }
}

describe("Play", () => {
  it("draws other players smoothly from ten views a second, and at most 250 ms past the last", () => {
    const table = new Table()
    const other = table.game.seat(table.room, "other", { name: "Other", color: "#332211" })!
    const xOf = (view: unknown): number => (view as ReturnType<typeof gatherPlay.view>).players[other.seat]!.x
    table.run(5)
    other.waiting.set(1, { dx: xOf(table.room.state) > 300 ? -1 : 1, dy: 0 })
    const frames = Array.from({ length: 91 }, (_, tick) => {
      table.tick(tick % 6 !== 0 || tick > 30)
      const { points, view } = table.play.draw(table.now)!
      return { drawn: points[other.seat]![0]!, viewed: xOf(view), truth: xOf(table.room.state) }
    })
    const stride = frames[1]!.truth - frames[0]!.truth
    for (let tick = 4; tick <= 36; tick++) {
      const { drawn, truth, viewed } = frames[tick]!
      assert.closeTo((drawn - frames[tick - 1]!.drawn) / stride, 1, 0.05, `tick ${tick}`)
      assert.closeTo((truth - viewed) / stride, 0, 1, `tick ${tick}`)
    }
    assert.isAtMost((frames[90]!.drawn - frames[30]!.truth) / stride, 15)
    assert.strictEqual(xOf(table.play.shown!.view.game), frames[30]!.truth, "only that counts as shown")
  })

  it("moves the player's square at once, and ends where the host has it", () => {
    const table = new Table()
    table.run(30)
    const before = table.drawn[0]!
    table.want(1)
    table.run(30)
    assert.isAbove(table.drawn[0]!, before + 50)
    table.want(0)
    table.run(60)
    assert.approximately(table.drawn[0]!, table.place[0], 0.5)
    assert.strictEqual(table.play.ledger!.disputed, 0)
    assert.deepStrictEqual(table.play.ledger!.pending, [])
  })

  it("sends an input once, and resends it after a timeout and to a new host", () => {
    const table = new Table()
    table.run(10)
    table.forwards = false
    table.want(1)
    const inputs = () => table.sent.length
    assert.strictEqual(inputs(), 1)
    table.run(8)
    assert.strictEqual(inputs(), 0)
    table.run(8)
    assert.isAtMost(table.seat.lastInput, 0)
    table.game.interrupt()
    table.game.succeed(peer(2), { cause: "crash", nothingLost: true, failoverMs: 1 }, null)
    table.view()
    assert.strictEqual(inputs(), 1, "not said to the new host at once")
    table.forwards = true
    table.run(5)
    assert.strictEqual(table.seat.lastInput, 1)
    assert.strictEqual(table.play.ledger!.disputed, 0)
  })

  it("keeps inputs made while disconnected", () => {
    const table = new Table()
    table.run(10)
    table.connected = false
    table.want(1)
    table.run(3)
    table.connected = true
    table.play.reconnected()
    table.view()
    table.run(4)
    assert.strictEqual(table.seat.lastInput, 1)
  })

  it("resends the current input after the seat was away", () => {
    const table = new Table()
    table.want(1)
    table.run(10)
    assert.isAbove(table.seat.lastInput, 0)
    table.game.quit(table.room, table.seat, "away")
    table.run(5)
    table.game.seat(table.room, "me", table.seat.profile)
    const before = table.place[0]
    table.run(30)
    assert.isAbove(table.place[0], before + 30)
  })

  it("does not repeat an input that was set while the seat was away", () => {
    const table = new Table()
    table.game.quit(table.room, table.seat, "away")
    table.forwards = false
    table.run(5)
    table.want(1)
    table.run(2)
    table.game.seat(table.room, "me", table.seat.profile)
    table.tick()
    table.forwards = true
    table.tick()
    assert.strictEqual(table.seat.lastInput, 1)
    table.run(30)
    assert.strictEqual(table.seat.lastInput, 1)
  })

  it("does not repeat the first input of a page whose first view still shows its seat as away", () => {
    const table = new Table()
    table.game.quit(table.room, table.seat, "away")
    table.play.enter()
    table.view()
    table.game.seat(table.room, "me", table.seat.profile)
    table.play.seated(table.seat.seat)
    table.want(1)
    table.run(30)
    assert.strictEqual(table.seat.lastInput, 1)
  })

  it("does not repeat an input that was set before the seat was granted", () => {
    const table = new Table()
    table.play.unseat()
    table.want(1)
    table.play.seated(table.seat.seat)
    table.run(30)
    assert.strictEqual(table.seat.lastInput, 1)
  })

  it("restores the held input once after a reconnect, although both the grant and a view report the return", () => {
    const table = new Table()
    table.want(1)
    table.run(10)
    table.game.quit(table.room, table.seat, "away")
    table.run(5)
    table.game.seat(table.room, "me", table.seat.profile)
    table.play.seated(table.seat.seat)
    table.run(30)
    assert.strictEqual(table.seat.lastInput, 2)
  })

  it("sends at most one input per tick", () => {
    const table = new Table()
    table.run(10)
    for (let i = 0; i < 60; i++) {
      table.now += 1
      table.want((i % 3) - 1 as -1 | 0 | 1)
    }
    assert.isAtMost(table.play.ledger!.pending.length, 7)
  })

  it("sends every action of a committed game exactly once, even if the seat is granted again", () => {
    const table = new Table({ ...scene, game: { name: "gather", ordering: "committed" } })
    table.run(10)
    for (const dx of [1, 1, -1] as const) table.want(dx)
    assert.deepStrictEqual(table.play.ledger!.pending.map(([number]) => number), [1, 2, 3])
    table.run(30)
    assert.strictEqual(table.seat.lastInput, 3)
    table.play.seated(table.seat.seat)
    table.run(30)
    assert.strictEqual(table.seat.lastInput, 3)
    assert.strictEqual(table.play.ledger!.disputed, 0)
  })

  it("adopts another lineage's state, and continues with the current input", () => {
    const table = new Table()
    table.run(10)
    table.want(1)
    table.run(5)
    const before = { number: table.seat.lastInput, hash: table.seat.inputHash }
    table.want(-1)
    table.run(20)
    table.want(0, 1)
    table.run(20)
    // The other side wins, and it had received only the first input.
    table.seat.lastInput = before.number
    table.seat.inputHash = before.hash
    table.room.clock -= 30
    table.game.epoch++
    table.game.line++
    table.view()
    table.run(5)
    assert.strictEqual(table.play.ledger!.disputed, 0)
    table.want(1, 1)
    table.run(30)
    assert.isAbove(table.seat.lastInput, before.number)
    assert.strictEqual(table.play.ledger!.disputed, 0)
    assert.approximately(table.drawn[0]!, table.place[0], 15)
  })

  it("forgets everything about a room that it leaves", () => {
    const table = new Table()
    table.run(10)
    table.play.enter()
    assert.isNull(table.play.shown)
    assert.isNull(table.play.seat)
    assert.isNull(table.play.draw(table.now))
    assert.isTrue(table.game.rooms.has("main" as RoomId))
  })
})
