import { assert, it } from "vitest"
import * as SeatInputs from "../../../src/core/client/session/SeatInputs.ts"
import type { ReceivedView } from "../../../src/core/client/session/Views.ts"
import * as InputLedger from "../../../src/core/room/InputLedger.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"
import { reignOf } from "../logs.ts"

const viewOf = (seq: number, acknowledged: number) =>
  ({
    epoch: 1,
    view: { seq, lineage: [{ reign: reignOf(1), seq: 0 }], acks: { 1: [acknowledged, 0] } }
  }) as unknown as ReceivedView

it("inputs are numbered anew when a later view of the same lineage has a lower ack", () => {
  const [before] = SeatInputs.viewed(SeatInputs.of(1 as SeatId), viewOf(10, 5))
  const [{ ledger }, hearing] = SeatInputs.viewed(before, viewOf(20, 2))
  assert.strictEqual(hearing, "rebased")
  assert.strictEqual(InputLedger.push(ledger!, "up")[1], 3)
})
