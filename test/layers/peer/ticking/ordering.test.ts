/** A host without followers orders events in a room that replaces another. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import { RuleRunner } from "../../../../src/core/host/faults/RuleRunner.ts"
import { LogApplier } from "../../../../src/core/replication/replica/LogApplier.ts"
import { liveIn } from "../../../../src/core/replication/RoomStore.ts"
import type { RoomState } from "../../../../src/core/room/Room.ts"
import type { HostContext } from "../../../../src/layers/peer/ticking/HostContext.ts"
import type { Hosting } from "../../../../src/layers/peer/ticking/Hosting.ts"
import { Ordering } from "../../../../src/layers/peer/ticking/Ordering.ts"
import type { InputNumber, SeatId } from "../../../../src/protocol/Ids.ts"
import { reignOf, room, rules } from "../../../core/logs.ts"
import { stateAfter, ticks } from "../../../tools/simulation/staged.ts"

const tipOf = ({ seq }: RoomState) => seq
const mine = {
  reign: reignOf(2),
  followers: { size: 0, feeds: new Map() },
  shownSeq: tipOf,
  shownThere: tipOf
} as unknown as Hosting

const host = () => {
  const shown: Array<RoomState> = []
  const idle = () => {}
  const rooms = new LogApplier(rules, () => true, {
    applied: idle,
    lost: idle,
    ended: idle,
    shown: (one) => shown.push(one)
  })
  const reports = { failed: idle, failedAlone: idle, requestHalt: idle, resumed: idle }
  const node = { self: mine.reign.host, hasOperator: false, isStored: false, nowMs: () => 0, wallMs: () => 0 }
  const ruleRunner = new RuleRunner(rules, { ...node, ...reports })
  const context = {
    config: {},
    game: rules,
    nowMs: () => 0,
    rooms,
    store: rooms.rooms,
    ruleRunner,
    tipOf,
    deploying: {},
    pair: null,
    isOpaque: () => false,
    isClosed: () => false
  }
  return { ordering: new Ordering(context as unknown as HostContext, null), rooms, shown }
}

it("a new room does not inherit the inputs that were buffered for an earlier room of its name", () => {
  const { ordering, rooms, shown } = host()
  Effect.runSync(ordering.open(mine, room, undefined))
  liveIn(rooms.rooms, room)!.inputs.offer(1 as SeatId, 0 as InputNumber, [[1 as InputNumber, { add: 1 }]])
  Effect.runSync(ordering.order(mine, room, [{ _tag: "ended" }]))
  Effect.runSync(ordering.open(mine, room, undefined))
  assert.deepStrictEqual(shown.map(({ ended }) => ended), [false, true, false])
  assert.isEmpty(liveIn(rooms.rooms, room)!.inputs.take(1))
})

it("a host shows the end of an adopted log, although it has shown more of the log that this one replaced", () => {
  const { ordering, rooms, shown } = host()
  rooms.adopt(stateAfter(...ticks(9)), reignOf(1))
  ordering.showWhatIsHeld(mine, room)
  const ended = stateAfter({ _tag: "reigned", reign: mine.reign, cause: "heal" }, { _tag: "ended" })
  rooms.adopt(ended, mine.reign)
  assert.strictEqual(ordering.showWhatIsHeld(mine, room), ended.seq)
  assert.deepStrictEqual(shown.map((state) => [state.seq, state.ended]), [[10, false], [3, true]])
})
