import { assert, describe, it } from "vitest"
import {
  continues,
  isSetBack,
  restartedAfterMs,
  resyncAgainAfterMs,
  type ViewMessage
} from "../../../src/core/client/session/Views.ts"
import { diff } from "../../../src/core/data/Delta.ts"
import type { Epoch } from "../../../src/protocol/Ids.ts"
import type { RoomView } from "../../../src/protocol/View.ts"
import { fc } from "../../setup/chance.ts"
import { isView, ViewReceiver } from "./viewReceiver.ts"

const host = "00000000-0000-4000-8000-000000000001"
const lineage = [{ reign: { epoch: 1, host }, seq: 1, clock: 0 }]

const view = (seq: number, clock: number, game: unknown = { n: seq }): RoomView =>
  ({ room: "main", seq, clock, lineage, seats: {}, acks: {}, match: null, ended: false, game }) as unknown as RoomView

const snapshot = (epoch: number, number: number, of: RoomView): ViewMessage => ({
  _tag: "snapshot",
  epoch,
  number,
  view: of
})

const delta = (epoch: number, number: number, base: RoomView, next: RoomView): ViewMessage => ({
  _tag: "delta",
  epoch,
  base: number - 1,
  number,
  patch: diff(base, next)
})

/** From a restarted cluster with a different host. */
const anew = (seq: number, clock: number) => ({
  ...view(seq, clock),
  lineage: [{ reign: { epoch: 1, host: host.replace(/1$/, "2") }, seq: 1, clock: 0 }] as never
})

describe("whether a view continues another view's log", () => {
  const entry = (epoch: number, seq: number) => ({ reign: { epoch, host }, seq, clock: 0 })
  const of = (seq: number, ...lineage: ReadonlyArray<object>) => ({ ...view(seq, 0), lineage }) as unknown as RoomView
  const before = of(20, entry(1, 1), entry(2, 10))

  it("is determined by their lineages", () => {
    for (const after of [before, of(21, entry(1, 1), entry(2, 10)), of(50, entry(2, 10), entry(5, 21))]) {
      assert.isTrue(continues(before, after))
    }
    const others = {
      "an earlier event": of(19, entry(1, 1), entry(2, 10)),
      "a reign that began before it": of(50, entry(1, 1), entry(2, 10), entry(3, 20)),
      "another second reign": of(50, entry(1, 1), entry(3, 10)),
      "a room that was opened after it": of(50, entry(2, 21)),
      "more reigns than are told": of(50, entry(6, 30))
    }
    for (const [what, after] of Object.entries(others)) assert.isFalse(continues(before, after), what)
  })
})

describe("a room's view receiver", () => {
  it("converges on the newest view despite loss, if its snapshot requests are answered", async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 0, max: 3 })), { maxLength: 60 }), (script) => {
        const receiver = new ViewReceiver()
        let current = view(1, 0)
        let number = 1
        let now = 0
        receiver.receive(snapshot(1, number, current), now)
        for (const [arrives, steps] of script) {
          const next = view(current.seq + 1, current.clock + steps)
          const message = delta(1, ++number, current, next)
          current = next
          now += 20
          if (arrives && receiver.receive(message, now) === "resync") {
            assert.strictEqual(receiver.receive(snapshot(1, ++number, current), now), "shown")
          }
        }
        now += resyncAgainAfterMs
        const last = view(current.seq + 1, current.clock + 1)
        const reception = receiver.receive(delta(1, ++number, current, last), now)
        if (reception === "resync") receiver.receive(snapshot(1, ++number, last), now)
        assert.deepStrictEqual(receiver.shown, { epoch: 1 as Epoch, view: last })
      })
    )
  })

  it("never goes back to an older event or epoch, whatever the arrival order", async () => {
    const message = fc.record({
      epoch: fc.integer({ min: 1, max: 4 }),
      number: fc.integer({ min: 1, max: 40 }),
      seq: fc.integer({ min: 1, max: 30 }),
      clock: fc.integer({ min: 0, max: 30 }),
      whole: fc.boolean()
    })
    await fc.assert(fc.property(fc.array(message, { maxLength: 80 }), (script) => {
      const receiver = new ViewReceiver()
      let before = receiver.shown
      for (const { clock, epoch, number, seq, whole } of script) {
        const of = view(seq, clock)
        const base = receiver.shown?.view ?? view(1, 0)
        receiver.receive(whole ? snapshot(epoch, number, of) : delta(epoch, number, base, of), number * 10)
        const after = receiver.shown
        if (before !== null) {
          assert.isTrue(after !== null && after.epoch >= before.epoch)
          if (after!.epoch === before.epoch) assert.isTrue(after!.view.seq >= before.view.seq)
        }
        before = after
      }
    }))
  })

  it("rejects a patch that does not produce a valid view", async () => {
    await fc.assert(fc.property(fc.anything(), (patch) => {
      const receiver = new ViewReceiver()
      const first = view(1, 0)
      receiver.receive(snapshot(1, 1, first), 0)
      receiver.receive({ _tag: "delta", epoch: 1, base: 1, number: 2, patch }, 0)
      assert.isTrue(isView(receiver.shown!.view))
      assert.isTrue(receiver.shown!.view.seq >= 1)
    }))
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 1, view(1, 0)), 0)
    const misfit = { clock: ["no"] }
    assert.strictEqual(receiver.receive({ _tag: "delta", epoch: 1, base: 1, number: 2, patch: misfit }, 0), "resync")
    assert.strictEqual(receiver.receive(snapshot(1, 3, view(2, 1)), 1), "shown")
  })

  it("rejects a delta against a different base, even if it would apply", () => {
    const [first, second, third] = [1, 2, 3].map((n) => view(n, n, { left: n, right: Math.min(n, 2) })) as [
      RoomView,
      RoomView,
      RoomView
    ]
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 1, first), 0)
    // The second was lost, and the third does not include its changes.
    assert.strictEqual(receiver.receive(delta(1, 3, second, third), 0), "resync")
    assert.deepStrictEqual(receiver.shown?.view, first)
    // A delta against an older view is rejected too.
    assert.strictEqual(receiver.receive(snapshot(1, 4, third), 0), "shown")
    const late = { ...delta(1, 5, second, view(5, 5, { left: 5, right: 2 })), base: 2 } as ViewMessage
    assert.strictEqual(receiver.receive(late, 0), "resync")
    assert.deepStrictEqual(receiver.shown?.view, third)
  })

  it("requests a snapshot once, and again if none arrives", () => {
    const receiver = new ViewReceiver()
    const lacking = delta(1, 5, view(4, 4), view(5, 5))
    assert.strictEqual(receiver.receive(lacking, 0), "resync")
    assert.strictEqual(receiver.receive(lacking, resyncAgainAfterMs - 1), "dropped")
    assert.strictEqual(receiver.receive(lacking, resyncAgainAfterMs), "resync")
  })

  it("follows a new epoch even to an older clock, and counts that", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 1, view(100, 90)), 0)
    assert.strictEqual(receiver.receive(snapshot(2, 2, view(80, 70)), 1), "shown")
    assert.strictEqual(receiver.regressions, 1)
    assert.strictEqual(receiver.receive(snapshot(1, 3, view(101, 91)), 2), "kept")
    assert.strictEqual(receiver.shown?.epoch, 2)
  })

  it("moves on to the room that follows an ended one, and shows no more of the old room", () => {
    const next = {
      ...view(103, 1),
      lineage: [{ reign: { epoch: 1, host }, seq: 102, clock: 0 }]
    } as unknown as RoomView
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 1, view(100, 90)), 0)
    receiver.ended()
    assert.strictEqual(receiver.receive(snapshot(1, 2, view(101, 91)), 0), "kept")
    assert.strictEqual(receiver.receive(snapshot(1, 3, next), 0), "shown")
    assert.strictEqual(receiver.regressions, 0)
    // Even without a notice.
    const other = new ViewReceiver()
    other.receive(snapshot(1, 1, view(100, 90)), 0)
    assert.strictEqual(other.receive(snapshot(1, 2, next), 0), "shown")
  })

  it("counts a rolled-back acknowledgement, unless the seat has changed hands", () => {
    const seated = (clock: number, number: number, name: string): RoomView =>
      ({ ...view(clock, clock), seats: { 1: { profile: { name } } }, acks: { 1: [number, 7] } }) as unknown as RoomView
    const before = seated(100, 42, "Mia")
    assert.isTrue(isSetBack(before, seated(120, 40, "Mia")))
    assert.isFalse(isSetBack(before, seated(120, 42, "Mia")))
    assert.isFalse(isSetBack(before, seated(120, 0, "Ben")))
    assert.isTrue(isSetBack(before, seated(99, 42, "Mia")))
  })

  it("keeps its view at a node that lags slightly, until a newer one arrives", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(3, 900, view(100, 90)), 0)
    receiver.reconnect()
    const behind = view(98, 88)
    assert.strictEqual(receiver.receive(snapshot(3, 7, behind), 10), "kept")
    const newer = view(101, 91)
    assert.strictEqual(receiver.receive(delta(3, 8, behind, newer), 20), "shown")
    assert.strictEqual(receiver.regressions, 0)
  })

  it("drops an identical view that is not newer", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 5, view(5, 5)), 0)
    for (const number of [4, 5]) {
      assert.strictEqual(receiver.receive(snapshot(2, number, view(9, 9)), 0), "dropped", `${number}`)
    }
    assert.strictEqual(receiver.receive(snapshot(1, 6, view(5, 6)), 0), "kept", "the same event is no newer view")
    assert.strictEqual(receiver.receive(snapshot(1, 7, view(6, 6)), 0), "shown")
  })

  it("rejects malformed views and patches", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 1, view(1, 0)), 0)
    const patches = [{ clock: -1 }, { seats: [7] }, { game: [new Date(0)] }, [], { ["__proto__"]: { clock: 9 } }]
    for (const [i, patch] of patches.entries()) {
      const at = i * resyncAgainAfterMs
      const reception = receiver.receive({ _tag: "delta", epoch: 1, base: 1, number: 2, patch }, at)
      assert.strictEqual(reception, "resync", JSON.stringify(patch))
    }
  })

  it("requests again at once on a new connection, and restarts its timeout", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(3, 900, view(100, 90)), 0)
    const lacking = delta(3, 905, view(103, 93), view(104, 94))
    assert.strictEqual(receiver.receive(lacking, 0), "resync")
    receiver.reconnect()
    assert.strictEqual(receiver.receive(lacking, 1), "resync")
    // Older views arrive for a while. Then a new connection starts its own timeout.
    assert.strictEqual(receiver.receive(snapshot(1, 1, anew(1, 0)), 10), "kept")
    receiver.reconnect()
    assert.strictEqual(receiver.receive(snapshot(1, 1, anew(2, 1)), 10 + restartedAfterMs), "kept")
    assert.strictEqual(receiver.receive(snapshot(1, 2, anew(3, 2)), 10 + 2 * restartedAfterMs), "shown")
    assert.strictEqual(receiver.regressions, 0, "only a new epoch that takes something back is counted")
  })

  it("never shows an older view on the same connection, however long that lasts", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(3, 1, view(100, 90)), 0)
    for (let i = 0; i < 4; i++) {
      assert.strictEqual(receiver.receive(snapshot(2, 2 + i, view(1 + i, i)), i * restartedAfterMs), "kept")
    }
    // The same applies once it has shown a view from this connection.
    receiver.reconnect()
    assert.strictEqual(receiver.receive(snapshot(3, 1, view(101, 91)), 0), "shown")
    for (let i = 0; i < 4; i++) {
      assert.strictEqual(receiver.receive(snapshot(2, 2 + i, view(1 + i, i)), i * restartedAfterMs), "kept")
    }
  })

  it("waits indefinitely for a node that is only lagging", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(1, 900, view(100, 90)), 0)
    receiver.reconnect()
    for (let i = 0; i < 3; i++) {
      assert.strictEqual(receiver.receive(snapshot(1, 1 + i, view(95 + i, 85 + i)), i * restartedAfterMs), "kept")
    }
  })

  it("eventually detects that the cluster was restarted", () => {
    const receiver = new ViewReceiver()
    receiver.receive(snapshot(3, 900, view(100, 90)), 0)
    receiver.reconnect()
    assert.strictEqual(receiver.receive(snapshot(1, 1, anew(1, 0)), 10), "kept")
    assert.strictEqual(receiver.receive(snapshot(1, 2, anew(2, 1)), 10 + restartedAfterMs), "shown")
  })
})
