/** Mutants of exactly-once actions. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./bursts.ts"

const scenario: Scenario = { shape: "mesh", ordering: "tick", failovers: 4, burst: 100 }

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "the sequencer's deduplication of actions",
    edits: [edit("core/sequencer/Requests.ts", "Actions.resultOf(state, sender, request) !== null", "false")],
    scenario,
    caughtBy: /^exactly once:/
  },
  {
    lacks: "keeping receipts across a change of host",
    edits: [edit("core/Room.ts", "reign: event.reign,\n", "reign: event.reign,\nreceipts: Actions.noReceipts(0),\n")],
    scenario,
    caughtBy: /^exactly once:/
  }
]
