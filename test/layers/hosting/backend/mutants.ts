/** Mutants of the delivery of effects. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, B, C, crash, partition, type Scenario } from "../../../tools/simulation/mutants/scenario.ts"

const split: Scenario = { game: "market", durationMs: 6_000, faults: [at(2_000, partition([A, B], 3_000))] }

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "waiting until an effect's event is safe",
    edits: [edit("layers/hosting/backend/Delivery.ts", "if (pending.seq > safeSeq) break", "")],
    scenario: { ...split, quorum: true, faults: [at(3_000, partition([A, B], 2_000))] },
    caughtBy: /^effects: .* before its event was safe/
  },
  {
    lacks: "keeping effects at a takeover",
    edits: [edit("core/room/Outbox.ts", "...state.outbox, salt }", "...state.outbox, salt, ...{ pending: [] } }")],
    scenario: { game: "market", durationMs: 4_000, faults: [at(2_000, crash(C))] },
    caughtBy: /^effects: .* dropped the effect/
  },
  {
    lacks: "a new salt in each epoch",
    edits: [edit("core/room/Outbox.ts", "...state.outbox, salt }", "...{ salt }, ...state.outbox }")],
    scenario: split,
    caughtBy: /^effects: .* for another effect/
  }
]
