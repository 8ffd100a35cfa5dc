/** A client's session over a connection with latency and in-order delivery. */
import { assert, describe, it } from "vitest"
import * as Session from "../../../src/core/client/session/State.ts"
import { step } from "../../../src/core/client/session/Step.ts"
import { restartedAfterMs } from "../../../src/core/client/session/Views.ts"
import { diff } from "../../../src/core/data/Delta.ts"
import type { RoomId, SeatId, SeatToken } from "../../../src/protocol/Ids.ts"
import type { ClientMessage, NodeMessage } from "../../../src/protocol/Session.ts"
import type { RoomView } from "../../../src/protocol/View.ts"
import { fc } from "../../setup/chance.ts"
import { isView } from "./viewReceiver.ts"

const rooms = ["old", "young", "full"] as const
type Room = (typeof rooms)[number]

const node = "00000001-0000-4000-8000-000000000000"
const profile = { name: "Mia", color: "#112233" }
const player = (digit: number): Session.Player => ({ token: String(digit).repeat(32) as SeatToken, profile })

/** A node with its rooms, and a connection with `delayMs` of latency each way. */
class World {
  session = Session.initial({ sender: "5".repeat(32) as never, isView })
  nowMs = 0
  delayMs = 60
  epoch = 1
  readonly clocks: { readonly [room in Room]: { seq: number; clock: number } } = {
    old: { seq: 1_000_000, clock: 1_000_000 },
    young: { seq: 1, clock: 0 },
    full: { seq: 50, clock: 40 }
  }
  readonly seats = new Map<Room, Map<string, number>>()
  readonly outputs: Array<Session.Output> = []
  private joined: { readonly subscription: number; readonly room: Room } | null = null
  private base: RoomView | null = null
  private number = 0
  private readonly under: Array<{ readonly atMs: number; readonly come: () => void }> = []

  put(input: Session.Input): void {
    const before = this.session
    const { outputs, state } = step(before, input, this.nowMs)
    this.session = state
    assert.deepStrictEqual(Session.invariants(state), [])
    const [was, is] = [before.views.shown, state.views.shown]
    if (was !== null && is !== null && before.room === state.room && was.epoch === is.epoch) {
      assert.isAtLeast(is.view.seq, was.view.seq)
      assert.isAtLeast(is.view.clock, was.view.clock)
    }
    assert.isAtLeast(state.subscription, before.subscription)
    for (const output of outputs) {
      this.outputs.push(output)
      if (output._tag === "send") this.way(() => this.take(output.message))
      if (output._tag === "viewed") assert.strictEqual(output.shown.view.room, state.room)
    }
  }

  private way(come: () => void): void {
    this.under.push({ atMs: Math.max(this.nowMs + this.delayMs, this.under.at(-1)?.atMs ?? 0), come })
  }

  say(message: object): void {
    this.way(() => this.put({ _tag: "received", message: message as NodeMessage }))
  }

  /** Drops everything in flight and opens a new connection, which restarts view numbering. */
  connect(game = "gather"): void {
    this.under.length = 0
    this.joined = this.base = null
    this.number = 0
    this.put({ _tag: "connected" })
    const deploy = { version: 1, inForce: 1 }
    this.say({ _tag: "welcome", cluster: "test", game, deploy, tickRate: 60, peerId: "", name: "N" })
  }

  private take(message: ClientMessage): void {
    if (message._tag === "resync") this.base = null
    if (message._tag !== "join") return
    const { seat, subscription } = message
    const room = message.room as string as Room
    this.joined = { subscription, room }
    this.base = null
    this.show()
    if (seat === null) return
    if (room === "full") return this.say({ _tag: "refused", subscription, reason: "full", detail: "" })
    const known = this.seats.get(room) ?? new Map<string, number>()
    this.seats.set(room, known)
    const number = known.get(seat.token) ?? known.size + 1
    known.set(seat.token, number)
    this.event(room, 0)
    this.say({ _tag: "seated", subscription, room, seat: number })
  }

  view(room: Room): RoomView {
    const numbers = [...this.seats.get(room)?.values() ?? []]
    return {
      room,
      ...this.clocks[room],
      lineage: [{ reign: { epoch: 1, host: node }, seq: 1, clock: 0 }],
      seats: Object.fromEntries(numbers.map((seat) => [seat, { profile, node, away: false }])),
      acks: Object.fromEntries(numbers.map((seat) => [seat, [0, 0]])),
      match: null,
      ended: false,
      game: {}
    } as unknown as RoomView
  }

  /** Applies an event and sends its view to a watching client, unless `lost` is set. */
  event(room: Room, ticks: number, lost = false): void {
    this.clocks[room].seq += 1
    this.clocks[room].clock += ticks
    if (this.joined?.room === room) this.show(lost)
  }

  private show(lost = false): void {
    if (this.joined === null) return
    const { room, subscription } = this.joined
    const { base, epoch } = this
    const view = this.view(room)
    const number = ++this.number
    const message = base === null
      ? { _tag: "snapshot", subscription, epoch, number, view }
      : { _tag: "delta", subscription, epoch, number, base: number - 1, patch: diff(base, view) }
    this.base = view
    if (!lost) this.say(message)
  }

  pass(ms: number): void {
    const untilMs = this.nowMs + ms
    for (;;) {
      const wakeAtMs = Session.wakeAtMs(this.session) ?? Infinity
      const next = this.under[0]
      const atMs = Math.min(wakeAtMs, next?.atMs ?? Infinity)
      if (atMs > untilMs) break
      this.nowMs = Math.max(this.nowMs, atMs)
      if (next === undefined || wakeAtMs < next.atMs) this.put({ _tag: "wake" })
      else {
        this.under.shift()
        next.come()
      }
    }
    this.nowMs = untilMs
  }

  run(ticks: number): void {
    for (let i = 0; i < ticks; i++) {
      for (const room of rooms) this.event(room, 1)
      this.pass(1000 / 60)
    }
  }

  enter(room: Room, of: Session.Player | null = null): void {
    this.put({ _tag: "enter", room: room as string as RoomId, player: of })
  }

  count(tag: Session.Output["_tag"]): number {
    return this.outputs.filter(({ _tag }) => _tag === tag).length
  }
}

const started = (): World => {
  const world = new World()
  world.connect()
  world.pass(200)
  return world
}

const commands = fc.oneof(
  fc.record({ kind: fc.constant("enter" as const), room: fc.constantFrom(...rooms), player: fc.option(fc.nat(2)) }),
  fc.record({ kind: fc.constant("run" as const), ticks: fc.integer({ min: 1, max: 12 }) }),
  fc.record({ kind: fc.constant("pass" as const), ms: fc.integer({ min: 0, max: 300 }) }),
  fc.record({ kind: fc.constant("lose" as const), room: fc.constantFrom(...rooms) }),
  fc.record({ kind: fc.constant("change" as const), back: fc.integer({ min: 0, max: 60 }) }),
  fc.record({ kind: fc.constant("delay" as const), ms: fc.integer({ min: 0, max: 150 }) }),
  fc.record({ kind: fc.constantFrom("connect" as const, "leave" as const) })
)

const apply = (world: World, command: typeof commands extends fc.Arbitrary<infer A> ? A : never): void => {
  switch (command.kind) {
    case "enter":
      return world.enter(command.room, command.player === null ? null : player(command.player))
    case "run":
      return world.run(command.ticks)
    case "pass":
      return world.pass(command.ms)
    case "lose":
      return world.event(command.room, 1, true)
    case "change":
      // Another partition's game wins, a few ticks behind.
      world.epoch++
      for (const room of rooms) world.clocks[room].clock = Math.max(0, world.clocks[room].clock - command.back)
      return
    case "delay":
      world.delayMs = command.ms
      return
    case "connect":
      return world.connect()
    case "leave":
      return world.put({ _tag: "leave" })
  }
}

describe("a client's session", () => {
  it("ends up in the last chosen room, at its newest view, with the requested seat", async () => {
    await fc.assert(
      fc.property(
        fc.array(commands, { maxLength: 40 }),
        fc.constantFrom(...rooms),
        fc.boolean(),
        (script, room, plays) => {
          const world = started()
          for (const command of script) apply(world, command)
          world.outputs.length = 0
          world.enter(room, plays ? player(7) : null)
          world.run(30 + (restartedAfterMs * 60) / 1000)
          world.pass(1_000)
          const shown = world.session.views.shown!
          assert.deepStrictEqual(shown.view, world.view(room))
          assert.strictEqual(shown.epoch, world.epoch)
          const seat = world.seats.get(room)?.get(player(7).token) ?? null
          assert.strictEqual(Session.seatIn(world.session, shown.view), plays ? seat : null)
          assert.strictEqual(world.count("refused"), plays && room === "full" ? 1 : 0)
          assert.isNull(world.session.losses.owed)
        }
      ),
      { numRuns: 30 }
    )
  })

  it("ignores late views, seats and refusals from a room that it has left", () => {
    const world = started()
    world.enter("full", player(1))
    world.pass(40)
    world.enter("old", player(1))
    world.pass(40)
    world.enter("young", player(2))
    world.run(20)
    assert.strictEqual(world.session.views.shown?.view.room, "young")
    assert.isAtLeast(world.session.views.shown!.view.clock, world.clocks.young.clock - 5)
    assert.strictEqual(world.session.seat?.held.seat, 1)
    assert.strictEqual(world.count("refused"), 0)
    assert.strictEqual(world.count("seated"), 1)
  })

  it("requests its seat again when the room has dropped it, and takes the new one", () => {
    const world = started()
    world.enter("young", player(1))
    world.run(30)
    world.seats.get("young")!.clear()
    world.seats.get("young")!.set("somebody else", 9)
    world.run((Session.missingMs * 60) / 1000 - 2)
    assert.strictEqual(world.count("seated"), 1)
    world.run(30)
    assert.strictEqual(world.count("seated"), 2)
    assert.strictEqual(Session.seatIn(world.session, world.session.views.shown!.view), 2 as SeatId)
  })

  it("reports a rollback, unless the node does", () => {
    for (const told of [false, true]) {
      const world = started()
      world.enter("young")
      world.run(60)
      world.epoch++
      world.clocks.young.clock -= 30
      if (told) world.say({ _tag: "lost", subscription: 1, epoch: 2, ticks: 30, tickRate: 60, scores: [] })
      world.run(60)
      assert.deepStrictEqual([world.count("lost"), world.count("set-back")], told ? [1, 0] : [0, 1])
    }
  })

  it("reports a rollback before the end of the room, even if the node could still report it", () => {
    const world = started()
    world.enter("young")
    world.run(60)
    world.epoch++
    world.clocks.young.clock -= 30
    world.run(10)
    world.say({ _tag: "refused", subscription: 1, reason: "ended", detail: "The room has ended." })
    world.run(10)
    const notices = world.outputs.map(({ _tag }) => _tag).filter((tag) => tag === "set-back" || tag === "refused")
    assert.deepStrictEqual(notices, ["set-back", "refused"])
  })

  it("does not join a node that runs another game", () => {
    const world = started()
    world.enter("young")
    world.run(10)
    world.outputs.length = 0
    world.connect("pong")
    world.pass(200)
    assert.deepStrictEqual(world.outputs, [{ _tag: "stranger", game: "pong" }])
  })

  it("does not show a room that it did not ask for", () => {
    const world = started()
    world.enter("young")
    world.run(10)
    world.outputs.length = 0
    const { subscription } = world.session
    world.say({ _tag: "snapshot", subscription, epoch: 1, number: 1_000, view: world.view("old") })
    world.pass(100)
    assert.isEmpty(world.outputs.filter((output) => output._tag === "viewed" && output.shown.view.room !== "young"))
    assert.strictEqual(world.session.views.shown?.view.room, "young")
  })
})

it("a client learns that the servers are unavailable only if its own room is affected", () => {
  const session = Session.initial({ sender: "5".repeat(32) as never, isView })
  const host = { peerId: node, name: "Server 1", self: false, rttMs: null }
  const seen = (room: string, more: object) => {
    const message = {
      _tag: "cluster",
      host,
      nodes: [],
      rooms: [],
      servers: "available",
      ...more
    } as unknown as NodeMessage
    const { outputs } = step({ ...session, room: room as RoomId }, { _tag: "received", message }, 0)
    return outputs.flatMap((one) =>
      one._tag === "passed" && one.message._tag === "cluster" ? [one.message.servers, one.message.host] : []
    )
  }
  assert.deepEqual(seen("old", { unavailableRooms: ["young"] }), ["available", host])
  assert.deepEqual(seen("young", { unavailableRooms: ["young"] }), ["unavailable", null])
  assert.deepEqual(seen("old", { servers: "unavailable" }), ["unavailable", null])
})
