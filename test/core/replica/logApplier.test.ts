/** A node's replica of all logs: appending, following, showing and losing events. */
import { assert, describe, it } from "vitest"
import { type End, LogApplier, shownAs } from "../../../src/core/replication/replica/LogApplier.ts"
import { invariants } from "../../../src/core/replication/RoomStore.ts"
import type { RoomState } from "../../../src/core/room/Room.ts"
import * as Room from "../../../src/core/room/Room.ts"
import type { Event } from "../../../src/protocol/Event.ts"
import type { RoomId, Seq } from "../../../src/protocol/Ids.ts"
import type { ReignRef } from "../../../src/protocol/Reign.ts"
import type { LogEvents } from "../../../src/protocol/Replication.ts"
import type { Lost } from "../../../src/protocol/Session.ts"
import { fc } from "../../setup/chance.ts"
import { foldAll, logs, reignOf, room, rules } from "../logs.ts"

const tick: Room.Draft = { _tag: "tick", inputs: [] }
const opened: Room.Draft = { _tag: "opened", room, seed: 1 }
const add = (number: number, amount: unknown): Room.Draft => ({
  _tag: "tick",
  inputs: [[1 as never, number as never, { add: amount }]]
})
const seated: Room.Draft = {
  _tag: "seated",
  seat: 1 as never,
  tokenHash: "1".repeat(64) as never,
  profile: { name: "Ada", color: "#123456" },
  node: reignOf(1).host
}
const reigned = (reign: ReignRef): Room.Draft => ({ _tag: "reigned", reign, cause: "crash" })

const make = () => {
  const told: {
    readonly applied: Array<number>
    readonly shown: Array<RoomState>
    readonly lost: Array<Lost>
    readonly ended: Array<End>
  } = {
    applied: [],
    shown: [],
    lost: [],
    ended: []
  }
  const isInput = (input: unknown) => typeof (input as { readonly add: unknown }).add === "number"
  const logApplier: LogApplier = new LogApplier(rules, isInput, {
    applied: ({ seq }) => {
      told.applied.push(seq)
      assert.isEmpty(invariants(logApplier.rooms))
    },
    shown: (state) => {
      told.shown.push(state)
      assert.isEmpty(invariants(logApplier.rooms))
    },
    lost: (_, lost) => told.lost.push(lost),
    ended: (end) => told.ended.push(end)
  })
  return { logApplier, told, state: () => logApplier.rooms.get(room)!.state }
}

/** A log in its replicated form. */
const logOf = (events: ReadonlyArray<Event>, after: ReignRef | null = null): LogEvents => ({
  room,
  after,
  events,
  shown: 0 as Seq,
  digest: null
})

describe("a host", () => {
  it("numbers, applies, counts and reports each event that it appends", () => {
    const { logApplier, state, told } = make()
    const events = logApplier.append(room, [opened, seated, add(1, 2), tick], reignOf(1))
    assert.deepStrictEqual(events.map(({ seq }) => seq as number), [1, 2, 3, 4])
    assert.deepStrictEqual(logApplier.append(room, [tick], reignOf(1)).map(({ seq }) => seq as number), [5])
    assert.deepStrictEqual(told.applied, [1, 2, 3, 4, 5])
    assert.strictEqual(logApplier.counters.inputsApplied, 1)
    assert.strictEqual(Room.hash(state()), Room.hash(foldAll([...events, { ...tick, seq: 5 } as Event])))
  })

  it("stops appending at an event that does not follow", () => {
    const { logApplier, told } = make()
    assert.deepStrictEqual(logApplier.append(room, [tick, opened], reignOf(1)), [])
    const events = logApplier.append(room, [opened, { _tag: "ended" }, tick], reignOf(1))
    assert.deepStrictEqual(events.map(({ _tag }) => _tag), ["opened", "ended"])
    assert.deepStrictEqual(told.applied, [1, 2])
  })
})

describe("a peer", () => {
  it("holds what its host ordered, however it is batched or duplicated", async () => {
    await fc.assert(
      fc.property(logs, fc.array(fc.tuple(fc.nat(60), fc.nat(60)), { maxLength: 20 }), (events, cuts) => {
        const { logApplier, state, told } = make()
        const host = new Map([[0, reignOf(1)]])
        for (const event of events) host.set(event.seq, foldAll(events.slice(0, event.seq)).reign)
        let held = 0
        for (const [from, to] of [...cuts, [0, events.length] as const]) {
          const some = events.slice(Math.min(from, to), Math.max(from, to))
          const first = some[0]
          if (first === undefined) continue
          const came = logApplier.follow(reignOf(1), logOf(some, host.get(first.seq - 1)!))
          assert.strictEqual(came, first.seq <= held + 1 ? "held" : "missing")
          if (came === "held") held = Math.max(held, some.at(-1)!.seq)
        }
        assert.strictEqual(Room.hash(state()), Room.hash(foldAll(events)))
        assert.deepStrictEqual(told.applied, events.map(({ seq }) => seq as number))
      }),
      { numRuns: 100 }
    )
  })

  it("does not apply events onto another lineage's log, even if the numbers match", () => {
    const { logApplier, state } = make()
    logApplier.append(room, [opened, tick], reignOf(1))
    logApplier.append(room, [reigned(reignOf(2)), tick], reignOf(2))
    const before = state()
    const next = [{ ...tick, seq: 5 } as Event]
    // The other log's third and fourth events belong to reign 3, which took over after the second.
    assert.strictEqual(logApplier.follow(reignOf(3), logOf(next)), "missing")
    assert.strictEqual(logApplier.follow(reignOf(4), logOf(next, reignOf(3))), "missing")
    assert.strictEqual(state(), before)
    assert.strictEqual(logApplier.follow(reignOf(4), logOf(next, reignOf(2))), "held")
  })

  it("applies neither an input that its game rejects nor anything after it", () => {
    const { logApplier, state } = make()
    logApplier.append(room, [opened, seated], reignOf(1))
    const events = [tick, add(1, "two"), tick].map((draft, i) => ({ ...draft, seq: i + 3 }) as Event)
    assert.strictEqual(logApplier.follow(reignOf(1), logOf(events)), "invalid")
    assert.strictEqual(state().seq, 3 as Seq)
  })
})

describe("what clients see", () => {
  it("carries the epoch of its last event, regardless of the current host", () => {
    const { logApplier, told } = make()
    logApplier.append(room, [opened, tick, reigned(reignOf(2)), tick], reignOf(1))
    logApplier.show(room, 2 as Seq)
    logApplier.show(room, 4 as Seq)
    assert.deepStrictEqual(told.shown.map(shownAs).map(({ epoch }) => epoch as number), [1, 2])
  })

  it("is each state once, up to the visible limit, after which an ended room is dropped", () => {
    const { logApplier, told } = make()
    logApplier.append(room, [opened, tick, { _tag: "ended" }], reignOf(1))
    logApplier.show(room, 2 as Seq)
    logApplier.show(room, 2 as Seq)
    assert.deepStrictEqual(told.shown.map(({ seq }) => seq as number), [2])
    logApplier.show(room, 9 as Seq)
    assert.deepStrictEqual(logApplier.rooms.ids(), [])
    logApplier.show("other" as RoomId, 1 as Seq)
  })
})

describe("a snapshot", () => {
  /** Seat 1 has scored 5 by the fourth event. Another lineage diverged after the third. */
  const parting = () => {
    const { logApplier, state, told } = make()
    logApplier.append(room, [opened, seated, tick], reignOf(1))
    const common = state()
    logApplier.append(room, [add(1, 5), tick], reignOf(1))
    const other = foldAll([
      { ...reigned(reignOf(2)), seq: 4 } as Event,
      { ...tick, seq: 5 } as Event
    ], common)
    return { logApplier, told, other, state }
  }

  it("of another lineage notifies clients of their loss, and may move their clock back", () => {
    const { logApplier, other, state, told } = parting()
    logApplier.show(room, 5 as Seq)
    assert.isTrue(logApplier.adopt(other, reignOf(2)))
    assert.strictEqual(state(), other)
    assert.deepStrictEqual(told.lost, [{
      _tag: "lost",
      epoch: reignOf(2).epoch,
      ticks: 2,
      tickRate: 20,
      scores: [{ name: "Ada", before: 5, after: 0 }]
    }])
    logApplier.show(room, 5 as Seq)
    assert.deepStrictEqual(told.shown.map(({ clock }) => clock as number), [3, 2])
    assert.deepStrictEqual(logApplier.counters, { inputsApplied: 1, regressions: 0, lossesTold: 1 })
  })

  it("of another lineage reports no loss for events that were never shown", () => {
    const { logApplier, other, told } = parting()
    logApplier.show(room, 3 as Seq)
    logApplier.adopt(other, reignOf(2))
    assert.deepStrictEqual(told.lost, [])
    assert.strictEqual(logApplier.counters.lossesTold, 0)
  })

  it("of the same log loses nothing", () => {
    const { logApplier, state, told } = parting()
    logApplier.show(room, 4 as Seq)
    logApplier.adopt({ ...state() }, reignOf(1))
    assert.deepStrictEqual(told.lost, [])
  })

  it("that moves a clock back without a notice is counted", () => {
    const { logApplier, state, told } = parting()
    logApplier.show(room, 5 as Seq)
    logApplier.adopt({ ...state(), seq: 6 as Seq, clock: 1 as RoomState["clock"] }, reignOf(1))
    logApplier.show(room, 6 as Seq)
    assert.deepStrictEqual(told.lost, [])
    assert.strictEqual(logApplier.counters.regressions, 1)
  })

  it("of a room that ended during play reports that once", () => {
    const { logApplier, state, told } = parting()
    logApplier.show(room, 5 as Seq)
    const end = { ...state(), seq: 6 as Seq, ended: true }
    logApplier.adopt(end, reignOf(1))
    logApplier.adopt(end, reignOf(1))
    assert.deepStrictEqual(told.ended, [{ room, why: "elsewhere", fault: null }])
  })

  it("of a reopened room reports why its predecessor ended, and no loss", () => {
    const { logApplier, told } = parting()
    logApplier.show(room, 5 as Seq)
    const host = make()
    host.logApplier.append(room, [{ ...opened, seed: 2, predecessor: { seed: 1, why: "rules" } }, seated], reignOf(1))
    logApplier.adopt(host.state(), reignOf(1))
    assert.deepStrictEqual(told.ended, [{ room, why: "rules", fault: null }])
    assert.deepStrictEqual(told.lost, [])
  })
})

it.each([[4, []], [6, [1]], [9, [3]]])(
  "counts a loss from the epoch that two copies hosted: %i shown",
  (seq, ticks) => {
    const [one, other] = [make(), make()]
    for (const [nonce, { logApplier }] of [one, other].entries()) {
      const forked = { ...reigned(reignOf(2)), nonce } as Room.Draft
      logApplier.append(room, [opened, seated, tick, tick], reignOf(1))
      logApplier.append(room, [forked, tick, reigned(reignOf(3)), tick, tick], reignOf(3))
    }
    one.logApplier.show(room, seq as Seq)
    one.logApplier.adopt(other.state(), reignOf(3))
    assert.deepStrictEqual(one.told.lost.map((lost) => lost.ticks), ticks)
    assert.strictEqual(Room.hash({ ...one.state(), nonces: [] }), Room.hash(other.state()))
  }
)

it("reports no loss for a room whose end was not yet visible when later rooms arrived", () => {
  const { logApplier, told } = make()
  logApplier.append(room, [opened, seated, tick, { _tag: "ended", why: "rules" }], reignOf(1))
  logApplier.show(room, 3 as Seq)
  for (const seed of [2, 3]) {
    logApplier.adopt(
      foldAll([{ _tag: "opened", seq: 10 * seed as Seq, room, seed, predecessor: { seed: seed - 1 } }]),
      reignOf(1)
    )
  }
  assert.isEmpty(told.lost)
})

it("also notifies spectators that the rules ended a room on another node", () => {
  const host = make()
  host.logApplier.append(room, [opened, tick, { _tag: "ended", why: "rules" }], reignOf(1))
  const ways = [
    (logApplier: LogApplier) => logApplier.adopt(host.state(), reignOf(1)),
    (logApplier: LogApplier) => logApplier.conclude({ ...host.state(), ended: true })
  ]
  for (const learn of ways) {
    const { logApplier, told } = make()
    logApplier.append(room, [opened, tick], reignOf(1))
    learn(logApplier)
    assert.deepStrictEqual(told.ended, [{ room, why: "rules", fault: null }])
  }
})

it("reports an end, not a loss, to a node that missed two ends of its room under one host", () => {
  const { logApplier, told } = make()
  logApplier.append(room, [opened, seated, tick], reignOf(1))
  logApplier.show(room, 3 as Seq)
  const predecessor = { seed: 2, why: "rules" } as const
  logApplier.adopt(foldAll([{ _tag: "opened", seq: 30 as Seq, room, seed: 3, predecessor }]), reignOf(1))
  assert.deepStrictEqual([told.lost, told.ended.length], [[], 1])
})

describe("a snapshot with the same lineage but another state", () => {
  const stateAfter = (last: Room.Draft) => {
    const node = make()
    node.logApplier.append(room, [opened, seated, last], reignOf(1))
    node.logApplier.show(room, 3 as Seq)
    return node
  }

  it("is a loss if it holds other inputs, as from a copy of the host", () => {
    const { logApplier, told } = stateAfter(add(1, 2))
    logApplier.adopt(stateAfter(add(1, 5)).state(), reignOf(1))
    assert.deepStrictEqual(told.lost.map(({ ticks }) => ticks), [1])
  })

  it("is a loss if it is longer but lacks an input", () => {
    const { logApplier, told } = stateAfter(add(1, 2))
    const copy = stateAfter({ _tag: "tick", inputs: [] })
    copy.logApplier.append(room, [{ _tag: "tick", inputs: [] }], reignOf(1))
    logApplier.adopt(copy.state(), reignOf(1))
    assert.lengthOf(told.lost, 1)
  })

  it("is no loss if only the rules disagreed", () => {
    const { logApplier, state, told } = stateAfter(add(1, 2))
    logApplier.adopt({ ...state(), game: stateAfter(add(1, 5)).state().game }, reignOf(1))
    assert.isEmpty(told.lost)
  })
})
